package dev.ariadne.checker.history;

import static dev.ariadne.checker.history.OutcomeSignal.ERROR;
import static dev.ariadne.checker.history.OutcomeSignal.FAILURE;
import static dev.ariadne.checker.history.OutcomeSignal.INDETERMINATE;
import static dev.ariadne.checker.history.OutcomeSignal.MISMATCH;
import static dev.ariadne.checker.history.OutcomeSignal.MISSING_KEY;
import static dev.ariadne.checker.history.OutcomeSignal.MISSING_SOMETHING;
import static dev.ariadne.checker.history.OutcomeSignal.NONE;
import static dev.ariadne.checker.history.OutcomeSignal.NOT_OK;
import static dev.ariadne.checker.history.OutcomeSignal.NO_ERROR;
import static dev.ariadne.checker.history.OutcomeSignal.SUCCESS;
import static dev.ariadne.checker.history.OutcomeSignal.UNCLEAR;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.EdnWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Derives the outcome and the output of one operation from the members of its record.
 *
 * <p>Both kinds of mistake change verdicts. A success that is read as indeterminate hides violations, and a timeout
 * that is read as a success or a failure invents them. This class therefore rejects a record whose members are unclear
 * or contradict each other.
 */
final class RecordedResponse {
    /**
     * The facts about a whole file that distinguish data from outcomes.
     *
     * @param written the values that operations write; an output that equals one of them is data
     * @param resultIsStatus whether the writes have a status in their member {@code result}
     * @param reportsSuccess whether some record of a function explicitly reports a success
     */
    record FileFacts(Set<Object> written, boolean resultIsStatus, Predicate<String> reportsSuccess) {}

    /** A member of a record. A nested member is part of an output, such as {@code {"Value": "1", "Err": ""}}. */
    private record Member(String field, @Nullable Object value, boolean nested) {
        String name() {
            return OperationRecords.normal(field);
        }
    }

    /** The functions whose output is not data that a client has stored. */
    static final List<String> UPDATES =
            List.of("put", "write", "append", "add", "enqueue", "delete", "remove", "cas", "txn", "acquire", "release");

    /** The names of outputs, in order of priority. */
    private static final List<String> OUTPUT =
            List.of("swapped", "output", "result", "response", "answer", "returned", "reply", "resp", "res", "out");

    /** The further names of the value inside an output. */
    private static final List<String> VALUE = List.of("value", "val", "v");

    private static final List<String> FOUND = List.of("found", "exists", "present");
    private static final List<String> METADATA = List.of("key", "revision", "version", "index", "term", "leader");

    private final EventSource source;
    private final RawEvent record;
    private final String function;
    private final FileFacts file;

    /** The first member with each signal. */
    private final Map<OutcomeSignal, Member> signals = new EnumMap<>(OutcomeSignal.class);

    private final List<Member> outputs = new ArrayList<>();

    /** A member of the output that has no known meaning, and may therefore be the value. */
    private @Nullable Member unknownPart;

    private boolean hasOutput;
    private boolean keyIsAbsent;

    RecordedResponse(EventSource source, RawEvent record, String function, FileFacts file) {
        this.source = source;
        this.record = record;
        this.function = function;
        this.file = file;
        signal(OutcomeSignal.of("type", record.type), new Member("type", record.type, false));
        record.extras.forEach((field, value) -> add(new Member(field, value, false)));
        outputs.sort(Comparator.comparingInt(output -> OUTPUT.indexOf(output.name())));
        for (Member output : List.copyOf(outputs)) {
            OutcomeSignal signal = statusIn(output);
            signal(signal, output);
            if (signal != NONE && (isRead() || isCas())) {
                outputs.remove(output);
            }
        }
    }

    static boolean isOutput(String field) {
        return OUTPUT.contains(OperationRecords.normal(field));
    }

    private void add(Member member) {
        String name = member.name();
        Object value = member.value;
        if (OUTPUT.contains(name) && value instanceof Map<?, ?> parts && isEnvelope(parts)) {
            hasOutput = true;
            addParts(parts);
        } else if (OUTPUT.contains(name) || (member.nested && VALUE.contains(name))) {
            if (value != null && (isCas() || !name.equals("swapped"))) {
                outputs.add(member);
            }
        } else if (FOUND.contains(name) && value instanceof Boolean found) {
            keyIsAbsent = !found;
        } else {
            addOther(member);
        }
    }

