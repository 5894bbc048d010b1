package dev.ariadne.host;

import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The checks of a program's calls. The simulated host and the real one both call them, so a mistake has the same exception in both places.
 * {@link SendBacklog} and {@link ActorBacklog} bound their queues.
 */
@Internal
public final class HostContract {
    private static final Pattern FILE_NAME = Pattern.compile("[A-Za-z0-9_-]([A-Za-z0-9_.-]*[A-Za-z0-9_-])?");

    /** Windows opens a device for these names, whatever their extension. */
    private static final Pattern DEVICE_NAME = Pattern.compile("(?i)(con|prn|aux|nul|com[1-9]|lpt[1-9])(\\..*)?");

    private HostContract() {}

    /** Checks the arguments of {@link Host#send}. */
    public static void checkMessage(byte[] message, String label) {
        Objects.requireNonNull(message, "a message must not be null");
        Objects.requireNonNull(label, "a label must not be null");
        if (message.length > Host.MESSAGE_BYTES_MAX) {
            throw new IllegalArgumentException("a message must have at most " + Host.MESSAGE_BYTES_MAX + " bytes, but "
                    + label + " has " + message.length + ": send it in parts");
        }
    }

    /** Checks the arguments of {@link Host#after}. */
    public static void checkTimer(long delayNanos, Runnable action) {
        Objects.requireNonNull(action, "the action of a timer must not be null");
        if (delayNanos < 0) {
            throw new IllegalArgumentException("delay " + delayNanos + " is negative");
        }
    }

    /** Checks the arguments of {@link Host#startActor}, and adds the name to the names of the incarnation's actors. */
    public static void addActor(Set<String> names, String name, Object batch, Object onResult) {
        Objects.requireNonNull(name, "the name of an actor must not be null");
        Objects.requireNonNull(batch, "the worker of an actor must not be null");
        Objects.requireNonNull(onResult, "the result handler of an actor must not be null");
        if (!names.add(name)) {
            throw new IllegalArgumentException("there is an actor " + name + " already");
        }
    }

    public static void checkJob(Object job) {
        Objects.requireNonNull(job, "a job must not be null");
    }

    /** @param action completes the sentence "only the event loop may …" */
    public static void checkOnLoop(boolean isOnLoop, int process, String action) {
        if (!isOnLoop) {
            throw new IllegalStateException("only the event loop of process " + process + " may " + action);
        }
    }

    /** Checks the caller of a method of {@link Disk} or {@link DiskFile}, other than {@code close}. */
    public static void checkMayBlock(boolean isBootOrActor) {
        if (!isBootOrActor) {
            throw blocksLoop("a disk call");
        }
    }

    /** Like {@link #checkMayBlock(boolean)}, for a host that can name the call. */
    public static void checkMayBlock(boolean isBootOrActor, String call, String file) {
        if (!isBootOrActor) {
            throw blocksLoop(call + " of '" + file + "'");
        }
    }

    private static IllegalStateException blocksLoop(String call) {
        return new IllegalStateException(call + " on the event loop would block it:"
                + " use the disk only during the boot, or in an actor (Host.startActor)");
    }

    /** Checks a position in a file, or the length of a file. */
    public static void checkPosition(long position) {
        if (position < 0) {
            throw new IllegalArgumentException("the position " + position + " in a file is negative");
        }
    }

    /**
     * Checks a name that a program passes to its {@link Disk}. The name of an existing file is always valid.
     *
     * @param existing the names of the disk's files, in their natural order
     */
    public static void checkFileName(String name, NavigableSet<String> existing) {
        Objects.requireNonNull(name, "a file name must not be null");
        if (existing.contains(name)) {
            return;
        }
        if (name.length() > Disk.NAME_LENGTH_MAX) {
            throw invalid(name, "must have at most " + Disk.NAME_LENGTH_MAX + " characters");
        } else if (!FILE_NAME.matcher(name).matches()) {
            throw invalid(
                    name,
                    "must consist of ASCII letters, digits, '_', '-' and '.', and must not begin or end with a dot");
        } else if (DEVICE_NAME.matcher(name).matches()) {
            throw invalid(name, "must not be the name of a device on Windows");
        }
        String similar = findIgnoringCase(name, "", existing);
        if (similar != null) {
            throw invalid(name, "must differ from '" + similar + "' in more than case, which macOS and Windows ignore");
        }
    }

    /** Extends the prefix by each spelling of the next character, for as long as an existing name begins with it. */
    private static @Nullable String findIgnoringCase(String name, String prefix, NavigableSet<String> existing) {
        String next = existing.ceiling(prefix);
        if (next == null || !next.startsWith(prefix)) {
            return null;
        } else if (prefix.length() == name.length()) {
            return next.equals(prefix) ? next : null;
        }
        char lower = Character.toLowerCase(name.charAt(prefix.length()));
        char upper = Character.toUpperCase(lower);
        String found = findIgnoringCase(name, prefix + lower, existing);
        return found != null || upper == lower ? found : findIgnoringCase(name, prefix + upper, existing);
    }

    private static IllegalArgumentException invalid(String name, String rule) {
        return new IllegalArgumentException("the file name '" + name + "' " + rule);
    }
}
