package dev.ariadne.checker.history;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The meaning of a value of the member that states the outcome. */
enum Meaning {
    OK,
    FAIL,
    UNKNOWN,
    /** The key did not exist. */
    MISSING,
    /** The comparison of a compare-and-set was false. */
    MISMATCH;

    private static final Pattern HTTP_ERROR = Pattern.compile("[45]\\d\\d");

    /** Returns the meaning of a {@code status}, or null if the format does not define that value. */
    static @Nullable Meaning ofStatus(String status, boolean isCas) {
        return switch (status.toLowerCase(Locale.ROOT)) {
            case "ok", "200", "201", "204" -> OK;
            case "fail" -> FAIL;
            case "unknown", "info", "202", "408", "499" -> UNKNOWN; // the server may still process the request
            case "404" -> MISSING;
            case "412" -> MISMATCH;
            case "409" -> isCas ? null : FAIL; // stores return it for a false comparison, and for a locked key
            default -> HTTP_ERROR.matcher(status).matches() ? (status.startsWith("4") ? FAIL : UNKNOWN) : null;
        };
    }

    /** Returns the outcome. A negative response is a result if the function can observe it, and otherwise a failure. */
    Outcome outcome(String function, @Nullable Object input) {
        return switch (this) {
            case OK -> Outcome.OK;
            case FAIL -> Outcome.FAIL;
            case UNKNOWN -> Outcome.UNKNOWN;
            case MISSING -> {
                boolean expectsValue = function.equals("cas")
                        && input instanceof List<?> pair
                        && !pair.isEmpty()
                        && pair.get(0) != null;
                yield isRead(function) || function.equals("delete") || expectsValue ? Outcome.OK : Outcome.FAIL;
            }
            case MISMATCH -> function.equals("cas") ? Outcome.OK : Outcome.FAIL;
        };
    }

    /** Returns the output of a successful operation whose response has the given value. */
    @Nullable
    Object output(String function, @Nullable Object value) {
        if (this == OK) {
            return value;
        }
        return isRead(function) ? Operation.MISSING_KEY : false;
    }

    /** Returns whether a function has an output and no argument. */
    static boolean isRead(String function) {
        return switch (function) {
            case "read", "get", "dequeue", "range" -> true;
            default -> false;
        };
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
