package dev.ariadne.scenarios.run;

/**
 * Information from the launcher script. An installed archive's launcher passes the name by which it was called; a
 * checkout's launcher passes nothing.
 */
final class Launcher {
    private static final String PROPERTY = "ariadne.command";

    /** The launcher's name as a variable for help texts. */
    static final String VARIABLE = "${sys:" + PROPERTY + ":-./ariadne}";

    private Launcher() {}

    /** Returns the launcher's name, which users type before a command. */
    static String command() {
        return System.getProperty(PROPERTY, "./ariadne");
    }

    /** Whether this is an installed archive, which has no sources. */
    static boolean isInstalled() {
        return System.getProperty(PROPERTY) != null;
    }
}
