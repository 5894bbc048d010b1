package dev.ariadne.raft.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashSet;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Creates files and directories that only their owner can access. Existing files keep their permissions. On a file
 * system without POSIX permissions, new files inherit the access rights of their directory.
 */
@Internal
public final class PrivateFiles {
    private PrivateFiles() {}

    /** Like {@link FileChannel#open(Path, OpenOption...)}, but a new file gets mode 600. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        return FileChannel.open(file, new LinkedHashSet<>(List.of(options)), permissions(file, "rw-------"));
    }

    /** Opens a file as {@link #open} does, and writes all remaining bytes of the buffer. */
    public static void write(Path file, ByteBuffer contents, OpenOption... options) throws IOException {
        try (FileChannel channel = open(file, options)) {
            while (contents.hasRemaining()) {
                channel.write(contents);
            }
        }
    }

    /** Creates a directory with mode 700. */
    public static void createDirectory(Path directory) throws IOException {
        Files.createDirectory(directory, permissions(directory, "rwx------"));
    }

    private static FileAttribute<?>[] permissions(Path path, String mode) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }
}
