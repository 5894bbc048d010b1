package dev.ariadne.sim.file;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Reports a failed lookup of a file's attributes as the running JDK does. */
final class Lookups {
    /** Whether the JDK treats a path below a regular file as missing. Earlier releases pass on the error of the operating system. */
    private static final boolean IS_MISSING_BELOW_FILE = Runtime.version().feature() >= 25;

    private Lookups() {}

    static <T> T run(IoCall<T> lookup) throws IOException {
        try {
            return lookup.run();
        } catch (FileSystemException e) {
            throw IS_MISSING_BELOW_FILE && "Not a directory".equals(e.getReason())
                    ? new NoSuchFileException(e.getFile())
                    : e;
        }
    }
}
