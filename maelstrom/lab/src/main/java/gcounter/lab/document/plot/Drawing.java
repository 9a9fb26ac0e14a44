package gcounter.lab.document.plot;

import gcounter.lab.document.text.Html;

/** An SVG picture with a layout for each size of screen, because scaling it down would make its text too small. */
public interface Drawing {
    /** The sizes of screen. */
    enum Screen {
        WIDE(860), NARROW(360);

        /** The width of a drawing, in pixels. */
        final int width;

        Screen(int width) {
            this.width = width;
        }
    }

    /** The {@code svg} element, for a page or as a file of its own. */
    Html svg(Screen screen);
}
