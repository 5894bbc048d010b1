package dev.ariadne.checker.history;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The outcome that one field of a record indicates for its operation. This type holds the spellings that Go, Python
 * and Java programs use, and {@link RecordedResponse} combines the signals of a record. It is public only for the fast
 * reader of transactions.
 */
@Internal
public enum OutcomeSignal {
    /** The member says nothing about the outcome. */
    NONE,
    /** The member is an empty error. It contradicts no other member, because a failure may lack a message. */
    NO_ERROR,
    SUCCESS,
    /** A flag such as {@code ok} is false. That can be a failure, or the result of a conditional operation. */
    NOT_OK,
    /** The member is an error that does not reveal whether the operation took effect. */
    ERROR,
    /** The operation had no effect. */
    FAILURE,
    /** The response was lost, as after a timeout. */
    INDETERMINATE,
    /** The key does not exist. */
    MISSING_KEY,
    /** A flag such as {@code found} is true. */
    FOUND,
    /** A flag such as {@code found} is false. Go also writes that for a function that never sets the flag. */
    NOT_FOUND,
    /** Something was not found, but the member does not say whether it was the key. */
    MISSING_SOMETHING,
    /** The comparison of a compare-and-set was false. */
    MISMATCH,
    /** The member looks like an outcome, but its meaning is unknown. */
    UNCLEAR;

    // These patterns match normalized names of members.
    private static final Pattern ERROR_NAME = Pattern.compile("(client|rpc)?(err|errors?|errno|exc|exception|failure"
            + "|throwable|traceback|stacktrace)(message|msg|code|text|str|string|type|class|kind|name|reason)?");
    private static final Pattern SUCCESS_NAME = Pattern.compile("ok|success|successful|succeeded");
    private static final Pattern EFFECT_NAME = Pattern.compile("committed|applied|acked|acknowledged");
    private static final Pattern END_NAME = Pattern.compile("done|completed?|finished");
    private static final Pattern STATUS_NAME =
            Pattern.compile("(http|response|resp|result)?(status|statuscode)|outcome|(http|response|resp)code");
    private static final Pattern CODE_NAME = Pattern.compile("rc|(exit|return|ret|result|grpc)?code|grpcstatus");
    private static final Pattern ERROR_LIKE_NAME =
            Pattern.compile("^err|err$|error|exception|fail(ed|ure|reason)|^(raised|threw|thrown|problem)$");

    /** The names of flags that can also hold a count, a limit or a time, which may be 1 by chance. */
    private static final Pattern QUANTITY_NAME = Pattern.compile("timeout|pending|info|invoke");

    // These patterns match whole values, in lower case and without punctuation or spaces.
    private static final Pattern TRUE_WORD = Pattern.compile("true|yes|1");
    private static final Pattern FALSE_WORD = Pattern.compile("false|no|0");
    private static final Pattern NO_ERROR_WORD =
            Pattern.compile("(err|error)?(none|nil|ok)|null|undefined|noerror|optionalempty|nonetype(none)?|snil");
    private static final Pattern SUCCESS_WORD =
            Pattern.compile("ok|okay|success|successful|succeeded|done|completed?|committed|applied|acked|nocontent");
    private static final Pattern EFFECT_WORD =
            Pattern.compile("created|updated|stored|written|saved|deleted|swapped|found|hit");
    private static final Pattern FAILURE_WORD = Pattern.compile("fail|failed|abort|aborted|rejected|rolledback");
    private static final Pattern CLIENT_FAILURE_WORD = Pattern.compile("abort|aborted|rejected");
    private static final Pattern ERROR_WORD = Pattern.compile("err|error|errored|exception|failure");
    private static final Pattern INDETERMINATE_WORD = Pattern.compile("info|invoke|unknown|indeterminate|maybe|pending"
            + "|ambiguous|uncertain|timeout|timedout|deadlineexceeded|unavailable|cancell?ed|interrupted|crashed");
    private static final Pattern MISMATCH_WORD =
            Pattern.compile("(cas|value)?mismatch|(cas|compare|precondition)failed");
    private static final Pattern MISSING_KEY_WORD = Pattern.compile(
            "(err|error)?(404)?(notfound|miss|missing|absent)(error|exception)?|redisnil|.*(nokey|nosuchkey|unknownkey|nonode"
                    + "(exception|error|for).*|keyerror.*|key(?!space|store).*(notfound|doesnotexist).*)");

    // These patterns find parts of such values.
    private static final Pattern LOST_RESPONSE = Pattern.compile("timed?out|deadline|unknown(?!key|desc)|maybe|eof"
            + "|indeterminate|ambiguous|unavailable|cancel|interrupt|reset|closed|brokenpipe|lost|disconnect"
            + "|connection(loss|abort)|aborterror|request(was)?aborted");
    private static final Pattern ABSENCE = Pattern.compile("notfound|notexist|nosuch|norows");
    private static final Pattern SERVER = Pattern.compile("leader|host|server|route|session|region|shard|partition");
    private static final Pattern TROUBLE = Pattern.compile(
            "^err|error|exception|fail(?!over)|abort|reject|timed?out|deadline|refused|denied|unavailable|(no|not|notthe|wrong)leader");

