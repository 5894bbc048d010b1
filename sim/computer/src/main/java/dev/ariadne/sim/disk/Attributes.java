package dev.ariadne.sim.disk;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The metadata of a file, directory or symbolic link.
 *
 * @param id unique within its disk, and independent of the node's names
 * @param number the inode number, which can have belonged to a deleted file
 * @param size in bytes; for a symbolic link, the length of its target
 * @param links the number of names; always one for a directory
 */
@Internal
public record Attributes(Kind kind, long id, long number, long size, int links, Stamps stamps) {
    public Attributes(Kind kind, long id, long size, int links, Stamps stamps) {
        this(kind, id, id, size, links, stamps);
    }

    /** The type of a node. */
    public enum Kind {
        FILE,
        DIRECTORY,
        SYMBOLIC_LINK,
    }

    /**
     * The times and permissions of a file, which the disk stores for its callers. Reading a file does not change them.
     *
     * @param permissions the lower twelve bits of a mode, and the type bits if the file stands for a device, a socket or a named pipe
     * @param changedMillis the time of the last change to the contents, the names or the attributes
     * @param modifiedExtraNanos the part of the modification time below a millisecond, which only a native program can set
     * @param accessedExtraNanos the same part of the access time
     */
    public record Stamps(
            long createdMillis,
            long modifiedMillis,
            long accessedMillis,
            int permissions,
            long changedMillis,
            int modifiedExtraNanos,
            int accessedExtraNanos) {
        public Stamps(long createdMillis, long modifiedMillis, long accessedMillis, int permissions) {
            this(createdMillis, modifiedMillis, accessedMillis, permissions, modifiedMillis, 0, 0);
        }

        Stamps modified(long millis) {
            return new Stamps(createdMillis, millis, accessedMillis, permissions, millis, 0, accessedExtraNanos);
        }

        Stamps changed(long millis) {
            return new Stamps(
                    createdMillis,
                    modifiedMillis,
                    accessedMillis,
                    permissions,
                    millis,
                    modifiedExtraNanos,
                    accessedExtraNanos);
        }
    }
}
