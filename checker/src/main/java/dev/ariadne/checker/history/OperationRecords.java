package dev.ariadne.checker.history;

import static dev.ariadne.checker.history.RecordMembers.isEmpty;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.history.RecordMembers.Role;
import dev.ariadne.checker.history.RecordMembers.Unknown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads records that hold both a call and its return, such as porcupine's {@code Operation}. {@link RecordMembers} has
 * the names of their members, {@link RecordOutcomes} reads their outcomes, and {@link Timeline} orders them.
 */
final class OperationRecords {
    private final EventSource source;
    private final ReadOptions options;
    private final RecordMembers members;
    private final RecordOutcomes outcomes;
    private final UnusedMembers unused;
    private final Timeline timeline;

    /** Maps the names of functions in the file to their lower case. */
    private final Map<String, String> functions = new HashMap<>();

    /** The arguments that are objects. An output that equals one of them is data, and does not wrap a value. */
    private final Set<Object> writtenObjects = new HashSet<>();

    /** The reads that have returned an object, which can be interpreted only when all writes are known. */
    private final List<RawEvent> postponed = new ArrayList<>();

    /**
     * For each function, the error for its first record that may have its value in an unknown member. The error is null
     * once a record has shown that the file uses the documented member.
     */
    private final Map<String, @Nullable EdnException> misplacedValues = new LinkedHashMap<>();

    /** Whether an operation has returned a result. Otherwise the history cannot pass. */
    private boolean hasResult;

    /** Whether a successful read has found no value, which shows that the program does not report that as an error. */
    private boolean hasEmptyRead;

    /** Whether an empty string is data, and not porcupine's value for a missing key. */
    private boolean writesEmptyString;

    private boolean readsEmptyString;

    private long position;

    OperationRecords(EventSource source, ReadOptions options) {
        this.source = source;
        this.options = options;
        members = new RecordMembers(source);
        outcomes = new RecordOutcomes(source, options);
        unused = new UnusedMembers(source, options);
        timeline = new Timeline(options.keepsSessions);
    }

    /** Returns whether the first object of a file is a record, and not an event. */
    boolean isRecord(RawEvent first) {
        boolean hasCall = false;
        for (int i = 0; i < first.others; i++) {
            if (first.names[i].equals("type") && "invoke".equals(RawEvent.name(first.values[i]))) {
                return false;
            }
            hasCall |= members.role(first.names[i]) == Role.CALL && Timestamps.number(first.values[i]) != null;
        }
        return hasCall;
    }

    /** Reads all records. {@code record} holds the first of them. */
    Recording read(RawEvent record) {
        do {
            add(record, false);
        } while (source.read(record));
        postponed.forEach(read -> add(read, true));
        outcomes.finish();
        for (EdnException error : misplacedValues.values()) {
            if (error != null) {
                throw error;
            }
        }
        if (hasResult && !hasEmptyRead && (!readsEmptyString || writesEmptyString)) {
            outcomes.rejectErrorOfRead();
        }
        History history = timeline.history();
        return new Recording(options.isKeyed ? KeyedValues.apart(history) : history, unused.remarks());
    }

    private void add(RawEvent record, boolean knowsAllWrites) {
        position = record.position;
        members.read(record);
        boolean hasRequest = unwrapRequest();
        String function = function();
        if (options.omitted.contains(function) || Clients.isNemesis(members.get(Role.CLIENT))) {
            return;
        }
        boolean isRead = Meaning.isRead(function);
        Object input = isRead ? keyOfRead() : argument();
        if (members.get(Role.OUTPUT) instanceof Map<?, ?> parts) {
            boolean hasValue = members.has(parts, Role.VALUE);
            if (isRead && !knowsAllWrites && !(hasRequest && hasValue)) {
                postponed.add(record.detached());
                return;
            }
            boolean mayBeData = isRead && (function.equals("range") || !writtenObjects.isEmpty());
            if (!writtenObjects.contains(parts) && (hasValue || !mayBeData)) {
                members.unwrap(Role.OUTPUT, parts);
            }
        }
        Number call = time(Role.CALL);
        if (call == null) {
            throw error("the operation has no call time");
        }
        if (Timestamps.isNever(call)) {
            throw error("the call time must be less than " + Long.MAX_VALUE + "; use a larger unit");
        }
        Number end = returnTime(call);
        Meaning meaning = meaning(record, function, input, end, hasRequest);
        Outcome outcome = meaning.outcome(function, input);
        Object output = null;
        if (outcome == Outcome.OK) {
            output = meaning == Meaning.OK ? output(function) : meaning.output(function, null);
            hasResult |= output != null;
            noteEmptyValue(isRead, isRead ? output : input);
        }
        if (function.equals("cas") && meaning != Meaning.OK && meaning != Meaning.UNKNOWN) {
            misplacedValues.put(function, null); // the outcome states the result of the comparison
        }
        noteUnused();
        if (options.isKeyed && members.get(Role.KEY) == null) {
            requirePair(input == null ? output : input, outcome);
        }
        boolean hasEnd = end != null && (outcome != Outcome.UNKNOWN || !Timestamps.isNever(end));
        Number completed = hasEnd ? end : outcome == Outcome.FAIL ? call : null;
        if (completed != null && Timestamps.precedes(completed, call)) {
            throw error("an operation that returns at " + completed + ", before its call at " + call);
        }
        timeline.add(
                new Timeline.Call(client(), members.get(Role.KEY), function, input, outcome, output), call, completed);
    }

