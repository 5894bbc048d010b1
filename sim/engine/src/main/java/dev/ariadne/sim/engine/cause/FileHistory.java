package dev.ariadne.sim.engine.cause;

import com.google.common.io.Files;
import dev.ariadne.sim.file.FileActivities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations that a program had performed on a file and its directory entry before the file lost data. */
final class FileHistory {
    /** The writes since the last sync, in order. */
    final List<Activity> unsynced = new ArrayList<>();

    @Nullable
    Activity lastWrite;

    @Nullable
    Activity lastSync;

    /** The last mapping of the file for writing. */
    @Nullable
    Activity mapping;

    /** The last creation, rename or deletion that changed the file at this path. */
    @Nullable
    Activity naming;

    /** A sync of the file or of its directory that was in flight. */
    @Nullable
    Activity syncInFlight;

    boolean isWriteInFlight;

    /** Whether the program has ever synced the file's directory. */
    boolean syncsDirectory;

    /** The longest delay between a write and its sync, or a negative number if no write was ever synced. */
    long longestSyncDelay = -1;

    private final Activity loss;

    /** @param earlier the file activities of the loss's machine that began before the loss, in order */
    FileHistory(Activity loss, List<Activity> earlier) {
        this.loss = loss;
        for (Activity activity : earlier) {
            if (activity.time() > loss.time()) {
                addInFlight(activity);
            } else {
                add(activity);
            }
        }
    }

    /** Normalizes a path that a test supplies, and returns the name under which the trace records that file. */
    static String nameOf(String path) {
        return FileActivities.nameOf(Files.simplifyPath("/" + path));
    }

    /** Returns the name that activities use for the directory that contains a path. */
    static String directoryOf(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? "/" : FileActivities.nameOf(path.substring(0, slash));
    }

    /** Returns whether a path is the given file or directory, or lies under that directory. */
    static boolean isAtOrUnder(String path, String entry) {
        return path.equals(entry) || path.startsWith((entry.startsWith("/") ? "" : "/") + entry + "/");
    }

    private boolean isSyncOfDirectory(Activity activity) {
        return activity.kind() == Kind.SYNC && activity.target().equals(directoryOf(loss.target()));
    }

    private void addInFlight(Activity activity) {
        boolean isOfFile = activity.id() == loss.id();
        if ((isOfFile && activity.kind() == Kind.SYNC) || isSyncOfDirectory(activity)) {
            syncInFlight = activity;
        }
        isWriteInFlight |= isOfFile && activity.kind() == Kind.WRITE;
    }

    private void add(Activity activity) {
        Kind kind = activity.kind();
        if ((kind == Kind.RENAME ? activity.text() : activity.target()).equals(loss.target())
                && (kind == Kind.RENAME || kind == Kind.CREATE || kind == Kind.DELETE)) {
            naming = activity;
        }
        syncsDirectory |= isSyncOfDirectory(activity);
        if (activity.id() != loss.id()) {
            return;
        }
        if (kind == Kind.WRITE) {
            unsynced.add(activity);
            lastWrite = activity;
        } else if (kind == Kind.MAP) {
            mapping = activity;
        } else if (kind == Kind.SYNC) {
            if (!unsynced.isEmpty()) {
                longestSyncDelay = Math.max(
                        longestSyncDelay, activity.time() - unsynced.get(0).time());
            }
            unsynced.clear();
            lastSync = activity;
        } else if (kind == Kind.LOST_DATA && activity.time() < loss.time()) {
            unsynced.clear(); // data that survived an earlier power loss is durable
        }
    }

    /** Returns the rename that gave the file its name while it had unsynced data. */
    Optional<Activity> prematureRename() {
        Activity rename = naming;
        return rename != null
                        && rename.kind() == Kind.RENAME
                        && !unsynced.isEmpty()
                        && unsynced.get(unsynced.size() - 1).number() < rename.number()
                ? Optional.of(rename)
                : Optional.empty();
    }
}
