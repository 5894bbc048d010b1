package dev.ariadne.sim.file;

import dev.ariadne.sim.hook.host.MachinePath;
import dev.ariadne.sim.hook.host.PathSyntax;
import java.io.File;
import java.nio.file.Path;

/** Converts between the paths of a machine, which have the syntax of Linux, and the paths of the host. They differ only on Windows. */
public final class MachinePaths {
    static final boolean DIFFER_FROM_HOST = File.separatorChar != '/';

    private MachinePaths() {}

    /** Returns a path of a machine. The text may have the syntax of the host. */
    public static Path of(String text) {
        return DIFFER_FROM_HOST ? MachinePath.of(text) : Path.of(text);
    }

    /** Returns the text of a path as a machine writes it. */
    public static String text(String path) {
        return DIFFER_FROM_HOST ? PathSyntax.onMachine(path) : path;
    }

    /** Returns the text of a real path for a list in which colons separate the entries. */
    public static String inSearchPath(Path path) {
        return DIFFER_FROM_HOST ? PathSyntax.withoutColon(path.toString()) : path.toString();
    }

    /** Returns the host's path for the text of a machine's path. */
    public static Path onHost(String text) {
        return Path.of(DIFFER_FROM_HOST ? PathSyntax.onHost(text) : text);
    }

    static Path onHost(Path path) {
        return onHost(path.toString());
    }

    /** Returns whether a machine's path is below a drive of Windows. Other paths cannot name real files. */
    static boolean hasDrive(Path path) {
        return PathSyntax.hasDrive(path.toString());
    }
}