    private void addOther(Member member) {
        String name = member.name();
        Object value = member.value;
        OutcomeSignal signal = OutcomeSignal.of(member.field, value);
        if (signal != NONE) {
            signal(signal, member);
        } else if (value instanceof Map<?, ?> parts && !OperationRecords.INPUT.contains(name) && hasError(parts)) {
            signal(UNCLEAR, member);
        } else if (member.nested && !METADATA.contains(name) && !OutcomeSignal.isEmpty(value)) {
            unknownPart = member;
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
        return METADATA.containsAll(names)
                || names.stream()
                        .anyMatch(name -> OUTPUT.contains(name) || VALUE.contains(name) || FOUND.contains(name))
                || names.stream().anyMatch(OutcomeSignal::canContradictSuccess);
    }

    private static List<String> names(Map<?, ?> parts) {
        return parts.keySet().stream().map(OperationRecords::normal).toList();
    }

    private static boolean hasError(Map<?, ?> parts) {
        return parts.entrySet().stream()
                .map(part -> OutcomeSignal.of(part.getKey(), part.getValue()))
                .anyMatch(signal -> signal == ERROR || signal == INDETERMINATE || signal == FAILURE);
    }

    /** Returns the signal of an output that is a status, such as {@code "result": "timeout"}, and NONE for data. */
    private OutcomeSignal statusIn(Member output) {
        Object value = output.value;
        boolean isResult = output.name().equals("result");
        boolean isCandidate = RawEvent.name(value) != null || (isResult && file.resultIsStatus);
        OutcomeSignal signal = isCandidate ? OutcomeSignal.ofStatus(value) : UNCLEAR;
        if (!UPDATES.contains(function)) {
            Object other = record.others.get("value");
            boolean hasOtherValue = outputs.size() > 1 || (other != null && !other.equals(value));
            boolean mayBeData = file.written.contains(value) || (signal == SUCCESS && !file.resultIsStatus);
            return isRead() && isResult && signal != UNCLEAR && (hasOtherValue || !mayBeData) ? signal : NONE;
        }
        if (file.written.contains(value) || VALUE.contains(output.name())) {
            return NONE;
        }
        boolean isFalseWrite = Boolean.FALSE.equals(value) && (function.equals("put") || function.equals("write"));
        return signal != UNCLEAR || isFalseWrite || OutcomeSignal.isTrouble(value) ? signal : NONE;
    }

    /** Records a signal. A missing key or a mismatch is a result only for the functions that can observe it. */
    private void signal(OutcomeSignal signal, Member member) {
        boolean isIrrelevant = (signal == MISSING_KEY && !observesKey())
                || (signal == MISSING_SOMETHING && !isRead())
                || (signal == MISMATCH && !isCas());
        signals.putIfAbsent(isIrrelevant ? ERROR : signal, member);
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
            return has(FAILURE) ? Outcome.FAIL : Outcome.UNKNOWN;
        }
        Member notOk = signals.get(NOT_OK);
        if (notOk != null && success == null) {
            return outcomeOfFalseFlag(notOk);
        }
        Member unclear = signals.get(UNCLEAR);
        if (success == null || (unclear != null && !OutcomeSignal.isEmpty(unclear.value))) {
            reject(unclear, "a success, a failure or an unknown outcome");
        }
        return Outcome.OK;
    }

    private Outcome outcomeOfFalseFlag(Member flag) {
        boolean mayBeResult = flag.nested || has(NO_ERROR);
        if (isCas()) {
            boolean isResult = mayBeResult && !has(UNCLEAR) && !Boolean.TRUE.equals(firstOutput());
            reject(isResult ? null : flag, "a false comparison, which needs \"output\": false, or an error");
            return Outcome.OK;
        }
        reject(observesKey() && mayBeResult ? flag : null, "a missing key or an error");
        boolean mayBeUnused = mayBeResult && !file.reportsSuccess.test(function);
        reject(mayBeUnused ? flag : null, "a failure or an unused field, because it is never true for this function");
        if (isRead() && !OutcomeSignal.isEmpty(firstOutput())) {
            throw error(text(flag) + " contradicts " + text(outputs.get(0)) + "; remove the member that is wrong");
        }
        return Outcome.UNKNOWN;
    }

    boolean reportsSuccess() {
        return has(SUCCESS);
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
        Object output = outputs.isEmpty() && !hasOutput && isRead() ? value : firstOutput();
        if (isCas()) {
            boolean isExplicit = output instanceof Boolean || output instanceof List;
            if (has(MISMATCH) || has(NOT_OK)) {
                return output instanceof List ? output : false;
            }
            return has(SUCCESS) && !isExplicit ? true : output;
        }
        if (observesKey() && (has(MISSING_KEY) || keyIsAbsent)) {
            if (isRead() && !OutcomeSignal.isEmpty(output) && file.written.contains(output)) {
                throw error("the key is reported as missing, but the read returns " + EdnWriter.excerpt(output)
                        + "; remove the member that is wrong");
            }
            return isRead() ? null : Boolean.FALSE;
        }
        if (output == null && isRead() && unknownPart != null) {
            throw error("the output has " + text(unknownPart) + " but no " + source.field("value")
                    + "; give that name to the value that was read, and use null for a missing key");
        }
        return output;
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
        boolean isNegative = isRead() ? value == null : Boolean.FALSE.equals(value) || function.equals("delete");
        Member denial = isNegative && (isCas() || has(MISSING_KEY) || has(MISSING_SOMETHING))
                ? first(INDETERMINATE)
                : first(INDETERMINATE, FAILURE, ERROR, NOT_OK, MISMATCH, MISSING_KEY, MISSING_SOMETHING);
        return denial == null ? null : text(denial);
    }

    private @Nullable Object firstOutput() {
        return outputs.isEmpty() ? null : outputs.get(0).value;
    }

    private boolean isRead() {
        return OperationRecords.READS.contains(function);
    }

    private boolean isCas() {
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
