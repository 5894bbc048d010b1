package dev.ariadne.checker.history;

import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a file that {@link JepsenReader} cannot find in the file. Each method corresponds to an option of
 * {@code ariadne check}, and returns a changed copy.
 */
public final class ReadOptions {
    /** The options for Jepsen's events, and for records that have a {@code status} or an {@code error}. */
    public static final ReadOptions DEFAULT = new ReadOptions();

    boolean isKeyed;
    boolean isByTime;
    boolean isStrict;
    boolean keepsSessions;
    Set<String> omitted = Set.of();

    @Nullable
    OutcomeOption outcome;

    private ReadOptions() {}

    private ReadOptions copy() {
        ReadOptions copy = new ReadOptions();
        copy.isKeyed = isKeyed;
        copy.isByTime = isByTime;
        copy.isStrict = isStrict;
        copy.keepsSessions = keepsSessions;
        copy.omitted = omitted;
        copy.outcome = outcome;
        return copy;
    }

    /** Sets whether values are pairs {@code [key value]} in operations without a separate key. */
    public ReadOptions independent(boolean valuesArePairs) {
        ReadOptions copy = copy();
        copy.isKeyed = valuesArePairs;
        return copy;
    }

    /** Sets whether events are sorted by time. Records are always sorted. */
    public ReadOptions byTime(boolean sorts) {
        ReadOptions copy = copy();
        copy.isByTime = sorts;
        return copy;
    }

    /** Sets whether a member that the reader does not use is an error. */
    public ReadOptions strict(boolean rejectsUnusedMembers) {
        ReadOptions copy = copy();
        copy.isStrict = rejectsUnusedMembers;
        return copy;
    }

    /**
     * Names the member that states the outcome, and the meanings of its values, as in {@code "state ok=done
     * fail=rejected unknown=*"}. The text {@code "none"} states that every operation with a return time has succeeded.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public ReadOptions outcome(String memberAndValues) {
        ReadOptions copy = copy();
        copy.outcome = OutcomeOption.parse(memberAndValues);
        return copy;
    }

    /** Omits all operations with these functions from the history. */
    public ReadOptions omit(Collection<String> functions) {
        ReadOptions copy = copy();
        copy.omitted = Set.copyOf(functions);
        return copy;
    }

    /**
     * Keeps the order of each client's records despite equal timestamps. Use it for a level that ignores real time,
     * because equal timestamps may then also order different clients.
     */
    public ReadOptions keepingSessions() {
        ReadOptions copy = copy();
        copy.keepsSessions = true;
        return copy;
    }
}
