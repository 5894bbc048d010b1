package dev.ariadne.raft.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Describes file errors for users. The JDK's own messages often contain only the file name. */
@Internal
public final class FileErrors {
    private FileErrors() {}

    /** Returns the file name and the reason, in one line. */
    public static String line(IOException e) {
        return e instanceof FileSystemException failed && failed.getFile() != null
                ? failed.getFile() + ": " + reason(e)
                : reason(e);
    }

    /** Returns only the reason. */
    public static String reason(IOException e) {
        if (e instanceof NoSuchFileException missing) {
            return missing(missing.getFile());
        } else if (e instanceof AccessDeniedException denied && denied.getFile() != null) {
            return denied(Path.of(denied.getFile()));
        } else if (e instanceof FileAlreadyExistsException) {
            return "it already exists";
        } else if (e instanceof NotDirectoryException) {
            return "it is not a directory";
        } else if (e instanceof FileSystemException failed && failed.getReason() != null) {
            return failed.getReason();
        }
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    private static String missing(@Nullable String file) {
        Path parent = file == null ? null : Path.of(file).toAbsolutePath().getParent();
        return parent == null || Files.isDirectory(parent)
                ? "there is no such file"
                : "there is no such file, because there is no directory " + parent;
    }

    /**
     * Names the path that denies access. That is an ancestor directory, the file itself, or the directory in which the
     * file was to be created.
     */
    private static String denied(Path file) {
        Path at = file.toAbsolutePath().normalize();
        Path obstacle = at;
        for (Path above = at.getParent(); above != null; above = above.getParent()) {
            if (Files.isDirectory(above) && (!Files.isExecutable(above) || Files.notExists(at))) {
                obstacle = above;
                if (Files.isExecutable(above)) {
                    break;
                }
            }
        }
        return "permission denied: user " + System.getProperty("user.name") + " may not use " + obstacle
                + owner(obstacle);
    }

    private static String owner(Path file) {
        try {
            PosixFileAttributes found =
                    Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return ", which belongs to " + found.owner().getName() + " ("
                    + PosixFilePermissions.toString(found.permissions()) + ")";
        } catch (IOException | UnsupportedOperationException unknown) {
            return "";
        }
    }
}
