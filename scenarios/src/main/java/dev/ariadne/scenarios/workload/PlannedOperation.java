package dev.ariadne.scenarios.workload;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Strings;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A client operation in a plan.
 *
 * @param client the number of the invoking client, starting at 0
 * @param slot the hot slot, which {@link HotKeys} maps to its current key; for ranges and watches, a key prefix
 * @param value the value to write, or null if the operation writes no value
 */
public record PlannedOperation(
        int client, Kind kind, String slot, @Nullable String value) {
    /** The type of an operation. */
    public enum Kind {
        PUT,
        GET,
        /** A get that may be served under a lease. */
        LEASED,
        DELETE,
        /** A compare-and-set that expects the value that the client last saw. */
        CAS,
        /** A conditional put that expects the revision that the client last saw. */
        REVISE,
        /** Reads the page of keys that follows the client's previous page. */
        RANGE,
        /** Like {@link #RANGE}, but reads a node's local state, which may be stale. */
        STALE,
        /** Waits for changes after the last one that the client has seen. */
        WATCH;

        private boolean writes() {
            return this == PUT || this == CAS || this == REVISE;
        }

        /** Returns whether the operation concerns a single key, and thus belongs to the per-key history. */
        boolean isOnKey() {
            return this != RANGE && this != STALE && this != WATCH;
        }
    }

    public PlannedOperation {
        checkArgument(client >= 0, "client %s is negative", client);
        checkArgument(kind.writes() == (value != null), "%s with value %s", kind, value);
    }

    /** Returns this operation with its value padded to the given length. */
    PlannedOperation paddedTo(int bytes) {
        return value == null ? this : new PlannedOperation(client, kind, slot, Strings.padEnd(value, bytes, '.'));
    }

    /** Formats the operation as a plan line. */
    public String toText() {
        return "client=" + client + " " + kind.name().toLowerCase(Locale.ROOT) + " " + slot
                + (value == null ? "" : " " + value);
    }

    /** @throws IllegalArgumentException if the line is not a valid operation; the message gives the reason */
    public static PlannedOperation parse(String line) {
        String[] words = line.split(" ", -1);
        checkArgument(
                (words.length == 3 || words.length == 4) && words[0].startsWith("client="),
                "an operation must be 'client=N put|get|leased|delete|cas|revise KEY [VALUE]' or 'client=N range|stale|watch PREFIX', not '%s'",
                line);
        try {
            return new PlannedOperation(
                    Integer.parseInt(words[0].substring("client=".length())),
                    Kind.valueOf(words[1].toUpperCase(Locale.ROOT)),
                    words[2],
                    words.length == 4 ? words[3] : null);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("operation '" + line + "': " + e.getMessage(), e);
        }
    }
}
