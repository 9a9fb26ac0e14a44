package gcounter.lab.document.plot;

import gcounter.lab.document.text.Html;

/** Wraps shapes in an {@code svg} element, and defines their colours for light and dark screens. Stateless. */
public final class Svg {
    private static final String FRAME = """
            <svg xmlns="http://www.w3.org/2000/svg" class="drawing" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s" \
            role="img"><title>%3$s</title><style>
            .drawing{--paper:#fff;--ink:#1f2328;--quiet:#4d5761;--frame:#b9c0c8;--blue:#0b62c4;--teal:#0e7c86;
            --green:#1a7f4b;--orange:#cb540a;--ochre:#8a6d00;
            --purple:#9a359a;--red:#c0243b;--slate:#7d8793;background:var(--paper);font:12px system-ui,sans-serif}
            @media(prefers-color-scheme:dark){.drawing{--paper:#14181d;--ink:#e6eaef;--quiet:#b4bdc8;--frame:#4a535e;
            --green:#5ed296;--orange:#ff9e57;--ochre:#e0c24a;
            --blue:#6cb2ff;--teal:#5fd0da;--purple:#e08be0;--red:#ff7a8a;--slate:#8b95a1}}
            .drawing text{fill:var(--ink)}.drawing .quiet{fill:var(--quiet);font-size:11px}
            .drawing .head{font-weight:600}.drawing .title{font-size:15px;font-weight:600}
            .drawing .end{text-anchor:end}.drawing .middle{text-anchor:middle}
            .drawing .over{paint-order:stroke;stroke:var(--paper);stroke-width:6px;font-size:11px}
            .drawing line,.drawing path{stroke:var(--c,var(--frame));fill:none}
            .drawing rect,.drawing circle,.drawing .tip{fill:var(--c)}
            .drawing .thick{stroke-width:2px}.drawing .pale,.drawing .faint{opacity:.4}
            .drawing .dashed{stroke-dasharray:4 2}.drawing .hollow{fill:var(--paper);stroke:var(--c)}
            .drawing .green{--c:var(--green)}.drawing .orange{--c:var(--orange)}.drawing .ochre{--c:var(--ochre)}
            .drawing .blue{--c:var(--blue)}.drawing .teal{--c:var(--teal)}.drawing .purple{--c:var(--purple)}
            .drawing .red{--c:var(--red)}.drawing .slate{--c:var(--slate)}.drawing .ink{--c:var(--ink)}
            </style>%4$s</svg>
            """;

    private Svg() {
    }

    /** @param elements the shapes below the title, which is 34 pixels high */
    public static Html of(String title, int width, int height, Object elements) {
        return withoutHeading(title, width, height,
                Html.of("<text class=\"title\" x=\"8\" y=\"25\">%s</text>\n%s", title, elements));
    }

    /** @param title only for screen readers and tooltips */
    static Html withoutHeading(String title, int width, int height, Object elements) {
        return Html.of(FRAME, width, height, title, elements);
    }
}
