package dev.ariadne.scenarios.run;

/**
 * Information from the launcher script. An installed archive's launcher passes the name by which it was called; a
 * checkout's launcher passes nothing.
 */
public final class Launcher {
    /** The text that {@code --version} prints. */
    public static final String VERSION = "Ariadne 0.2.0";

    /** The class that the launcher starts. Commands that need a second JVM start the same class. */
    public static final String MAIN_CLASS = "dev.ariadne.scenarios.cli.Main";

    private static final String PROPERTY = "ariadne.command";

    /** The launcher's name as a variable for help texts. */
    public static final String VARIABLE = "${sys:" + PROPERTY + ":-./ariadne}";

    private Launcher() {}

    /** Returns the launcher's name, which users type before a command. */
    public static String command() {
        return System.getProperty(PROPERTY, "./ariadne");
    }

    /** Whether this is an installed archive, which has no sources. */
    public static boolean isInstalled() {
        return System.getProperty(PROPERTY) != null;
    }
}
