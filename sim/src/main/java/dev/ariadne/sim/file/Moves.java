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
import java.nio.file.StandardCopyOption;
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

    /** Whether the JDK throws a plain {@link FileSystemException} if another thread creates the target that a copy has just deleted. */
    private static final boolean HIDES_EXISTING_TARGET = RELEASE >= 22;

    private enum Target {
        MISSING,
        DELETED,
        IS_SOURCE,
    }

    private final SimFiles files;
    private final FileTree tree;

    Moves(SimFiles files) {
        this.files = files;
        tree = files.tree();
    }

    /** Moves a file. This method must run inside a disk call. */
    void move(String source, String target, CopyOption... options) throws IOException {
        List<CopyOption> asked = known(options);
        if (asked.contains(StandardCopyOption.COPY_ATTRIBUTES)) {
            throw unsupported(RELEASE >= 21 ? "option" : "copy option", StandardCopyOption.COPY_ATTRIBUTES);
        }
        if (asked.contains(StandardCopyOption.ATOMIC_MOVE)) {
            files.rename(source, target);
        } else if (clear(target, Lookups.run(() -> tree.attributes(source, false)), asked) != Target.IS_SOURCE) {
            files.rename(source, target);
        }
    }

    /** Copies a file. Replacing a target takes a second disk call, before which other threads can find the target missing or create it. */
    void copy(String source, String target, CopyOption... options) throws IOException {
        List<CopyOption> asked = known(options);
        if (asked.contains(StandardCopyOption.ATOMIC_MOVE)) {
            throw unsupported("copy option", StandardCopyOption.ATOMIC_MOVE);
        }
        boolean follows = !asked.contains(LinkOption.NOFOLLOW_LINKS);
        Target found = files.call(() -> {
            Attributes from = copiedAttributes(source, follows);
            Target state = clear(target, from, asked);
            if (state == Target.MISSING) {
                create(target, source, from, asked);
            }
            return state;
        });
        if (found == Target.DELETED) {
            try {
                files.run(() -> create(target, source, copiedAttributes(source, follows), asked));
            } catch (FileAlreadyExistsException e) {
                throw HIDES_EXISTING_TARGET ? new FileSystemException(target) : e;
            }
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

    private void create(String target, String source, Attributes from, List<CopyOption> options) throws IOException {
        int permissions = from.stamps().permissions();
        if (from.kind() == Kind.DIRECTORY) {
            files.createDirectory(target, permissions);
        } else if (from.kind() == Kind.SYMBOLIC_LINK) {
            tree.symlink(target, tree.readLink(source));
        } else {
            copyBytes(files.openOnDisk(source, 0, Opening.READ), files.openOnDisk(target, permissions, Opening.NEW));
        }
        if (options.contains(StandardCopyOption.COPY_ATTRIBUTES)) {
            boolean follows = !options.contains(LinkOption.NOFOLLOW_LINKS);
            for (Map.Entry<String, byte[]> attribute :
                    tree.userAttributes(source, follows).entrySet()) {
                tree.setUserAttribute(target, false, attribute.getKey(), attribute.getValue());
            }
            tree.setStamps(target, false, from.stamps());
        }
    }

    /** Deletes a target that is to be replaced. */
    private Target clear(String target, Attributes source, List<CopyOption> options) throws IOException {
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
        files.delete(target);
        return Target.DELETED;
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
