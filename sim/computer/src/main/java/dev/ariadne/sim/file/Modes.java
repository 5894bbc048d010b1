package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.Attributes;
import dev.ariadne.sim.disk.Attributes.Kind;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Converts between permission bits and Java's permission sets. */
final class Modes {
    static final int FILE = 0666;
    static final int DIRECTORY = 0777;

    /** The umask: the permissions that new files lack by default. */
    private static final int MASK = 0022;

    /** All permissions, ordered from the highest bit to the lowest. */
    private static final List<PosixFilePermission> ALL = List.of(PosixFilePermission.values());

    private Modes() {}

    /** Returns the permissions for a new file or directory. */
    static int of(int usual, FileAttribute<?>... attributes) {
        int mode = usual;
        for (FileAttribute<?> attribute : attributes) {
            if (!attribute.name().equals("posix:permissions") || !(attribute.value() instanceof Set<?> permissions)) {
                throw new UnsupportedOperationException(
                        "'" + attribute.name() + "' not supported as initial attribute");
            }
            mode = bits(permissions);
        }
        return mode & ~MASK;
    }

    static int bits(Set<?> permissions) {
        int mode = 0;
        for (Object permission : permissions) {
            mode |= bit((PosixFilePermission) permission);
        }
        return mode;
    }

    static Set<PosixFilePermission> permissions(int mode) {
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (PosixFilePermission permission : ALL) {
            if ((mode & bit(permission)) != 0) {
                permissions.add(permission);
            }
        }
        return permissions;
    }

    private static int bit(PosixFilePermission permission) {
        return 0400 >> ALL.indexOf(permission);
    }

    /** Returns whether the superuser may execute a file or search a directory. */
    static boolean isExecutable(Attributes attributes) {
        return attributes.kind() == Kind.DIRECTORY || (attributes.stamps().permissions() & 0111) != 0;
    }
}
