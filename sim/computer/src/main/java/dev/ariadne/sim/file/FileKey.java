package dev.ariadne.sim.file;

import org.jspecify.annotations.Nullable;

/**
 * The identity of a file within one process. Keys of different processes are never equal, because the JDK caches open archives by key for
 * the whole JVM, and inode numbers repeat on every machine.
 */
record FileKey(SimFiles process, long device, long inode) {
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FileKey key && key.process == process && key.device == device && key.inode == inode;
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    @Override
    public String toString() {
        return "(dev=" + device + ",ino=" + inode + ")";
    }
}
