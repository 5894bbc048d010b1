package dev.ariadne.checker.history;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.history.RecordedResponse.FileFacts;
import dev.ariadne.checker.history.RecordedResponse.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts records that hold both a call and its return, such as porcupine's {@code Operation}, into pairs of events.
 * Each member of a record may have any of several common names, and the input and output may be nested objects.
 *
 * <p>{@link RecordedResponse} determines the outcome and the output. An operation without a return is indeterminate. A
 * client whose operations overlap counts as several clients.
 */
final class OperationRecords {
    private static final List<String> PROCESS =
            List.of("process", "client", "clientid", "worker", "workerid", "thread");
    private static final List<String> FUNCTION =
            List.of("f", "op", "function", "operation", "method", "command", "type");
    private static final List<String> KEY = List.of("key", "k");
    private static final List<String> INPUT = List.of("input", "value", "val", "v", "arg", "args", "argument");
    private static final List<String> CALL = List.of("call", "start", "begin", "invoke", "invoked", "invocation");
    private static final List<String> RETURN = List.of("return", "end", "finish", "complete", "completed", "stop");

    private static final List<String> NAMES_OF_CALL = Stream.of(PROCESS, FUNCTION, KEY, INPUT, CALL, RETURN)
            .flatMap(List::stream)
            .toList();

    /** Suffixes that the names of time members may have. */
    private static final Pattern UNIT = Pattern.compile("(time|timestamp|ts|at|nanos|micros|millis|ns|us|ms)$");

    static final List<String> READS = List.of("read", "get", "dequeue");

    /** The names of outputs that programs also use for other things, such as a size or the details of a response. */
    static final List<String> AMBIGUOUS_OUTPUT = List.of("response", "reply", "resp", "res", "out");

    /** The events of the stricter reading, and the first ambiguity that distinguishes it. See {@link Readings}. */
    record StrictEvents(EventSource events, String doubt, boolean addsSuccesses, boolean isProbable) {}

    /** The events of both readings. */
    record Events(EventSource usual, @Nullable StrictEvents strict) {}

    /** The names under which a read has nothing but its value or its status. */
    private static final List<String> PLAIN_VALUE =
            List.of("value", "val", "v", "output", "result", "answer", "returned");

    private final EventSource source;
    private final BiConsumer<Outcome, String> warnings;

    /**
     * For each client, the last return time in each of its lanes. A lane is a sequence of operations that do not
     * overlap.
     */
    private final Map<Object, List<Long>> lanes = new LinkedHashMap<>();

    /** The {@link Timestamps#commonScale} of the file. */
    private double timeScale = 1;

    private OperationRecords(EventSource source, BiConsumer<Outcome, String> warnings) {
        this.source = source;
        this.warnings = warnings;
    }

    /** Returns whether an event is such a record. The event must have collected its {@link RawEvent#others}. */
    static boolean isOne(RawEvent event) {
        return !"invoke".equals(RawEvent.name(event.type)) && timestamp(event, CALL) != null;
    }

    /** Converts all records of {@code source}, from which {@code first} has already been read. */
    static Events of(EventSource source, RawEvent first, BiConsumer<Outcome, String> warnings) {
        List<RawEvent> records = new ArrayList<>();
        RawEvent record = first;
        do {
            records.add(record);
            record = new RawEvent();
            record.keepOthers();
        } while (source.read(record));
        return new OperationRecords(source, warnings).events(records);
    }