    private void noteEmptyValue(boolean isRead, @Nullable Object value) {
        hasEmptyRead |= isRead && (value == null || value == Operation.MISSING_KEY);
        readsEmptyString |= isRead && "".equals(value);
        writesEmptyString |= !isRead && "".equals(value);
    }

    /** Replaces an input with its parts if it is a request, and not a value to store. */
    private boolean unwrapRequest() {
        if (members.get(Role.INPUT) instanceof Map<?, ?> parts) {
            String function = RawEvent.name(members.get(Role.FUNCTION));
            if (function == null || isEventType(function)) {
                members.discard(Role.FUNCTION);
                members.unwrap(Role.INPUT, parts);
                return true;
            }
            if (!members.has(Role.KEY) && members.has(parts, Role.KEY)) {
                members.unwrap(Role.INPUT, parts);
                return true;
            }
        }
        return false;
    }

    private static boolean isEventType(String name) {
        return switch (name) {
            case "invoke", "ok", "fail", "info" -> true;
            default -> false;
        };
    }

    private String function() {
        String name = RawEvent.name(members.get(Role.FUNCTION));
        if (name == null || isEventType(name)) {
            throw error("an operation needs a function name, such as \"op\":\"put\", not "
                    + EdnWriter.excerpt(members.get(Role.FUNCTION)));
        }
        return functions.computeIfAbsent(name, any -> any.toLowerCase(Locale.ROOT));
    }

    private Object client() {
        Object recorded = members.get(Role.CLIENT);
        if (recorded == null) {
            return Timeline.UNNAMED;
        }
        Object client = Clients.client(recorded);
        if (client instanceof Long || (client != null && Clients.isName(client))) {
            return client;
        }
        throw error("the client must be an integer or a name, not " + EdnWriter.excerpt(recorded));
    }

    /** Returns the input of a read if it is {@code [key nil]}, as in Jepsen's histories of several keys. */
    private @Nullable Object keyOfRead() {
        List<?> pair = KeyedValues.pair(members.get(Role.INPUT));
        return pair != null && pair.get(1) == null ? pair : null;
    }

    private @Nullable Object argument() {
        Object argument = members.get(Role.INPUT);
        if (argument == null) {
            argument = members.get(Role.VALUE);
        } else if (!isEmpty(members.get(Role.VALUE)) && !argument.equals(members.get(Role.VALUE))) {
            members.discard(Role.VALUE);
        }
        if (argument instanceof Map) {
            writtenObjects.add(argument);
        }
        return argument;
    }

    private @Nullable Number time(Role role) {
        Object recorded = members.get(role);
        Number time = Timestamps.number(recorded);
        if (time == null && recorded != null && !"".equals(recorded)) {
            throw error(
                    outcomes.describe(members.path(role), recorded) + " is neither a number nor a date with a time");
        }
        return time;
    }

    /** Returns null if the operation has not returned. Go writes zero for a missing time. */
    private @Nullable Number returnTime(Number call) {
        Number end = time(Role.RETURN);
        boolean isUnset = end != null && end.doubleValue() <= 0 && Timestamps.precedes(end, call);
        return isUnset && call.doubleValue() >= 0 ? null : end;
    }

    private Meaning meaning(
            RawEvent record, String function, @Nullable Object input, @Nullable Number end, boolean hasRequest) {
        // Porcupine's users give an unfinished operation the largest time.
        boolean hasReturn = end != null && !Timestamps.isNever(end);
        Meaning stated = outcomes.stated(record, members, function, hasReturn);
        boolean isRead = Meaning.isRead(function);
        if (isRead && !hasRequest && input == null && !isEmpty(members.get(Role.INPUT))) {
            members.discard(Role.INPUT);
        }
        if (!isRead && !usesOutput(function, input)) {
            members.discard(Role.OUTPUT);
        }
        boolean mayBeResult = function.equals("delete") || (function.equals("cas") && !members.has(Role.OUTPUT));
        if (!(members.get(Role.FOUND) instanceof Boolean) || mayBeResult) {
            members.discard(Role.FOUND);
        }
        if (stated == null) {
            return hasReturn ? outcomes.implied(members, position) : Meaning.UNKNOWN;
        }
        if (end == null && stated.outcome(function, input) == Outcome.OK) {
            throw error("the operation has a response but no return time; add " + source.field("return"));
        }
        return stated;
    }

