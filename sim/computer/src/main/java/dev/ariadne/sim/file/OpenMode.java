package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.FileTree.Opening;
import dev.ariadne.sim.hook.process.PermissionChecks;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The mode in which a file is opened.
 *
 * @param appends whether every write goes to the end
 * @param sync the sync that follows every write
 * @param deletes whether the file is unlinked as soon as it is open
 */
record OpenMode(
        boolean readable, boolean writable, boolean appends, Sync sync, boolean deletes, List<Opening> opening) {
    /** No sync, {@code fdatasync}, or {@code fsync}. */
    enum Sync {
        NONE,
        DATA,
        ALL,
    }

    static final OpenMode READ = new OpenMode(true, false, false, Sync.NONE, false, List.of());
    static final OpenMode NEW = new OpenMode(false, true, false, Sync.NONE, false, List.of(Opening.NEW));

    /** Interprets the options of a channel as the JDK does. */
    static OpenMode of(Set<? extends OpenOption> options) {
        for (OpenOption option : options) {
            if (!(Objects.requireNonNull(option) instanceof StandardOpenOption)
                    && !isDirect(option)
                    && option != LinkOption.NOFOLLOW_LINKS) {
                throw new UnsupportedOperationException(option + " not supported");
            }
        }
        boolean appends = options.contains(StandardOpenOption.APPEND);
        boolean writable = appends || options.contains(StandardOpenOption.WRITE);
        boolean readable = options.contains(StandardOpenOption.READ) || !writable;
        if (readable && appends) {
            throw new IllegalArgumentException("READ + APPEND not allowed");
        }
        if (appends && options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            throw new IllegalArgumentException("APPEND + TRUNCATE_EXISTING not allowed");
        }
        boolean deletes = options.contains(StandardOpenOption.DELETE_ON_CLOSE);
        List<Opening> opening = new ArrayList<>();
        if (writable) {
            add(opening, Opening.NEW, options.contains(StandardOpenOption.CREATE_NEW));
            add(opening, Opening.CREATE, options.contains(StandardOpenOption.CREATE));
            add(opening, Opening.TRUNCATE, options.contains(StandardOpenOption.TRUNCATE_EXISTING));
        }
        boolean isStrict = deletes || options.contains(LinkOption.NOFOLLOW_LINKS);
        add(opening, Opening.NO_FOLLOW, isStrict && !options.contains(StandardOpenOption.CREATE_NEW));
        Sync sync = options.contains(StandardOpenOption.SYNC)
                ? Sync.ALL
                : options.contains(StandardOpenOption.DSYNC) ? Sync.DATA : Sync.NONE;
        return new OpenMode(readable, writable, appends, sync, deletes, opening);
    }

    private static void add(List<Opening> all, Opening opening, boolean isAsked) {
        if (isAsked) {
            all.add(opening);
        }
    }

    /** Recognizes {@code ExtendedOpenOption.DIRECT} by name, since its module is optional. */
    static boolean isDirect(OpenOption option) {
        return option.getClass().getName().equals("com.sun.nio.file.ExtendedOpenOption")
                && option.toString().equals("DIRECT");
    }

    /** Checks with the process's security manager that a file may be opened in this mode. */
    void checkPermissions(String path) {
        if (readable) {
            PermissionChecks.read(path);
        }
        if (writable) {
            PermissionChecks.write(path);
        }
        if (deletes) {
            PermissionChecks.delete(path);
        }
    }

    /** Returns the flags for opening the file on the disk, including the flags for the required permissions. */
    Opening[] flags() {
        List<Opening> all = new ArrayList<>(opening);
        add(all, Opening.READ, readable);
        add(all, Opening.WRITE, writable);
        return all.toArray(Opening[]::new);
    }
}