    private Events events(List<RawEvent> records) {
        // Only calls determine the unit, because some programs give an unfinished operation a huge return time.
        List<?> calls = records.stream().map(record -> timestamp(record, CALL)).toList();
        boolean hasFractions = calls.stream().anyMatch(Double.class::isInstance)
                || records.stream().anyMatch(record -> timestamp(record, RETURN) instanceof Double);
        timeScale = Timestamps.commonScale(hasFractions, calls);
        for (RawEvent record : records) {
            record.time = time(record, CALL);
            if (record.time == null) {
                throw source.error(record.position, "the operation has no call time");
            }
        }
        records.sort(Comparator.comparingLong(OperationRecords::call));
        FileFacts facts = facts(records);
        List<RecordedResponse> responses = responses(records, facts);
        SetMultimap<String, Member> harmless = UnknownMembers.findHarmless(responses);
        if (!harmless.isEmpty()) {
            responses = responses(records, facts.withHarmless(harmless));
        }
        UnknownMembers.mark(responses);
        EmptyErrors.mark(returned(records, responses));
        responses.forEach(response -> facts.signals()
                .computeIfAbsent(response.function(), any -> EnumSet.noneOf(OutcomeSignal.class))
                .addAll(response.signals()));
        List<Outcome> outcomes = new ArrayList<>();
        SetMultimap<String, String> namesOfSuccess = HashMultimap.create();
        for (int i = 0; i < records.size(); i++) {
            RecordedResponse response = responses.get(i);
            outcomes.add(end(records.get(i), response) == null ? response.outcomeWithoutReturn() : response.outcome());
            if (outcomes.get(i) == Outcome.OK) {
                namesOfSuccess.putAll(response.function(), response.namesOfSuccess());
            }
        }
        EventSource usual = events(records, responses, outcomes);
        boolean lacksSuccess = lacksSuccess(responses, outcomes);
        String possibleSuccess = null;
        String possibleFailure = null;
        for (int i = 0; i < records.size(); i++) {
            RecordedResponse response = responses.get(i);
            String warning = response.warning(outcomes.get(i));
            if (warning != null) {
                warnings.accept(outcomes.get(i), warning);
            }
            if (outcomes.get(i) == Outcome.UNKNOWN
                    && response.mayHaveSucceeded(namesOfSuccess.get(response.function()))
                    && end(records.get(i), response) != null) {
                outcomes.set(i, Outcome.OK);
                possibleSuccess = possibleSuccess == null ? response.doubt() : possibleSuccess;
            } else if (response.mayHaveFailed()) {
                outcomes.set(i, Outcome.FAIL);
                possibleFailure = possibleFailure == null ? response.doubt() : possibleFailure;
            }
        }
        boolean addsSuccesses = possibleSuccess != null;
        String doubt = addsSuccesses ? possibleSuccess : possibleFailure;
        if (doubt == null) {
            return new Events(usual, null);
        }
        return new Events(
                usual, new StrictEvents(events(records, responses, outcomes), doubt, addsSuccesses, lacksSuccess));
    }

    /** Returns whether reads have returned written values, but none of those reads or no update counts as successful. */
    private static boolean lacksSuccess(List<RecordedResponse> responses, List<Outcome> outcomes) {
        boolean hasRead = false;
        boolean hasUpdate = false;
        for (int i = 0; i < responses.size(); i++) {
            if (outcomes.get(i) == Outcome.OK) {
                hasRead |= responses.get(i).returnsWrittenValue();
                hasUpdate |= !READS.contains(responses.get(i).function());
            }
        }
        return !(hasRead && hasUpdate) && responses.stream().anyMatch(RecordedResponse::returnsWrittenValue);
    }

    private List<RecordedResponse> returned(List<RawEvent> records, List<RecordedResponse> responses) {
        return IntStream.range(0, records.size())
                .filter(i -> end(records.get(i), responses.get(i)) != null)
                .mapToObj(responses::get)
                .toList();
    }