    private static final Pattern NAME_DECORATION = Pattern.compile("^(is|has|was)|[?\\s]");
    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");

    /** The prefix with which Python prints a constant of an enum, as in "Status.OK". */
    private static final Pattern ENUM_TYPE = Pattern.compile("^[A-Z]\\w*\\.(?=[A-Z_]+$)");

    /** An address or a random token, which may contain any word by chance. */
    private static final Pattern IDENTIFIER = Pattern.compile("(?=.*[\\d/])\\S*");

    private static final Pattern EXCEPTION_CLASS = Pattern.compile("[\\w.$]+(Error|Exception)\\b.*");

    private static final Pattern HTTP_STATUS = Pattern.compile("([1-5]\\d\\d)(\\.0|[\\s:_-]\\D*)?");

    /** Returns whether a member with this name can contradict the type {@code ok} of an event. */
    public static boolean canContradictSuccess(String field) {
        return RecordedResponse.isOutput(field) || of(field, "timeout") != NONE || of(field, true) != NONE;
    }

    /** Returns the signal of a member. */
    static OutcomeSignal of(@Nullable Object field, @Nullable Object value) {
        String name = NAME_DECORATION.matcher(OperationRecords.normal(field)).replaceAll("");
        if (is(ERROR_NAME, name)) {
            boolean isCount = name.equals("errors") && value instanceof Number && !isEmpty(value);
            return isCount ? UNCLEAR : ofError(value); // a count may include attempts that were repeated
        }
        if (is(SUCCESS_NAME, name) || (is(EFFECT_NAME, name) && value instanceof Boolean)) {
            return isTrue(value) ? SUCCESS : is(FALSE_WORD, word(value)) ? NOT_OK : ofStatus(value);
        }
        if (is(CODE_NAME, name) && isEmpty(value)) {
            return NO_ERROR;
        }
        if (is(STATUS_NAME, name) && is(EFFECT_WORD, word(value))) {
            return SUCCESS;
        }
        if (is(STATUS_NAME, name) || is(CODE_NAME, name)) {
            OutcomeSignal signal = ofStatus(value);
            return signal == UNCLEAR && isTrouble(value) ? ofError(value) : signal;
        }
        if (is(END_NAME, name)) {
            return Boolean.FALSE.equals(value) ? INDETERMINATE : NONE;
        }
        if (name.equals("type")) { // this member may also name a function
            OutcomeSignal signal = RawEvent.name(value) == null ? NONE : ofStatus(value);
            return signal == UNCLEAR ? NONE : signal;
        }
        boolean mayBeQuantity = value instanceof Number && is(QUANTITY_NAME, name);
        return isFailureFlag(name) && !mayBeQuantity && isTrue(value) ? ofStatus(name) : NONE;
    }

    /** Returns whether a normalized name is that of a flag such as {@code committed}, which a read has no reason to set. */
    static boolean isEffectFlag(String name) {
        return is(EFFECT_NAME, NAME_DECORATION.matcher(name).replaceAll(""));
    }

    /** Returns whether a normalized name is one such as {@code code}, which programs also use for other data. */
    static boolean isCode(String name) {
        return is(CODE_NAME, name);
    }

    /** Returns whether a normalized name is that of a flag such as {@code failed} or {@code timeout}. */
    static boolean isFailureFlag(String name) {
        String plain = NAME_DECORATION.matcher(name).replaceAll("");
        return is(FAILURE_WORD, plain) || is(INDETERMINATE_WORD, plain);
    }

    /**
     * Returns whether a member states a failure with a word that may describe only the client. A client aborts a request
     * that the server has already applied, and JavaScript rejects a promise after any error.
     */
    static boolean mayDescribeClient(String name, @Nullable Object value) {
        return is(CLIENT_FAILURE_WORD, word(value))
                || is(CLIENT_FAILURE_WORD, NAME_DECORATION.matcher(name).replaceAll(""));
    }

    /** Returns whether a member without a signal reads like a failure, by its value or by the name of a flag that is set. */
    static boolean resemblesFailure(String name, @Nullable Object value) {
        if (value instanceof Number) { // any other number is a counter or a setting
            boolean isHttpError =
                    name.equals("http") && EnumSet.of(FAILURE, INDETERMINATE).contains(ofStatus(value));
            return isHttpError || (isTrue(value) && (name.equals("timeout") || name.equals("pending")));
        }
        if (has(ERROR_LIKE_NAME, name)) {
            return ofError(value) != NO_ERROR;
        }
        if (value instanceof Boolean flag) {
            return flag ? resemblesFailure(name) : name.contains("succe");
        }
        String text = RawEvent.name(value);
        return text != null && (is(EXCEPTION_CLASS, text) || (!is(IDENTIFIER, text) && resemblesFailure(text)));
    }

    private static boolean resemblesFailure(String text) {
        String word = word(text);
        boolean isLogLevel = word.equals("info");
        return isTrouble(text)
                || has(LOST_RESPONSE, word)
                || is(FAILURE_WORD, word)
                || (is(INDETERMINATE_WORD, word) && !isLogLevel);
    }