    /** Returns false if the models would ignore the output of an update, although it may report a failure. */
    private boolean usesOutput(String function, @Nullable Object input) {
        Object output = members.get(Role.OUTPUT);
        if (output == null || output.equals(input) || Boolean.TRUE.equals(output)) {
            return true;
        }
        return switch (function) {
            case "put", "write", "append", "enqueue", "acquire", "release" ->
                isEmpty(output) && !Boolean.FALSE.equals(output);
            case "add", "remove", "delete" -> isEmpty(output);
            default -> true;
        };
    }

    /** Returns the output of a successful operation. */
    private @Nullable Object output(String function) {
        if (Meaning.isRead(function)) {
            return valueOfRead(function);
        }
        Object output = members.get(Role.OUTPUT);
        if (function.equals("cas")) {
            return resultOfComparison(output);
        }
        if (function.equals("write")) {
            requireValue(function, members.has(Role.INPUT) || members.has(Role.VALUE), "input");
        }
        // A transaction without a separate request has its steps and their results in one member.
        boolean isOneMember = output == null && function.equals(Transaction.FUNCTION) && !members.has(Role.INPUT);
        return isOneMember ? members.get(Role.VALUE) : output;
    }

    private @Nullable Object valueOfRead(String function) {
        Object output = members.get(Role.OUTPUT);
        Object value = members.get(Role.VALUE);
        if (output != null && !isEmpty(value) && !output.equals(value)) {
            throw error("the read has both " + outcomes.describe(members.path(Role.OUTPUT), output) + " and "
                    + outcomes.describe(members.path(Role.VALUE), value)
                    + "; remove the member that is not its result, or name that member with --outcome");
        }
        // Next to an output, an empty value is the unused argument of the read.
        Object read = output != null || (members.has(Role.OUTPUT) && "".equals(value)) ? output : value;
        if (Boolean.FALSE.equals(members.get(Role.FOUND))) {
            if (!isEmpty(read)) {
                throw error("the read has a value and " + outcomes.describe(members.path(Role.FOUND), false)
                        + "; remove the member that is wrong");
            }
            return Operation.MISSING_KEY;
        }
        requireValue(function, members.has(Role.OUTPUT) || !isEmpty(value), "output");
        return read;
    }

    private Object resultOfComparison(@Nullable Object output) {
        if (output == null || "".equals(output)) {
            if (members.unknown.stream().anyMatch(OperationRecords::mayBeFlag)) {
                requireValue("cas", false, "swapped");
            }
            return true;
        }
        misplacedValues.put("cas", null);
        if (output instanceof Boolean || output instanceof List) {
            return output;
        }
        boolean isBit = output instanceof Long number && (number == 0 || number == 1);
        if (isBit && members.path(Role.OUTPUT).toLowerCase(Locale.ROOT).endsWith("swapped")) {
            return !isEmpty(output);
        }
        throw error("the result of a cas must be true or false, not "
                + outcomes.describe(members.path(Role.OUTPUT), output) + "; add " + source.field("swapped")
                + ", or name the member with --outcome");
    }

    private static boolean mayBeFlag(Unknown member) {
        return member.value() instanceof Boolean || Long.valueOf(0).equals(member.value());
    }

    /** Notes whether a record has its value in the documented member, or may have it in an unknown one. */
    private void requireValue(String function, boolean isDocumented, String member) {
        if (isDocumented) {
            misplacedValues.put(function, null);
        } else if (!misplacedValues.containsKey(function)) {
            List<String> names = members.unknown.stream()
                    .filter(each -> each.value() != null)
                    .map(each -> source.field(each.name()))
                    .toList();
            if (!names.isEmpty()) {
                misplacedValues.put(
                        function,
                        error("no " + function + " has the member " + source.field(member) + ", and this one has "
                                + String.join(", ", names)
                                + "; add that member, or rename the one that has its value"));
            }
        }
    }

    private void noteUnused() {
        for (int i = 0; i < members.unknown.size(); i++) {
            outcomes.note(members.unknown.get(i));
            unused.add(members.unknown.get(i).name(), position);
        }
        if (members.get(Role.METADATA) != null) {
            unused.add(members.path(Role.METADATA), position);
        }
    }

    private void requirePair(@Nullable Object value, Outcome outcome) {
        if (KeyedValues.pair(value) == null && (value != null || outcome == Outcome.OK)) {
            throw error("the operation needs a " + source.field("key") + ", or a pair [key value] as its value");
        }
    }

    private EdnException error(String cause) {
        return source.error(position, cause);
    }
}