    private EventSource events(List<RawEvent> records, List<RecordedResponse> responses, List<Outcome> outcomes) {
        lanes.clear();
        List<RawEvent> events = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            add(records.get(i), responses.get(i), outcomes.get(i), events);
        }
        return SortedEvents.of(source, events);
    }

    private List<RecordedResponse> responses(List<RawEvent> records, FileFacts facts) {
        return records.stream()
                .map(record -> new RecordedResponse(source, record, function(record, members(record)), facts))
                .toList();
    }

    private static long call(RawEvent record) {
        return (Long) Objects.requireNonNull(record.time);
    }

    private FileFacts facts(List<RawEvent> records) {
        Set<Object> written = new HashSet<>();
        Set<Object> results = new HashSet<>();
        List<RawEvent> reads = new ArrayList<>();
        for (RawEvent record : records) {
            Map<String, Object> members = members(record);
            String function = function(record, members);
            if (READS.contains(function)) {
                reads.add(record);
            }
            Object input = READS.contains(function) ? null : find(members, INPUT);
            if (input != null) {
                written.add(input);
            }
            if (function.equals("cas") && input instanceof List<?> pair) {
                written.addAll(pair);
            }
            Object result = find(record.others, RecordedResponse.RESULT);
            if (RecordedResponse.UPDATES.contains(function) && (result instanceof Long || result instanceof String)) {
                results.add(result);
            }
        }
        results.removeAll(written);
        if (results.stream().anyMatch(result -> OutcomeSignal.ofStatus(result) == OutcomeSignal.UNCLEAR)) {
            results.clear();
        }
        boolean readsReturnNoMaps = !written.isEmpty() && written.stream().noneMatch(Map.class::isInstance);
        return new FileFacts(
                written,
                results,
                readsReturnNoMaps,
                notOutputs(reads, written),
                (function, member) -> false,
                new TreeMap<>());
    }

    /** Returns the ambiguous names that never hold the value of a read, if the reads have their values elsewhere. */
    private static Set<String> notOutputs(List<RawEvent> reads, Set<Object> written) {
        Set<String> names = new HashSet<>();
        boolean hasPlainValue = reads.stream()
                .map(read -> find(read.others, PLAIN_VALUE))
                .anyMatch(value -> written.contains(value)
                        || (!OutcomeSignal.isEmpty(value) && OutcomeSignal.ofStatus(value) == OutcomeSignal.UNCLEAR));
        if (hasPlainValue) {
            for (String name : AMBIGUOUS_OUTPUT) {
                List<Object> contents = reads.stream()
                        .filter(read -> read.others.containsKey(name))
                        .map(read -> read.others.get(name))
                        .toList();
                // A plain "response" is a read's value even if no operation has written it.
                boolean isValue = contents.stream()
                        .anyMatch(content -> RecordedResponse.holdsValue(content, written)
                                || (name.equals("response") && !(content instanceof Map)));
                if (!contents.isEmpty() && !isValue) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    /** Returns whether a member with this normalized name belongs to the call, and not to the response. */
    static boolean describesCall(String name) {
        return NAMES_OF_CALL.contains(name);
    }

    /** Returns the argument of an operation. A read may have its result in the same member. */
    static @Nullable Object input(RawEvent record) {
        return find(members(record), INPUT);
    }

    /** Returns a record's members, with the parts of its input if that is a request instead of a value to store. */
    private static Map<String, Object> members(RawEvent record) {
        Map<String, Object> members = new LinkedHashMap<>(record.others);
        if (find(members, INPUT) instanceof Map<?, ?> input) {
            Map<String, Object> parts = new LinkedHashMap<>();
            input.forEach((name, part) -> parts.put(normal(name), part));
            String function = functionName(members);
            boolean isRequest = function == null
                    || (READS.contains(function) && find(members, RecordedResponse.VALUE) == null)
                    || INPUT.stream().anyMatch(parts::containsKey)
                    || (find(members, KEY) == null && find(parts, KEY) != null);
            if (isRequest) {
                members.keySet().removeAll(INPUT);
                parts.forEach(members::putIfAbsent);
            }
        }
        return members;
    }

    /** Returns the return time of an operation, or null if it has not returned. */
    private @Nullable Long end(RawEvent record, RecordedResponse response) {
        long begin = call(record);
        Long end = time(record, RETURN);
        // Go writes zero for a missing time, and porcupine's users give an unfinished operation the largest time.
        if (end == null || (end <= 0 && begin > 0) || (end == Long.MAX_VALUE && !response.hasEnded())) {
            return null;
        }
        if (end < begin) {
            throw source.error(
                    record.position, "an operation that returns at " + end + ", before its call at " + begin);
        }
        return end;
    }

    private void add(RawEvent record, RecordedResponse response, Outcome outcome, List<RawEvent> events) {
        Map<String, Object> members = members(record);
        String function = response.function();
        long begin = call(record);
        Long end = end(record, response);
        String type = switch (outcome) {
            case OK -> "ok";
            case FAIL -> "fail";
            case UNKNOWN -> "info";
        };
        RawEvent call = event(record, members, function, "invoke", begin);
        Object client = lane(find(members, PROCESS), begin, end == null || type.equals("info") ? Long.MAX_VALUE : end);
        call.set("process", client);
        call.value = READS.contains(function) ? null : find(members, INPUT);
        events.add(call);
        if (end != null) {
            RawEvent completion = event(record, members, function, type, end);
            completion.set("process", client);
            completion.value = type.equals("ok") ? response.output(find(members, INPUT)) : call.value;
            events.add(completion);
        }
    }

    private static RawEvent event(
            RawEvent record, Map<String, Object> members, String function, String type, long time) {
        RawEvent event = new RawEvent();
        event.clear(record.position);
        event.type = new Keyword(type);
        event.function = function;
        event.time = time;
        if (members.containsKey("key") || members.containsKey("k")) {
            event.set("key", find(members, KEY));
        }
        return event;
    }

    private String function(RawEvent record, Map<String, Object> members) {
        String function = functionName(members);
        if (function != null) {
            return function;
        }
        throw source.error(
                record.position,
                "an operation needs a function name, such as \"op\":\"put\", not "
                        + EdnWriter.excerpt(find(members, FUNCTION)));
    }

    private static @Nullable String functionName(Map<String, Object> members) {
        for (String name : FUNCTION) {
            String function = RawEvent.name(members.get(name));
            if (function != null && !JepsenReader.TYPES.contains(function)) {
                return function.toLowerCase(Locale.ROOT);
            }
        }
        return null;
    }

    /** Returns the client's name, with a number appended if an earlier operation of that client is still running. */
    private Object lane(@Nullable Object client, long begin, long end) {
        Object base = client == null ? "client" : client;
        List<Long> ends = lanes.computeIfAbsent(base, unused -> new ArrayList<>());
        int lane = 0;
        while (lane < ends.size() && ends.get(lane) > begin) {
            lane++;
        }
        if (lane == ends.size()) {
            ends.add(end);
        } else {
            ends.set(lane, end);
        }
        String name = base instanceof Long ? base.toString() : EdnWriter.excerpt(base);
        return lane == 0 ? base : name + "/" + (lane + 1);
    }

    /** Normalizes a member's name by removing its namespace and separators and converting it to lower case. */
    static String normal(@Nullable Object field) {
        String name = String.valueOf(RawEvent.name(field));
        return name.substring(name.lastIndexOf('/') + 1)
                .replace("_", "")
                .replace("-", "")
                .toLowerCase(Locale.ROOT);
    }

    private static @Nullable Object find(Map<String, Object> members, List<String> names) {
        for (String name : names) {
            if (members.get(name) != null) {
                return members.get(name);
            }
        }
        return null;
    }

    private @Nullable Long time(RawEvent record, List<String> names) {
        return Timestamps.of(timestamp(record, names), timeScale);
    }

    /** Returns the value of the first member that has one of the names and holds a timestamp. */
    private static @Nullable Object timestamp(RawEvent record, List<String> names) {
        for (Map.Entry<String, Object> member : record.others.entrySet()) {
            String name = member.getKey();
            while (!names.contains(name) && UNIT.matcher(name).find()) {
                name = UNIT.matcher(name).replaceFirst("");
            }
            if (names.contains(name) && Timestamps.of(member.getValue()) != null) {
                return member.getValue();
            }
        }
        return null;
    }
}
