package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.Attributes;
import dev.ariadne.sim.disk.Attributes.Kind;
import dev.ariadne.sim.disk.FileTree;
import dev.ariadne.sim.disk.FileTree.Opening;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Copies and moves files in the same steps as the JDK. A replaced target is deleted first, so after a crash the target
 * path may have neither the old nor the new file. An atomic move is one step.
 */
final class Moves {
    private static final int COPIED_AT_ONCE = 1 << 20;
    private static final int OWNER_READS = 0400;

    private static final int RELEASE = Runtime.version().feature();

    /** Whether the JDK checks that the source of a copy is readable before it deletes the target. */
    private static final boolean CHECKS_SOURCE_FIRST = RELEASE >= 21;

    /** Whether the JDK throws a plain {@link FileSystemException} if another thread creates the target that a copy should replace. */
    private static final boolean HIDES_EXISTING_TARGET = RELEASE >= 22;

    /** Whether the JDK continues if another thread has already deleted the target that it should replace (JDK-8325302). */
    private static final boolean IGNORES_VANISHED_TARGET = RELEASE >= 23;

    private enum Target {
        MISSING,
        REPLACED,
        IS_SOURCE,
    }

    private record Examined(Attributes source, Target target) {}

    private final SimFiles files;
    private final FileTree tree;

    Moves(SimFiles files) {
        this.files = files;
        tree = files.tree();
    }

    void move(String source, String target, CopyOption... options) throws IOException {
        if (Arrays.asList(options).contains(StandardCopyOption.ATOMIC_MOVE)) {
            files.run(() -> {
                checkMoveOptions(options);
                files.rename(source, target);
            });
            return;
        }

        checkMoveOptions(options);
        Target found =
                files.call(() -> examine(target, Lookups.run(() -> tree.attributes(source, false)), List.of(options)));
        if (found == Target.REPLACED) {
            deleteReplaced(target);
        }
        if (found != Target.IS_SOURCE) {
            files.run(() -> files.rename(source, target));
        }
    }

    private void deleteReplaced(String target) throws IOException {
        try {
            files.run(() -> files.delete(target));
        } catch (NoSuchFileException e) {
            if (!IGNORES_VANISHED_TARGET) {
                throw e;
            }
        }
    }

    private static void checkMoveOptions(CopyOption... options) {
        if (known(options).contains(StandardCopyOption.COPY_ATTRIBUTES)) {
            throw unsupported(RELEASE >= 21 ? "option" : "copy option", StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /** Copies a file. Meanwhile, other threads can find the target missing or empty, or can create it. */
    void copy(String source, String target, CopyOption... options) throws IOException {
        List<CopyOption> asked = known(options);
        if (asked.contains(StandardCopyOption.ATOMIC_MOVE)) {
            throw unsupported("copy option", StandardCopyOption.ATOMIC_MOVE);
        }
        try {
            copy(source, target, asked);
        } catch (FileAlreadyExistsException e) {
            boolean isHidden = HIDES_EXISTING_TARGET && asked.contains(StandardCopyOption.REPLACE_EXISTING);
            throw isHidden ? new FileSystemException(target) : e;
        }
    }

    private void copy(String source, String target, List<CopyOption> asked) throws IOException {
        boolean follows = !asked.contains(LinkOption.NOFOLLOW_LINKS);
        Examined found = files.call(() -> {
            Attributes from = copiedAttributes(source, follows);
            return new Examined(from, examine(target, from, asked));
        });
        if (found.target == Target.MISSING) {
            create(target, source, () -> found.source, asked);
        } else if (found.target == Target.REPLACED) {
            deleteReplaced(target);
            create(target, source, () -> copiedAttributes(source, follows), asked);
        }
    }

    private Attributes copiedAttributes(String source, boolean follows) throws IOException {
        Attributes from = Lookups.run(() -> tree.attributes(source, follows));
        if (CHECKS_SOURCE_FIRST
                && from.kind() != Kind.SYMBOLIC_LINK
                && (from.stamps().permissions() & OWNER_READS) == 0) {
            throw new AccessDeniedException(source);
        }
        return from;
    }

    private void create(String target, String source, IoCall<Attributes> ofSource, List<CopyOption> options)
            throws IOException {
        List<DiskContent> opened = new ArrayList<>();
        Attributes from = files.call(() -> {
            Attributes found = ofSource.run();
            int permissions = found.stamps().permissions();
            if (found.kind() == Kind.DIRECTORY) {
                files.createDirectory(target, permissions);
            } else if (found.kind() == Kind.SYMBOLIC_LINK) {
                tree.symlink(target, tree.readLink(source));
            } else {
                opened.add(files.openOnDisk(source, 0, Opening.READ));
                opened.add(files.openOnDisk(target, permissions, Opening.NEW));
            }
            return found;
        });
        if (!opened.isEmpty()) {
            fill(opened.get(0), opened.get(1));
        }
        if (options.contains(StandardCopyOption.COPY_ATTRIBUTES)) {
            files.run(() -> copyAttributes(target, source, from, !options.contains(LinkOption.NOFOLLOW_LINKS)));
        }
    }

    private void fill(DiskContent from, DiskContent to) throws IOException {
        try {
            files.run(() -> copyBytes(from, to));
        } catch (IOException e) {
            new IoFiles(files).delete(to.path); // the JDK removes an incomplete copy, and ignores a further error
            throw e;
        }
        from.close();
        to.close();
    }

    private void copyAttributes(String target, String source, Attributes from, boolean follows) throws IOException {
        try {
            for (Map.Entry<String, byte[]> attribute :
                    tree.userAttributes(source, follows).entrySet()) {
                tree.setUserAttribute(target, false, attribute.getKey(), attribute.getValue());
            }
            tree.setStamps(target, false, from.stamps());
        } catch (NoSuchFileException e) {
            // Another thread has removed a name. The JDK uses the open files, so its copy succeeds.
        }
    }

    private Target examine(String target, Attributes source, List<CopyOption> options) throws IOException {
        Attributes existing = find(target);
        if (existing == null) {
            return Target.MISSING;
        }
        if (existing.id() == source.id()) {
            return Target.IS_SOURCE;
        }
        if (!options.contains(StandardCopyOption.REPLACE_EXISTING)) {
            throw new FileAlreadyExistsException(target);
        }
        return Target.REPLACED;
    }

    private @Nullable Attributes find(String path) throws IOException {
        try {
            return tree.attributes(path, false);
        } catch (FileSystemException e) {
            return null;
        }
    }

    private static void copyBytes(DiskContent from, DiskContent to) throws IOException {
        ByteBuffer some = ByteBuffer.allocate((int) Math.min(COPIED_AT_ONCE, from.size()));
        for (long position = 0; from.read(position, some.clear()) > 0; ) {
            some.flip();
            while (some.hasRemaining()) {
                position += to.write(position, some);
            }
        }
    }

    private static UnsupportedOperationException unsupported(String kind, CopyOption option) {
        return new UnsupportedOperationException("Unsupported " + kind + (RELEASE >= 21 ? ": " + option : ""));
    }

    private static List<CopyOption> known(CopyOption... options) {
        for (CopyOption option : List.of(options)) {
            boolean isInterruptible = option.getClass().getName().equals("com.sun.nio.file.ExtendedCopyOption");
            if (!(option instanceof StandardCopyOption || option instanceof LinkOption || isInterruptible)) {
                throw new UnsupportedOperationException("Unsupported copy option: " + option);
            }
        }
        return List.of(options);
    }
}
