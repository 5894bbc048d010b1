package dev.ariadne.host;

import java.io.IOException;
import java.util.List;

/**
 * One flat directory of files, with blocking calls and one user at a time. After the boot, a call on the event loop throws an
 * {@link IllegalStateException}. That also applies to the calls of a {@link DiskFile}, other than {@code close}.
 *
 * <p>A file name must be valid on Linux, macOS and Windows, and any other name causes an {@link IllegalArgumentException}:
 *
 * <ul>
 *   <li>It must consist of 1 to {@value #NAME_LENGTH_MAX} ASCII letters, digits, '_', '-' and '.', and must not begin or end with a dot.
 *   <li>It must not be a device name of Windows, such as {@code nul} or {@code aux.log}.
 *   <li>It must not differ only in case from the name of an existing file.
 * </ul>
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

    /**
     * Renames a file atomically, and replaces an existing target. Open files stay usable.
     *
     * @throws java.nio.file.NoSuchFileException if the old name does not exist
     */
    void rename(String from, String to) throws IOException;

    /**
     * Deletes a name. An open file stays usable.
     *
     * @throws java.nio.file.NoSuchFileException if the name does not exist
     */
    void delete(String name) throws IOException;

    /** Returns the names of all files, in ascending order. */
    List<String> list() throws IOException;

    /** Makes all earlier creations, renames and deletions durable. */
    void syncDirectory() throws IOException;
}
