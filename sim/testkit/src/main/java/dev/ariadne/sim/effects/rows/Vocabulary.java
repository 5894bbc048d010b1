package dev.ariadne.sim.effects.rows;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import java.util.regex.Pattern;

/**
 * The usual names of the data that depends on faults. A name matches if one of its words does.
 *
 * <p><b>This list is frozen.</b> It exists so that the correct programs that passed with version 0.6.0 still pass. A word can turn a failure into a
 * {@code Deviation}, but no word decides whether data is right. The remedy for a false alarm is {@code ignoring}, and never a further word.
 */
public enum Vocabulary {
    /** Columns that count or describe attempts. */
    BOOKKEEPING("attempt|retry|retries|tries|error|exception|failure|stacktrace|duration|elapsed|latency|heartbeat"),
    /** Columns for optimistic locking. Only the last word of a name counts. */
    VERSION("version|revision|rev"),
    /** Columns whose large numbers are times. */
    TIME("at|on|ts|time|timestamp|date|created|updated|modified|expire|expiry|until"),
    /** Shared columns or tables that allocate keys. A rollback leaves a gap in them. */
    SEQUENCE("seq|sequence|next"),
    /** Shared columns or tables that record a position. */
    POSITION("id|last|offset|position|token|lock|lease"),
    /** Tables that keep a history. */
    HISTORY(
            "log|audit|aud|history|hist|hi|action|activity|trace|attempt|error|exception|failure|failed|incident|dead|deadletter|dlq|dlt"),
    /** The statuses of work that the service has abandoned and undone. */
    COMPENSATED(
            "cancell?ed|failed|failure|error|aborted|rejected|declined|refunded|reversed|reverted|rolled|compensated|released|expired|void|voided|abandoned"),
    /** Tables of work that must not be abandoned. */
    OUTBOX("outbox|event|message"),
    /** Columns of a row that moves money, so that only another row can undo it. */
    AMOUNT("amount|cent");

    private static final Splitter WORDS = Splitter.onPattern("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");
    private static final Pattern UPDATE_TIME =
            Pattern.compile("(?i)(.*/)?(last_?)?(updated?|modified)_?(at|on|time|date)_?");

    private final Pattern words;

    Vocabulary(String words) {
        this.words = Pattern.compile("(?i)(?:" + words + ")s?");
    }

    public boolean matches(String name) {
        return WORDS.splitToStream(name).anyMatch(words.asMatchPredicate());
    }

    public static boolean isBookkeeping(String column) {
        return BOOKKEEPING.matchesColumn(column) || isUpdateTime(column) || isVersion(column);
    }

    public static boolean isVersion(String column) {
        return Streams.findLast(WORDS.omitEmptyStrings().splitToStream(column))
                .filter(VERSION::matches)
                .isPresent();
    }

    /** Matches the time of a row's last update, but not that of one attribute, such as {@code password_updated_at}. */
    public static boolean isUpdateTime(String column) {
        return UPDATE_TIME.matcher(column).matches();
    }

    /** Ignores the outer names of a member of a JSON value. */
    public boolean matchesColumn(String column) {
        return matches(column.substring(column.lastIndexOf('/') + 1));
    }
}
