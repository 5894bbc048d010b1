package dev.ariadne.kvstore.cli;

import dev.ariadne.kvstore.cli.FileUse.Role;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Rejects a command before it starts, if an output would destroy an input, another output or a node's data, or cannot
 * be written. {@link CommandLines} applies the check to every command, and {@link FileUse} declares the inputs and outputs.
 *
 * <p>The check compares files and not their names, so it follows symbolic links and recognizes hard links. It sees a
 * redirected standard stream through {@code /dev}, which Windows lacks. It cannot see the source of a pipe.
 */
final class FileCheck {
    private static final Path STANDARD_OUTPUT = Path.of("/dev/stdout");

    /** Linux follows this many symbolic links before it reports a loop. */
    private static final int LINKS_MAX = 40;

    private static final String LOG_SEGMENTS = "wal-" + "[0-9a-f]".repeat(16);

    private FileCheck() {}

    /** @throws UsageException with the cause and its remedy */
    static void apply(CommandSpec command) {
        List<FileArgument> all = new ArrayList<>();
        for (FileArgument argument : FileArgument.allOf(command)) {
            // A missing input has nothing to lose, and neither has a device or a pipe, such as /dev/null.
            Path path = argument.path();
            if (Files.exists(path)
                    ? Files.isRegularFile(path) || Files.isDirectory(path)
                    : argument.role() != Role.READS) {
                all.add(argument);
            }
        }
        for (int i = 0; i < all.size(); i++) {
            FileArgument argument = all.get(i);
            requireOtherThanStandardOutput(argument);
            if (argument.role() != Role.READS) {
                for (int other = 0; other < all.size(); other++) {
                    if (other != i) {
                        requireApart(argument, all.get(other));
                    }
                }
            }
        }
        for (FileArgument argument : all) {
            if (argument.role() != Role.READS && argument.role() != Role.MAINTAINS) {
                requireWritable(argument);
            }
        }
    }

    /** An output may still name the stream on purpose, through a link such as {@code /dev/stdout}. */
    private static void requireOtherThanStandardOutput(FileArgument argument) {
        Path path = argument.path();
        if (Files.isRegularFile(path)
                && (argument.role() == Role.READS || !Files.isSymbolicLink(path))
                && isSameFile(path, STANDARD_OUTPUT)) {
            throw new UsageException(
                    "standard output is the same file as " + argument.text() + "; redirect it to another file");
        }
    }

    private static void requireApart(FileArgument output, FileArgument other) {
        Path written = resolve(output.path());
        Path used = resolve(other.path());
        if (written.equals(used) || isSameFile(written, used)) {
            throw rejection(output, "would overwrite " + other.text(), "choose another path for the output");
        } else if (written.startsWith(used) && other.role() != Role.WRITES_FOLDER && other.role() != Role.MAINTAINS) {
            throw rejection(output, "is inside " + other.text(), "choose a path outside it");
        } else if (output.role() == Role.MAINTAINS && written.equals(used.getParent()) && isTemporary(used)) {
            throw rejection(
                    output,
                    "contains " + other.text() + ", which a node deletes as a temporary file",
                    "move that file");
        }
    }

    private static boolean isTemporary(Path file) {
        return file.toString().endsWith(".tmp") || file.toString().endsWith(".part");
    }

    private static void requireWritable(FileArgument output) {
        Path path = resolve(output.path());
        boolean isFolder = output.role() == Role.WRITES_FOLDER;
        if (Files.exists(path) && Files.isDirectory(path) != isFolder) {
            throw isFolder
                    ? rejection(output, "is a file", "name a folder")
                    : rejection(output, "is a folder", "name a file");
        }
        Path folder = isFolder ? path : parentOf(path);
        if (isDataDirectory(folder)) {
            throw rejection(output, "would write into the data directory of a node", "choose a path outside " + folder);
        }
        Path existing = path;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = parentOf(existing);
        }
        if (!existing.equals(path) && !Files.isDirectory(existing)) {
            throw rejection(
                    output, "cannot be written, because " + existing + " is not a folder", "choose another path");
        }
        // The operating system also needs each folder that a later ".." leaves again.
        Path named = parentOf(output.path());
        if (output.role() == Role.WRITES_FILE && !(Files.isDirectory(named) && Files.isDirectory(folder))) {
            Path missing = Files.isDirectory(named) ? folder : named;
            throw rejection(
                    output, "cannot be written, because the folder " + missing + " is missing", "create it first");
        } else if (!Files.isWritable(existing)) {
            throw rejection(
                    output, "cannot be written, because " + existing + " is read-only for you", "choose another path");
        }
    }

    private static boolean isDataDirectory(Path folder) {
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(folder, LOG_SEGMENTS)) {
            return segments.iterator().hasNext();
        } catch (IOException | DirectoryIteratorException missingOrUnreadable) {
            return false;
        }
    }

    private static boolean isSameFile(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }

    /** Returns the absolute path without symbolic links, even if the file or some of its folders do not exist yet. */
    private static Path resolve(Path path) {
        return resolve(path.toAbsolutePath(), LINKS_MAX);
    }

    private static Path resolve(Path path, int linksLeft) {
        Path parent = path.getParent();
        try {
            if (parent == null || Files.exists(path)) {
                return path.toRealPath();
            } else if (linksLeft > 0 && Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                return resolve(parent.resolve(Files.readSymbolicLink(path)), linksLeft - 1);
            }
            return resolve(parent, linksLeft).resolve(path.getFileName()).normalize();
        } catch (IOException deletedOrUnreadable) {
            return path;
        }
    }

    private static Path parentOf(Path path) {
        Path parent = path.getParent();
        return parent == null ? Path.of(".") : parent;
    }

    private static UsageException rejection(FileArgument output, String cause, String remedy) {
        return new UsageException(output.text() + " " + cause + "; " + remedy);
    }
}
