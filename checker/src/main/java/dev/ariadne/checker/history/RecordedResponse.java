package dev.ariadne.checker.history;

import static dev.ariadne.checker.history.OutcomeSignal.ERROR;
import static dev.ariadne.checker.history.OutcomeSignal.FAILURE;
import static dev.ariadne.checker.history.OutcomeSignal.FOUND;
import static dev.ariadne.checker.history.OutcomeSignal.INDETERMINATE;
import static dev.ariadne.checker.history.OutcomeSignal.MISMATCH;
import static dev.ariadne.checker.history.OutcomeSignal.MISSING_KEY;
import static dev.ariadne.checker.history.OutcomeSignal.MISSING_SOMETHING;
import static dev.ariadne.checker.history.OutcomeSignal.NONE;
import static dev.ariadne.checker.history.OutcomeSignal.NOT_FOUND;
import static dev.ariadne.checker.history.OutcomeSignal.NOT_OK;
import static dev.ariadne.checker.history.OutcomeSignal.NO_ERROR;
import static dev.ariadne.checker.history.OutcomeSignal.SUCCESS;
import static dev.ariadne.checker.history.OutcomeSignal.UNCLEAR;

import com.google.common.collect.SetMultimap;
import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.EdnWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Derives the outcome and the output of one operation from the members of its record.
 *
 * <p>If the members are unclear or contradict each other, only the {@linkplain Member#isStandard standard members}
 * count, and the record gets a warning. An operation that then counts as successful constrains the history at least as
 * much as an indeterminate one would. An operation that counts as indeterminate can hide a violation, so it may need a
 * second reading as a success or a failure (see {@link Readings}). A record is rejected only if it evidently has its result in a
 * member that the reader does not understand, which {@link UnknownMembers} decides.
 */
final class RecordedResponse {
    /**
     * The facts about a whole file that distinguish data from outcomes.
     *
     * @param written the values that operations write; an output that equals one of them is data
     * @param statuses the statuses that the writes have in a member such as {@code result}; empty if they have data
     * @param readsReturnNoMaps whether the file has writes, and none of them writes a map
     * @param notOutputs the names such as {@code out} that do not hold the values of reads, because {@code value} does
     * @param isHarmless whether a member of the given function only looks like an outcome
     * @param signals the signals that occur in the records of each function
     */
    record FileFacts(
            Set<Object> written,
            Set<Object> statuses,
            boolean readsReturnNoMaps,
            Set<String> notOutputs,
            BiPredicate<String, Member> isHarmless,
            Map<String, Set<OutcomeSignal>> signals) {
        FileFacts withHarmless(SetMultimap<String, Member> members) {
            return new FileFacts(written, statuses, readsReturnNoMaps, notOutputs, members::containsEntry, signals);
        }
    }

    /**
     * A member of a record. A nested member is part of an output, such as {@code {"Value": "1", "Err": ""}}.
     *
     * @param field the name in the file
     * @param name the normalized name
     */
    record Member(String field, String name, @Nullable Object value, boolean nested) {
        Member(String field, @Nullable Object value, boolean nested) {
            this(field, OperationRecords.normal(field), value, nested);
        }

        /** Returns whether this is an output with a name that programs use for nothing else. */
        boolean isPlainOutput() {
            return OUTPUT.contains(name) && !OperationRecords.AMBIGUOUS_OUTPUT.contains(name);
        }

        /** Returns whether this member always states the outcome, even if its value is unknown. */
        boolean isStandard() {
            boolean isWord = value instanceof Boolean || RawEvent.name(value) != null;
            return !nested && (ERRORS.contains(name) ? value != null : STATUSES.contains(name) && isWord);
        }
    }

    /** An ambiguous member, and a message that describes the ambiguity and a remedy. */
    private record Doubt(Member member, String message) {}

    private static final List<String> ERRORS = List.of("error", "err", "exception");

    /** The standard names of a status, in order of priority. */
    private static final List<String> STATUSES = List.of("status", "outcome", "type", "ok", "success");

    /** The functions whose output is not data that a client has stored. */
    static final List<String> UPDATES =
            List.of("put", "write", "append", "add", "enqueue", "delete", "remove", "cas", "txn", "acquire", "release");

    /** The names of outputs, in order of priority. */
    private static final List<String> OUTPUT =
            List.of("swapped", "output", "result", "response", "answer", "returned", "reply", "resp", "res", "out");

    /** The names of outputs that some programs use for a status. */
    static final List<String> RESULT = List.of("result", "resp", "res");

    /** The further names of the value inside an output. */
    static final List<String> VALUE = List.of("value", "val", "v");

    private static final List<String> PRESENCE = List.of("found", "exists", "present");
    private static final List<String> METADATA = List.of("key", "revision", "version", "index", "term", "leader");

    private final EventSource source;
    private final RawEvent record;
    private final String function;
    private final FileFacts file;

    /** The first member with each signal. */
    private final Map<OutcomeSignal, Member> signals = new EnumMap<>(OutcomeSignal.class);

    private final List<Member> outputs = new ArrayList<>();

    /** The members without a known meaning. They include the output of an update, which the models mostly ignore. */
    private final List<Member> unknown = new ArrayList<>();

    /** The signal of each member that has one. */
    private final Map<Member, OutcomeSignal> stated = new LinkedHashMap<>();

    /** An unknown member that evidently is the value of a read, or the result of a compare-and-set. */
    private @Nullable Member unknownResult;

    /** A member that resembles an outcome but does not count. */
    private @Nullable Member ignored;

    /** The reason why {@link #outcome} has used only the standard members. */
    private @Nullable Doubt doubt;

    private boolean mayHaveFailed;
    private boolean hasEnvelope;
    private boolean hasOutputMember;

    RecordedResponse(EventSource source, RawEvent record, String function, FileFacts file) {
        this.source = source;
        this.record = record;
        this.function = function;
        this.file = file;
        signal(OutcomeSignal.of("type", record.type), new Member("type", record.type, false));
        record.extras.forEach((field, value) -> add(new Member(field, value, false)));
        outputs.sort(Comparator.comparing((Member output) -> !output.name().equals("swapped"))
                .thenComparingInt(output -> OUTPUT.indexOf(output.name())));
        for (Member output : List.copyOf(outputs)) {
            OutcomeSignal signal = statusIn(output);
            signal(signal, output);
            if (isDetail(output) || (signal != NONE && (isRead() || isCas()))) {
                outputs.remove(output);
            }
            if (signal == NONE && isUnknownOutput(output.value)) {
                unknown.add(output);
            }
        }
    }

    /** Returns whether a member with the name of an output only describes the response, as a size does. */
    private boolean isDetail(Member output) {
        boolean mayBeResult = output.value instanceof Boolean || output.value instanceof List;
        return file.notOutputs.contains(output.name) && (isRead() || (UPDATES.contains(function) && !mayBeResult));
    }

    private boolean isUnknownOutput(@Nullable Object output) {
        if (isCas()) { // some programs return the new value, but 0 and 1 may also be flags
            boolean isNewValue = OperationRecords.input(record) instanceof List<?> pair
                    && pair.indexOf(output) == 1
                    && !OutcomeSignal.isEmpty(output);
            return !isNewValue && !(output instanceof Boolean || output instanceof List);
        }
        return UPDATES.contains(function) && RawEvent.name(output) != null && !file.written.contains(output);
    }

    /**
     * Returns the first unclear member that no explicit success overrules. An HTTP status overrules only an empty
     * member, because some servers send their errors with the status 200.
     */
    private @Nullable Member firstUnclear() {
        Member success = signals.get(SUCCESS);
        for (Member member : membersWith(UNCLEAR)) {
            if (success == null) {
                return member;
            }
            boolean mayBeErrorBody = OutcomeSignal.isNumeric(success.value) || member.value instanceof Map;
            if (mayBeErrorBody && !OutcomeSignal.isEmpty(member.value) && !(member.value instanceof Boolean)) {
                return member;
            }
        }
        return null;
    }

    private List<Member> membersWith(OutcomeSignal signal) {
        return stated.keySet().stream()
                .filter(member -> stated.get(member) == signal)
                .toList();
    }

    /** Returns whether the content of an output is an object that can hold a value. */
    static boolean holdsValue(@Nullable Object content, Set<Object> written) {
        return (content instanceof Map<?, ?> parts
                && (parts.values().stream().anyMatch(written::contains)
                        || names(parts).stream().anyMatch(name -> OUTPUT.contains(name) || VALUE.contains(name))));
    }

    static boolean isOutput(String field) {
        return OUTPUT.contains(OperationRecords.normal(field));
    }

    private void add(Member member) {
        String name = member.name();
        Object value = member.value;
        if (file.isHarmless.test(function, member)) {
            ignore(member);
        } else if (OUTPUT.contains(name) && value instanceof Map<?, ?> parts && isEnvelope(parts)) {
            hasEnvelope |= !file.notOutputs.contains(name);
            addParts(parts);
        } else if (OUTPUT.contains(name) || (member.nested && VALUE.contains(name))) {
            hasOutputMember = true;
            if (value != null && !name.equals("swapped")) {
                outputs.add(member);
            } else if (value != null && isCas()) {
                outputs.add(new Member(member.field, OutcomeSignal.asFlag(value), member.nested));
            }
        } else if (PRESENCE.contains(name) && value instanceof Boolean found) {
            signal(found ? FOUND : NOT_FOUND, member);
        } else {
            addOther(member);
        }
    }

    private void addOther(Member member) {
        String name = member.name();
        Object value = member.value;
        OutcomeSignal signal = OutcomeSignal.of(member.field, value);
        if (isCas() && signal == UNCLEAR && member.isStandard() && UnknownMembers.isConflict(value)) {
            signal(FAILURE, member); // neither a false comparison nor a conflict of transactions has an effect
        } else if (signal != NONE || (Boolean.FALSE.equals(value) && OutcomeSignal.isFailureFlag(name))) {
            signal(signal, member);
        } else if (value instanceof Map<?, ?> parts && !OperationRecords.describesCall(name) && hasError(parts)) {
            signal(UNCLEAR, member);
        } else if (member.nested ? !METADATA.contains(name) : !OperationRecords.describesCall(name)) {
            unknown.add(member);
        }
    }

    private void addParts(Map<?, ?> parts) {
        // The output of porcupine's etcd model has "ok" in every record, but sets it only for a compare-and-set.
        boolean okIsUnused = !isCas() && names(parts).containsAll(List.of("ok", "exists", "unknown"));
        parts.forEach((field, value) -> {
            if (!okIsUnused || !OperationRecords.normal(field).equals("ok")) {
                add(new Member(String.valueOf(RawEvent.name(field)), value, true));
            }
        });
    }

    /** Returns whether a map wraps a value and its outcome. Any other map is itself the value. */
    private boolean isEnvelope(Map<?, ?> parts) {
        if (file.written.contains(parts) || (function.equals("range") && file.written.containsAll(parts.values()))) {
            return false;
        }
        List<String> names = names(parts);
        return UPDATES.contains(function)
                || (isRead() && file.readsReturnNoMaps)
                || METADATA.containsAll(names)
                || names.stream()
                        .anyMatch(name -> OUTPUT.contains(name) || VALUE.contains(name) || PRESENCE.contains(name))
                || names.stream().anyMatch(OutcomeSignal::canContradictSuccess);
    }

    private static List<String> names(Map<?, ?> parts) {
        return parts.keySet().stream().map(OperationRecords::normal).toList();
    }

    /** Returns whether an unknown object, such as the body of a response, reports an error at any depth. */
    private static boolean hasError(Map<?, ?> parts) {
        return parts.entrySet().stream().anyMatch(part -> switch (OutcomeSignal.of(part.getKey(), part.getValue())) {
            case ERROR, INDETERMINATE, FAILURE, NOT_OK -> true;
            default -> part.getValue() instanceof Map<?, ?> inner && hasError(inner);
        });
    }

    /** Returns the signal of an output that is a status, such as {@code "result": "timeout"}, and NONE for data. */
    private OutcomeSignal statusIn(Member output) {
        Object value = output.value;
        if (isCas() && value instanceof Boolean) {
            return NONE; // the result of the comparison, even if the writes have a status in this member
        }
        boolean isResult = RESULT.contains(output.name());
        // A number can be a count or a concatenation, so it is an HTTP status only if the writes have such statuses.
        boolean isCandidate = OutcomeSignal.isNumeric(value)
                ? isResult && file.statuses.stream().anyMatch(OutcomeSignal::isNumeric)
                : RawEvent.name(value) != null || (isResult && !file.statuses.isEmpty());
        OutcomeSignal signal = isCandidate ? OutcomeSignal.ofStatus(value) : UNCLEAR;
        if (isRead() && !VALUE.contains(output.name())) {
            return isStatusOfRead(value, signal, isResult) ? signal : NONE;
        }
        if (!UPDATES.contains(function) || file.written.contains(value) || VALUE.contains(output.name())) {
            return NONE;
        }
        boolean isFalseWrite = Boolean.FALSE.equals(value) && isWrite();
        return signal != UNCLEAR || isFalseWrite || OutcomeSignal.isTrouble(value) ? signal : NONE;
    }

    private boolean isStatusOfRead(@Nullable Object output, OutcomeSignal signal, boolean isResult) {
        Object other = record.others.get("value");
        boolean hasOtherValue = outputs.size() > 1 || (other != null && !other.equals(output));
        if (file.written.contains(output)) { // an empty value is then the unused argument of the read
            boolean isUnused = outputs.size() == 1 && OutcomeSignal.isEmpty(other);
            return isResult && signal != UNCLEAR && hasOtherValue && !isUnused;
        }
        boolean writesHaveStatus = isResult && !file.statuses.isEmpty();
        if (signal == UNCLEAR) {
            return writesHaveStatus && OutcomeSignal.isTrouble(output);
        }
        return hasOtherValue || writesHaveStatus || (isResult && signal != SUCCESS);
    }

    /** Records a signal. A missing key or a mismatch is a result only for the functions that can observe it. */
    void signal(OutcomeSignal signal, Member member) {
        boolean isIrrelevant = (signal == MISSING_KEY && !observesKey())
                || (signal == MISSING_SOMETHING && !isRead())
                || (signal == MISMATCH && !isCas());
        signals.putIfAbsent(isIrrelevant ? ERROR : signal, member);
        if (signal != NONE) {
            stated.put(member, isIrrelevant ? ERROR : signal);
        }
    }

    String function() {
        return function;
    }

    List<Member> unknownMembers() {
        return unknown;
    }

    Map<Member, OutcomeSignal> statedMembers() {
        return stated;
    }

    /** Returns the member that states the success with a word, such as {@code "result": "ok"}. */
    Optional<Member> successWord() {
        return Optional.ofNullable(signals.get(SUCCESS)).filter(member -> OutcomeSignal.isSuccessWord(member.value));
    }

    boolean statesOutcome() {
        return first(SUCCESS, NO_ERROR, NOT_OK, ERROR, FAILURE, INDETERMINATE) != null;
    }

    /** Returns whether this is a compare-and-set that is known not to have swapped. */
    boolean statesMismatch() {
        return isCas() && (first(MISMATCH, NOT_OK, FAILURE) != null || Boolean.FALSE.equals(firstOutput()));
    }

    boolean lacksComparisonResult() {
        Object output = firstOutput();
        Member success = signals.get(SUCCESS);
        boolean hasFlag = success != null && success.nested && success.value instanceof Boolean;
        return isCas() && !hasFlag && !statesMismatch() && !(output instanceof Boolean || output instanceof List);
    }

    List<Member> outputs() {
        return outputs;
    }

    boolean isOutput(Member member) {
        return outputs.contains(member);
    }

    boolean returnsWrittenValue() {
        Object value = outputs.isEmpty() && !hasEnvelope ? OperationRecords.input(record) : firstOutput();
        return isRead() && !OutcomeSignal.isEmpty(value) && file.written.contains(value);
    }

    /** Returns whether this is a read without a member for its value, and the given member holds a written value. */
    boolean couldHoldValue(Member member) {
        return isRead()
                && !hasOutputMember
                && file.written.contains(member.value)
                && (member.nested
                        ? !OutcomeSignal.isEmpty(member.value)
                        : !record.hasValue() && OperationRecords.input(record) == null);
    }

    void markAsResult(Member member) {
        unknownResult = member;
    }

    /** Notes a member for a warning. */
    void ignore(Member member) {
        ignored = ignored == null ? member : ignored;
    }

    /** Describes the ambiguity that {@link #outcome} has found, with its line and a remedy, or returns null. */
    @Nullable
    String doubt() {
        return doubt == null ? null : error(doubt.message).getMessage();
    }

    /** Returns the warning for an operation with the given outcome, or null if its record is clear. */
    @Nullable
    String warning(Outcome outcome) {
        String counts = "this " + function + " counts as "
                + switch (outcome) {
                    case OK -> "successful";
                    case FAIL -> "failed";
                    case UNKNOWN -> "indeterminate";
                };
        if (doubt != null) {
            return doubt() + "; " + counts;
        }
        if (ignored == null || outcome != Outcome.OK || (has(SUCCESS) && !isCas())) {
            return null;
        }
        return error("the member " + text(ignored) + " is ignored, and " + counts)
                        .getMessage() + "; if that member states the outcome, add "
                + source.field(isCas() ? "swapped" : "status");
    }

    /** Returns the outcome of an operation that has returned. */
    Outcome outcome() {
        Member trouble = first(INDETERMINATE, FAILURE, ERROR);
        Member success = signals.get(SUCCESS);
        Member denial = trouble != null || isCas() ? trouble : signals.get(NOT_OK);
        if (success != null && denial != null && !has(MISSING_KEY) && !has(MISMATCH)) {
            return resolve(new Doubt(
                    success, text(success) + " contradicts " + text(denial) + "; remove the member that is wrong"));
        }
        if (!has(INDETERMINATE) && (has(MISSING_KEY) || has(MISMATCH))) {
            Member other = errorBesideAmbiguousStatus();
            return other == null ? Outcome.OK : resolve(other, "the result that the status states, or another error");
        }
        Member absence = signals.get(MISSING_SOMETHING);
        if (absence != null && !has(INDETERMINATE)) {
            return resolve(absence, "a missing key or an error");
        }
        if (trouble != null) {
            Member error = first(INDETERMINATE, ERROR);
            if (error == null || (hadNoEffect() && !has(INDETERMINATE))) {
                return outcomeOfFailure();
            }
            return standardOutcome() == Outcome.FAIL ? resolve(error, "that the response was lost") : Outcome.UNKNOWN;
        }
        Member notOk = signals.get(NOT_OK);
        if (notOk != null && success == null) {
            return outcomeOfFalseFlag(notOk);
        }
        Member unclear = firstUnclear();
        Outcome outcome = unclear == null ? Outcome.OK : resolve(unclear, "a success, a failure or an unknown outcome");
        if (outcome == Outcome.OK && unknownResult != null && isCas()) {
            throw error(text(unknownResult) + " in this cas may be the result of the comparison; add "
                    + source.field("swapped") + " with the value true or false");
        }
        return outcome;
    }

    /** A read has no effect, so it does not matter whether the client or the server has ended it. */
    private Outcome outcomeOfFailure() {
        List<Member> failures = membersWith(FAILURE);
        if ((isRead() && !function.equals("dequeue"))
                || !failures.stream().allMatch(member -> OutcomeSignal.mayDescribeClient(member.name, member.value))) {
            return Outcome.FAIL;
        }
        mayHaveFailed = true;
        resolve(failures.get(0), "that it had no effect, or that only the client has given up");
        return Outcome.UNKNOWN;
    }

    /**
     * Returns an error message that may name another cause than a missing key or a false comparison, or null. A proxy
     * without a route also returns 404, and a store also returns 409 for a locked key.
     */
    private @Nullable Member errorBesideAmbiguousStatus() {
        String status =
                text(Objects.requireNonNull(first(MISSING_KEY, MISMATCH))).replaceAll("\\D", "");
        return membersWith(ERROR).stream()
                .filter(error -> status.equals("404") || status.equals("409"))
                .filter(error -> error.isStandard() && RawEvent.name(error.value) != null)
                .filter(error -> !text(error).contains(status) && !UnknownMembers.isConflict(error.value))
                .findFirst()
                .orElse(null);
    }

    private Outcome resolve(Member ambiguous, String meanings) {
        return resolve(new Doubt(
                ambiguous,
                text(ambiguous) + " in this " + function + " can mean " + meanings
                        + "; replace it with a " + source.field("status")
                        + " of \"ok\", \"fail\" (no effect) or \"unknown\","
                        + " or rename it if it is not an outcome"));
    }

    private Outcome resolve(Doubt ambiguity) {
        doubt = ambiguity;
        return standardOutcome();
    }

    /** Returns the outcome that the standard members state. An error has priority, and then the first status. */
    private Outcome standardOutcome() {
        Member status = stated.keySet().stream()
                .filter(member -> member.isStandard() && stated.get(member) != NO_ERROR)
                .min(Comparator.comparingInt(member -> STATUSES.indexOf(member.name)))
                .orElse(null);
        if (status == null || stated.get(status) == SUCCESS) {
            return Outcome.OK;
        }
        String word = String.valueOf(RawEvent.name(status.value)).toLowerCase(Locale.ROOT);
        return stated.get(status) == FAILURE && word.startsWith("fail") ? Outcome.FAIL : Outcome.UNKNOWN;
    }

    /** Returns the names of the members that state the success, if {@link #outcome} has found no ambiguity. */
    List<String> namesOfSuccess() {
        return stated.keySet().stream()
                .filter(member -> doubt == null && (stated.get(member) == SUCCESS || stated.get(member) == NO_ERROR))
                .map(Member::name)
                .toList();
    }

    /**
     * Returns whether an operation that counts as indeterminate has plausibly succeeded. A program that writes a known
     * value for a success uses other values of that member for failures. A record that may state either an error or a
     * negative result remains indeterminate, because a correct system produces it after any error.
     *
     * @param namesOfSuccess the members with which other operations of this function state their success
     */
    boolean mayHaveSucceeded(Set<String> namesOfSuccess) {
        if (doubt == null || mayHaveFailed) {
            return false;
        }
        boolean mayBeNegative = has(MISSING_SOMETHING) || (hasFalseFlag() && (isCas() || observesKey()));
        return returnsWrittenValue() || !(mayBeNegative || namesOfSuccess.contains(doubt.member.name));
    }

    /** Returns whether an operation that counts as indeterminate has plausibly had no effect. */
    boolean mayHaveFailed() {
        return mayHaveFailed;
    }

    /** Returns whether a flag such as {@code ok} is false, and no other member states a success. */
    boolean hasFalseFlag() {
        return has(NOT_OK) && !has(SUCCESS);
    }

    /** Returns the standard member for errors if it is null or a blank text. */
    Optional<Member> emptyError() {
        return membersWith(NO_ERROR).stream()
                .filter(member -> !member.nested && ERRORS.contains(member.name))
                .filter(member -> member.value == null || (member.value instanceof String text && text.isBlank()))
                .findFirst();
    }

    /** Returns whether the record has no error, not even an empty text, and states no failure in another member. */
    boolean lacksError() {
        return first(INDETERMINATE, FAILURE, ERROR, NOT_OK) == null
                && ERRORS.stream().allMatch(name -> record.others.get(name) == null);
    }

    /** Programs write "failed" next to any exception that they catch, so that word then proves nothing. */
    private boolean hadNoEffect() {
        Member failure = signals.get(FAILURE);
        return failure != null
                && !(has(ERROR) && text(failure).toLowerCase(Locale.ROOT).contains("failed"));
    }

    private Outcome outcomeOfFalseFlag(Member flag) {
        boolean mayBeResult = flag.nested || has(NO_ERROR);
        if (isCas()) {
            boolean isResult = mayBeResult && !has(UNCLEAR) && !Boolean.TRUE.equals(firstOutput());
            if (isResult) {
                return Outcome.OK;
            }
            resolve(flag, "a false comparison, which needs \"output\": false, or an error");
            return Boolean.TRUE.equals(firstOutput()) ? standardOutcome() : Outcome.UNKNOWN;
        }
        if (observesKey() && mayBeResult) {
            return resolve(flag, "a missing key or an error");
        }
        if (!occurs(function, SUCCESS) && (mayBeResult || returnsWrittenValue())) {
            return resolve(flag, "a failure or an unused field, because it is never true for this function");
        }
        return Outcome.UNKNOWN;
    }

    /** Returns whether the record shows that the operation has ended, regardless of its return time. */
    boolean hasEnded() {
        return has(SUCCESS) || has(FAILURE) || returnsWrittenValue();
    }

    Set<OutcomeSignal> signals() {
        return signals.keySet();
    }

    /** Returns the outcome of an operation that has no return time. */
    Outcome outcomeWithoutReturn() {
        Member success = signals.get(SUCCESS);
        if (success != null) {
            doubt = new Doubt(
                    success,
                    "the operation has " + text(success) + " but no return time; add " + source.field("return"));
        }
        return Outcome.UNKNOWN;
    }

    /** Returns the output of a successful operation. A read without an output has its result in {@code value}. */
    @Nullable
    Object output(@Nullable Object value) {
        Object output = outputs.isEmpty() && !hasEnvelope && isRead() ? value : firstOutput();
        if (isCas()) {
            if (has(MISMATCH) || (has(NOT_OK) && !(doubt != null && Boolean.TRUE.equals(output)))) {
                return output instanceof List ? output : false;
            }
            // A success next to an unknown output may describe only the request.
            Member success = signals.get(SUCCESS);
            boolean isExplicit = output instanceof Boolean || output instanceof List;
            return success != null && !isExplicit && (output == null || success.nested) ? true : output;
        }
        Member absence = has(NOT_FOUND) && setsPresence() ? signals.get(NOT_FOUND) : signals.get(MISSING_KEY);
        if (observesKey() && absence != null) {
            boolean isNeverFound = !has(MISSING_KEY) && !occurs(function, FOUND);
            if (!returnsWrittenValue() && !(isRead() && isNeverFound && !OutcomeSignal.isEmpty(output))) {
                return isRead() ? null : Boolean.FALSE;
            }
            ignore(absence);
        }
        if (output == null && isRead() && unknownResult != null) {
            throw error("the read has " + text(unknownResult) + " but no " + source.field("value")
                    + "; give that name to the value that was read, and use null for a missing key");
        }
        return function.equals("delete") && has(FOUND) ? true : output;
    }

    /** Returns false for a flag such as {@code found} that only reads set, although all functions share it. */
    private boolean setsPresence() {
        boolean isShared = occurs("put", NOT_FOUND) || occurs("write", NOT_FOUND);
        return isRead() || !isShared || occurs(function, FOUND);
    }

    private boolean occurs(String someFunction, OutcomeSignal signal) {
        return file.signals.getOrDefault(someFunction, Set.of()).contains(signal);
    }

    /** Rejects the event of a read that has its result in an output, because it would count as a read of nil. */
    void requireValue() {
        if (isRead() && !record.hasValue() && hasPlainOutput()) {
            throw error("the event has " + text(outputs.get(0)) + " but no " + source.field("value")
                    + "; give that name to the value that was read");
        }
    }

    private boolean hasPlainOutput() {
        return !outputs.isEmpty() && (outputs.get(0).nested || outputs.get(0).isPlainOutput());
    }

    /** Describes a member that contradicts the type {@code ok} of an event, or returns null if there is none. */
    @Nullable
    String denialOfSuccess(@Nullable Object value) {
        Object flag = isCas() && value instanceof List<?> parts && !parts.isEmpty() ? parts.get(0) : value;
        boolean isNegative = isRead() ? value == null : Boolean.FALSE.equals(flag) || function.equals("delete");
        if (isCas() && !isNegative && Boolean.FALSE.equals(firstOutput())) {
            return text(outputs.get(0));
        }
        Member denial = isNegative && (isCas() || has(MISSING_KEY) || has(MISSING_SOMETHING))
                ? first(INDETERMINATE)
                : first(INDETERMINATE, FAILURE, ERROR, NOT_OK, MISMATCH, MISSING_KEY, MISSING_SOMETHING);
        return denial == null ? null : text(denial);
    }

    /** Returns an unknown member that may say that the comparison of a compare-and-set was false, or null. */
    @Nullable
    Member doubtAboutSwap() {
        return unknown.stream()
                .filter(member -> lacksComparisonResult() && !UnknownMembers.isCircumstance(member.name))
                .filter(member -> member.nested || isOutput(member) || member.value instanceof Boolean)
                .filter(member -> Boolean.FALSE.equals(OutcomeSignal.asFlag(member.value)))
                .max(Comparator.comparing(UnknownMembers::statesMismatch))
                .orElse(null);
    }

    /** Returns whether an update states that it had no effect, so that the type {@code ok} could hide a violation. */
    boolean deniesEffect() {
        boolean hasFalseOutput = isCas() && hasPlainOutput() && Boolean.FALSE.equals(firstOutput());
        return hasFalseOutput
                || stated.keySet().stream()
                        .filter(member -> !isRead() && !OutcomeSignal.isCode(member.name))
                        .filter(member -> !OperationRecords.AMBIGUOUS_OUTPUT.contains(member.name))
                        .anyMatch(member -> switch (stated.getOrDefault(member, NONE)) {
                            case FAILURE, MISMATCH -> true;
                            case NOT_OK -> isCas() && !OutcomeSignal.isEffectFlag(member.name);
                            default -> false;
                        });
    }

    private @Nullable Object firstOutput() {
        return outputs.isEmpty() ? null : outputs.get(0).value;
    }

    private boolean isRead() {
        return OperationRecords.READS.contains(function);
    }

    boolean isWrite() {
        return function.equals("put") || function.equals("write");
    }

    boolean isCas() {
        return function.equals("cas");
    }

    private boolean observesKey() {
        return isRead() || function.equals("delete");
    }

    private boolean has(OutcomeSignal signal) {
        return signals.containsKey(signal);
    }

    private @Nullable Member first(OutcomeSignal... wanted) {
        for (OutcomeSignal signal : wanted) {
            if (has(signal)) {
                return signals.get(signal);
            }
        }
        return null;
    }

    String text(Member member) {
        String value = member.value == null ? "null" : EdnWriter.excerpt(member.value);
        return source.field(member.field) + " = " + value;
    }

    private EdnException error(String cause) {
        return source.error(record.position, cause);
    }
}
