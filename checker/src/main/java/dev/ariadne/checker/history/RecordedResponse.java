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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Derives the outcome and the output of one operation from the members of its record.
 *
 * <p>Both kinds of mistake change verdicts. A success that is read as indeterminate hides violations, and a timeout
 * that is read as a success or a failure invents them. This class therefore rejects a record whose members are unclear
 * or contradict each other. {@link UnknownMembers} decides whether a member with an unknown name is unclear.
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
    }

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

    private final List<Member> unclear = new ArrayList<>();

    /** The members such as {@code committed} that are true or false. */
    private final List<Member> effectFlags = new ArrayList<>();

    /** An unknown member that may be the value of a read, or the result of a compare-and-set. */
    private @Nullable Member possibleResult;

    /** An unknown flag that is probably harmless, so that it only causes a warning. */
    private @Nullable Member ignoredFlag;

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
        for (Member member : unclear) {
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

    /** Returns whether the content of an output is a written value, or is an object that can hold a value. */
    static boolean holdsValue(@Nullable Object content, Set<Object> written) {
        return written.contains(content)
                || (content instanceof Map<?, ?> parts
                        && (parts.values().stream().anyMatch(written::contains)
                                || names(parts).stream()
                                        .anyMatch(name -> OUTPUT.contains(name) || VALUE.contains(name))));
    }

    static boolean isOutput(String field) {
        return OUTPUT.contains(OperationRecords.normal(field));
    }

    private void add(Member member) {
        String name = member.name();
        Object value = member.value;
        if (OUTPUT.contains(name) && value instanceof Map<?, ?> parts && isEnvelope(parts)) {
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
        if (file.isHarmless.test(function, member)) {
            return;
        }
        String name = member.name();
        Object value = member.value;
        OutcomeSignal signal = OutcomeSignal.of(member.field, value);
        if ((signal == SUCCESS || signal == NOT_OK) && OutcomeSignal.isEffectFlag(name)) {
            effectFlags.add(member);
        }
        if (signal != NONE || (Boolean.FALSE.equals(value) && OutcomeSignal.isFailureFlag(name))) {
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
        boolean isFalseWrite = Boolean.FALSE.equals(value) && (function.equals("put") || function.equals("write"));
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
        if (signal == UNCLEAR) {
            unclear.add(member);
        }
    }

    String function() {
        return function;
    }

    List<Member> unknownMembers() {
        return unknown;
    }

    List<Member> unclearMembers() {
        return unclear;
    }

    List<Member> effectFlags() {
        return effectFlags;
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

    boolean isOutput(Member member) {
        return outputs.contains(member);
    }

    boolean returnsWrittenValue() {
        Object value = outputs.isEmpty() && !hasEnvelope ? OperationRecords.input(record) : firstOutput();
        return isRead() && !OutcomeSignal.isEmpty(value) && file.written.contains(value);
    }

    /** Returns whether this is a read without a member for its value, and the given member could hold that value. */
    boolean couldHoldValue(Member member) {
        if (!isRead() || hasOutputMember) {
            return false;
        }
        return member.nested
                ? !OutcomeSignal.isEmpty(member.value)
                : file.written.contains(member.value) && !record.hasValue() && OperationRecords.input(record) == null;
    }

    void markAsPossibleResult(Member member) {
        possibleResult = member;
    }

    void markAsIgnoredFlag(Member member) {
        ignoredFlag = member;
    }

    /** Returns the warning for a successful operation with a flag that the reader has ignored, or null. */
    @Nullable
    String warning() {
        if (ignoredFlag == null || (has(SUCCESS) && !isCas())) {
            return null;
        }
        String cause =
                "the member " + text(ignoredFlag) + " is ignored, and this " + function + " counts as successful";
        return "warning: " + error(cause).getMessage() + "; if that member states the outcome, add "
                + source.field(isCas() ? "swapped" : "status");
    }

    /** Returns the outcome of an operation that has returned, or throws if the record does not determine it. */
    Outcome outcome() {
        Member trouble = first(INDETERMINATE, FAILURE, ERROR);
        Member success = signals.get(SUCCESS);
        Member denial = trouble != null || isCas() ? trouble : signals.get(NOT_OK);
        if (success != null && denial != null && !has(MISSING_KEY) && !has(MISMATCH)) {
            throw error(text(success) + " contradicts " + text(denial) + "; remove the member that is wrong");
        }
        if (has(INDETERMINATE)) {
            return Outcome.UNKNOWN;
        }
        if (has(MISSING_KEY) || has(MISMATCH)) {
            return Outcome.OK;
        }
        reject(signals.get(MISSING_SOMETHING), "a missing key or an error");
        if (trouble != null) {
            return hadNoEffect() ? Outcome.FAIL : Outcome.UNKNOWN;
        }
        Member notOk = signals.get(NOT_OK);
        if (notOk != null && success == null) {
            return outcomeOfFalseFlag(notOk);
        }
        reject(firstUnclear(), "a success, a failure or an unknown outcome");
        if (possibleResult != null && isCas()) {
            throw error(text(possibleResult) + " in this cas may be the result of the comparison; add "
                    + source.field("swapped") + " with the value true or false");
        }
        return Outcome.OK;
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
            reject(isResult ? null : flag, "a false comparison, which needs \"output\": false, or an error");
            return Outcome.OK;
        }
        reject(observesKey() && mayBeResult ? flag : null, "a missing key or an error");
        boolean mayBeUnused = mayBeResult && !occurs(function, SUCCESS);
        reject(mayBeUnused ? flag : null, "a failure or an unused field, because it is never true for this function");
        // Any other output may be the exception that the program has caught.
        if (isRead() && !outputs.isEmpty() && returnsWrittenValue()) {
            throw error(text(flag) + " contradicts " + text(outputs.get(0)) + "; remove the member that is wrong");
        }
        return Outcome.UNKNOWN;
    }

    Set<OutcomeSignal> signals() {
        return signals.keySet();
    }

    /** Returns the outcome of an operation that has no return time. */
    Outcome outcomeWithoutReturn() {
        Member success = signals.get(SUCCESS);
        if (success != null) {
            throw error("the operation has " + text(success) + " but no return time; add " + source.field("return"));
        }
        return Outcome.UNKNOWN;
    }

    /** Returns the output of a successful operation. A read without an output has its result in {@code value}. */
    @Nullable
    Object output(@Nullable Object value) {
        Object output = outputs.isEmpty() && !hasEnvelope && isRead() ? value : firstOutput();
        if (isCas()) {
            if (has(MISMATCH) || has(NOT_OK)) {
                return output instanceof List ? output : false;
            }
            // A success next to an unknown output may describe only the request.
            Member success = signals.get(SUCCESS);
            boolean isExplicit = output instanceof Boolean || output instanceof List;
            return success != null && !isExplicit && (output == null || success.nested) ? true : output;
        }
        if (observesKey() && (has(MISSING_KEY) || (has(NOT_FOUND) && setsPresence()))) {
            if (isRead() && !OutcomeSignal.isEmpty(output) && file.written.contains(output)) {
                throw error("the key is reported as missing, but the read returns " + EdnWriter.excerpt(output)
                        + "; remove the member that is wrong");
            }
            return isRead() ? null : Boolean.FALSE;
        }
        if (output == null && isRead() && possibleResult != null) {
            throw error("the read has " + text(possibleResult) + " but no " + source.field("value")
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
        if (isRead() && !record.hasValue() && !outputs.isEmpty()) {
            throw error("the event has " + text(outputs.get(0)) + " but no " + source.field("value")
                    + "; give that name to the value that was read");
        }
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

    /** Describes an unknown member that may say that the comparison of a compare-and-set was false, or returns null. */
    @Nullable
    String doubtAboutSwap() {
        return unknown.stream()
                .filter(member -> lacksComparisonResult() && !UnknownMembers.isCircumstance(member.name))
                .filter(member -> member.nested || isOutput(member) || member.value instanceof Boolean)
                .filter(member -> Boolean.FALSE.equals(OutcomeSignal.asFlag(member.value)))
                .map(this::text)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the only denial of a success is a former keyword of a Jepsen client, such as {@code "already-exists"}. */
    boolean hasOnlyRemark() {
        Member error = signals.get(ERROR);
        return error != null
                && error.value instanceof String text
                && text.matches("[a-z]+(-[a-z]+)+")
                && OutcomeSignal.ofStatus(text) == UNCLEAR
                && !OutcomeSignal.isTrouble(error.value)
                && first(INDETERMINATE, FAILURE, NOT_OK, MISMATCH) == null;
    }

    private @Nullable Object firstOutput() {
        return outputs.isEmpty() ? null : outputs.get(0).value;
    }

    private boolean isRead() {
        return OperationRecords.READS.contains(function);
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

    /** Throws if there is an ambiguous member. */
    private void reject(@Nullable Member ambiguous, String meanings) {
        if (ambiguous != null) {
            throw error(text(ambiguous) + " in this " + function + " can mean " + meanings + "; replace it with a "
                    + source.field("status") + " of \"ok\", \"fail\" (no effect) or \"unknown\","
                    + " or rename it if it is not an outcome");
        }
    }

    private String text(Member member) {
        String value = member.value == null ? "null" : EdnWriter.excerpt(member.value);
        return source.field(member.field) + " = " + value;
    }

    private EdnException error(String cause) {
        return source.error(record.position, cause);
    }
}
