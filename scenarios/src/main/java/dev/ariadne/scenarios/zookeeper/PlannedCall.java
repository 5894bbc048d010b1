package dev.ariadne.scenarios.zookeeper;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One call of a plan.
 *
 * @param client the index of the calling client, from 0
 * @param node the target znode
 * @param value the value to write; null for calls that write nothing
 */
record PlannedCall(
        int client, Kind kind, String node, @Nullable String value) {
    /** The plan syntax for a long value: {@code x*9000} stands for 9,000 times {@code x}. */
    private static final Pattern REPEATED = Pattern.compile("(.)\\*(\\d{1,6})");

    /** The operation on the znode. */
    enum Kind {
        CREATE,
        /** Sets the value, regardless of the version. */
        SET,
        /** Sets the value if the znode has the version that the client last saw. */
        CAS,
        DELETE,
        /** A linearizable read. */
        READ,
        /**
         * Reads after a {@code sync}. The result may be stale, because a deposed leader that has not noticed yet also
         * responds.
         */
        LOOK;

        private boolean writes() {
            return this == CREATE || this == SET || this == CAS;
        }
    }

    PlannedCall {
        checkArgument(client >= 0, "client %s is negative", client);
        checkArgument(node.matches("[a-z0-9-]+"), "the znode name '%s' must consist of letters, digits and '-'", node);
        checkArgument(kind.writes() == (value != null), "%s with value %s", kind, value);
    }

    /** Formats the call as a line of a plan. */
    String toText() {
        return "client=" + client + " " + kind.name().toLowerCase(Locale.ROOT) + " " + node
                + (value == null ? "" : " " + value);
    }

    /** @throws IllegalArgumentException with the reason, if the line is not a valid call */
    static PlannedCall parse(String line) {
        String[] words = line.split(" ", -1);
        checkArgument(
                (words.length == 3 || words.length == 4) && words[0].startsWith("client="),
                "an operation must be 'client=N create|set|cas|delete|read|look NODE [VALUE]', not '%s'",
                line);
        try {
            return new PlannedCall(
                    Integer.parseInt(words[0].substring("client=".length())),
                    Kind.valueOf(words[1].toUpperCase(Locale.ROOT)),
                    words[2],
                    words.length == 4 ? value(words[3]) : null);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("operation '" + line + "': " + e.getMessage(), e);
        }
    }

    private static String value(String word) {
        Matcher repeated = REPEATED.matcher(word);
        return repeated.matches() ? repeated.group(1).repeat(Integer.parseInt(repeated.group(2))) : word;
    }
}
