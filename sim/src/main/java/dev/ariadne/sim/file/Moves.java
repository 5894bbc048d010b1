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

    /** Whether the JDK checks that the source of a copy is readable before it deletes the target. */
    private static final boolean CHECKS_SOURCE_FIRST = Runtime.version().feature() >= 21;

    private final SimFiles files;
    private final FileTree tree;

    Moves(SimFiles files) {
        this.files = files;
        tree = files.tree();
    }

    void move(String source, String target, CopyOption... options) throws IOException {
        List<CopyOption> asked = known(options);
        if (asked.contains(StandardCopyOption.COPY_ATTRIBUTES)) {
            throw new UnsupportedOperationException("Unsupported copy option");
        }
        if (asked.contains(StandardCopyOption.ATOMIC_MOVE)) {
            files.rename(source, target);
        } else if (makesRoom(tree.attributes(source, false), target, asked)) {
            files.rename(source, target);
        }
    }

    void copy(String source, String target, CopyOption... options) throws IOException {
        List<CopyOption> asked = known(options);
        if (asked.contains(StandardCopyOption.ATOMIC_MOVE)) {
            throw new UnsupportedOperationException("Unsupported copy option");
        }
        boolean follows = !asked.contains(LinkOption.NOFOLLOW_LINKS);
        Attributes from = tree.attributes(source, follows);
        if (CHECKS_SOURCE_FIRST
                && from.kind() != Kind.SYMBOLIC_LINK
                && (from.stamps().permissions() & OWNER_READS) == 0) {
            throw new AccessDeniedException(source);
        }
        if (!makesRoom(from, target, asked)) {
            return;
        }
        int permissions = from.stamps().permissions();
        if (from.kind() == Kind.DIRECTORY) {
            files.createDirectory(target, permissions);
        } else if (from.kind() == Kind.SYMBOLIC_LINK) {
            tree.symlink(target, tree.readLink(source));
        } else {
            copyBytes(files.openOnDisk(source, 0, Opening.READ), files.openOnDisk(target, permissions, Opening.NEW));
        }
        if (asked.contains(StandardCopyOption.COPY_ATTRIBUTES)) {
            for (Map.Entry<String, byte[]> attribute :
                    tree.userAttributes(source, follows).entrySet()) {
                tree.setUserAttribute(target, false, attribute.getKey(), attribute.getValue());
            }
            tree.setStamps(target, false, from.stamps());
        }
    }

    /** Deletes a target that is to be replaced. Returns whether the copy or move is still necessary. */
    private boolean makesRoom(Attributes source, String target, List<CopyOption> options) throws IOException {
        Attributes there = find(target);
        if (there != null && there.id() == source.id()) {
            return false;
        }
        if (there != null && !options.contains(StandardCopyOption.REPLACE_EXISTING)) {
            throw new FileAlreadyExistsException(target);
        }
        if (there != null) {
            files.delete(target);
        }
        return true;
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
