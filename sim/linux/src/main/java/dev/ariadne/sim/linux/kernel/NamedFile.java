package dev.ariadne.sim.linux.kernel;

import java.io.IOException;

/** A file or directory that was opened by its path. */
abstract class NamedFile extends Description {
    /** The path at the time of opening. */
    final String path;

    /** The offset in a file, or the index in a directory. */
    long position;

    NamedFile(String path, int flags) {
        super(flags);
        this.path = path;
    }

    void sync(boolean isDataOnly) throws IOException {}

    @Override
    final int events() {
        return IN | OUT;
    }
}
