package gcounter.services.shell;

import java.io.File;
import java.util.List;

/** A program's launcher. It formats the commands that we offer to the user. Any thread. */
public enum Launcher {
    WORKBENCH("maelstrom/maelstrom"),
    DAEMON("maelstrom/counterd"),
    BENCH("counter-bench/bench");

    /** The clone or the unpacked package, as {@code launcher.sh} exports it; null without a launcher. */
    public static final String HOME = System.getenv("GCOUNTER_HOME");

    private final String pathInClone;

    Launcher(String pathInClone) {
        this.pathInClone = pathInClone;
    }

    /** Returns a launcher's path below a home. A clone has it beside its module, and a package has it in bin. */
    public static String pathIn(File home, String pathInClone) {
        String packaged = "bin/" + new File(pathInClone).getName();
        return new File(home, packaged).canExecute() ? packaged : pathInClone;
    }

    /** Returns a command that works when it is pasted into a shell in the current directory. */
    public String command(String... arguments) {
        return command(List.of(arguments));
    }

    public String command(List<String> arguments) {
        return CommandText.of(path(), arguments);
    }

    /** Returns a command for the top of any clone. It suits a report that is read on other machines. */
    public String portableCommand(List<String> arguments) {
        return CommandText.of(pathInClone, arguments);
    }

    /** Uses {@code File}, because {@code Path} throws if the locale can't encode the home's name. */
    private String path() {
        if (HOME == null) {
            return pathInClone;
        }
        String belowHome = pathIn(new File(HOME), pathInClone);
        return HOME.equals(System.getProperty("user.dir")) ? belowHome : HOME + "/" + belowHome;
    }
}