    /** Returns whether a value is a word such as "ok" or "committed". */
    static boolean isSuccessWord(@Nullable Object value) {
        return RawEvent.name(value) != null && is(SUCCESS_WORD, word(value));
    }

    /** Returns a flag that is written as a number or a word as a boolean, and any other value unchanged. */
    static @Nullable Object asFlag(@Nullable Object value) {
        boolean isFlag = isTrue(value) || is(FALSE_WORD, word(value));
        return isFlag ? (Object) isTrue(value) : value;
    }

    private static boolean isTrue(@Nullable Object value) {
        boolean isOtherNumber = value instanceof Number number && number.doubleValue() != 1;
        return !(isOtherNumber || value instanceof Map || value instanceof List) && is(TRUE_WORD, word(value));
    }

    /** Returns the signal of a status word, a boolean or an HTTP status. */
    static OutcomeSignal ofStatus(@Nullable Object value) {
        String word = word(value);
        var http = HTTP_STATUS.matcher(String.valueOf(value).strip());
        if (value instanceof Map || value instanceof List) {
            return UNCLEAR;
        } else if (http.matches()) {
            return ofHttpStatus(Integer.parseInt(http.group(1)));
        } else if (is(SUCCESS_WORD, word) || word.equals("true")) {
            return SUCCESS;
        } else if (word.equals("false")) {
            return NOT_OK;
        } else if (is(FAILURE_WORD, word)) {
            return FAILURE;
        } else if (is(ERROR_WORD, word)) {
            return ERROR;
        } else if (is(INDETERMINATE_WORD, word)) {
            return INDETERMINATE;
        } else if (is(MISMATCH_WORD, word)) {
            return MISMATCH;
        }
        return is(MISSING_KEY_WORD, word) ? MISSING_KEY : UNCLEAR;
    }

    private static OutcomeSignal ofHttpStatus(int status) {
        return switch (status) {
            case 200, 201, 204 -> SUCCESS;
            case 202, 408, 499 -> INDETERMINATE; // the server may still process the request
            case 404 -> MISSING_KEY;
            case 409, 412 -> MISMATCH;
            default -> status >= 500 ? INDETERMINATE : status >= 400 ? FAILURE : UNCLEAR;
        };
    }

    private static OutcomeSignal ofError(@Nullable Object value) {
        if (value instanceof Map<?, ?> parts) {
            // Go marshals most errors as {}. Empty parts, as in {"code":0}, can also be the zero value of a struct.
            if (!parts.isEmpty() && parts.values().stream().allMatch(OutcomeSignal::isEmpty)) {
                return UNCLEAR;
            }
        } else if (isEmpty(value) || isNoErrorWord(word(value))) {
            return NO_ERROR;
        } else if (word(value).isEmpty() || word(value).equals("na") || ofStatus(value) == SUCCESS) {
            return is(TRUE_WORD, word(value)) ? ERROR : UNCLEAR;
        }
        String word = word(value);
        if (is(MISSING_KEY_WORD, word) || word.equals("404")) {
            // The message may quote the key, and the key may contain any word.
            return has(SERVER, word) || has(LOST_RESPONSE, word) ? MISSING_SOMETHING : MISSING_KEY;
        }
        if (has(LOST_RESPONSE, word)) {
            return INDETERMINATE;
        }
        if (has(ABSENCE, word) && !has(SERVER, word)) {
            return MISSING_SOMETHING;
        }
        return is(MISMATCH_WORD, word) ? MISMATCH : ERROR;
    }

    private static boolean isNoErrorWord(String word) {
        return is(NO_ERROR_WORD, word) || is(FALSE_WORD, word) || is(SUCCESS_WORD, word);
    }

    /** Returns whether a value is a text that resembles an error message. */
    static boolean isTrouble(@Nullable Object value) {
        return RawEvent.name(value) != null && has(TROUBLE, word(value)) && !isNoErrorWord(word(value));
    }

    /** Returns whether a value is a number, or a text without letters. */
    static boolean isNumeric(@Nullable Object value) {
        return value instanceof Number || word(value).chars().noneMatch(Character::isLetter);
    }

    /** Returns whether a value is null or a zero value, which Go writes for a field that was never set. */
    static boolean isEmpty(@Nullable Object value) {
        return value == null
                || Boolean.FALSE.equals(value)
                || (value instanceof Number number && number.doubleValue() == 0)
                || (value instanceof String text && text.isBlank())
                || (value instanceof List<?> list && list.isEmpty());
    }

    private static String word(@Nullable Object value) {
        String name = RawEvent.name(value);
        String text =
                name == null ? String.valueOf(value) : ENUM_TYPE.matcher(name).replaceFirst("");
        return PUNCTUATION.matcher(text).replaceAll("").toLowerCase(Locale.ROOT);
    }

    private static boolean is(Pattern pattern, String text) {
        return pattern.matcher(text).matches();
    }

    private static boolean has(Pattern pattern, String text) {
        return pattern.matcher(text).find();
    }
}
