package dev.ariadne.host;

import java.io.IOException;
import java.util.List;

/**
 * One flat directory of files, with blocking calls and one user at a time. A file name must consist of letters, digits, '_', '-' and '.', and must
 * not begin with a dot.
 *
 * <p>Only synced data survives a power failure. {@link DiskFile#sync} makes the contents and the length of a file durable, and
 * {@link #syncDirectory} makes its name durable.
 */
public interface Disk {
    /** The maximum length of a file name. */
    int NAME_LENGTH_MAX = 255;

    /**
     * Creates an empty file, and opens it for reading and writing.
     *
     * @throws java.nio.file.FileAlreadyExistsException if the name exists
     */
    DiskFile create(String name) throws IOException;

    /**
     * Opens a file for reading and writing.
     *
     * @throws java.nio.file.NoSuchFileException if the name does not exist
     */
    DiskFile open(String name) throws IOException;

    /** Renames a file atomically, and replaces an existing target. */
    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    /** Returns the names of all files, in ascending order. */
    List<String> list() throws IOException;

    /** Makes all earlier creations, renames and deletions durable. */
    void syncDirectory() throws IOException;
}
