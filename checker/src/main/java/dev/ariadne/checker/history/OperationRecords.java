package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Keyword;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts records that hold both a call and its return, such as porcupine's {@code Operation}, into pairs of events.
 * Each member of a record may have any of several common names, and the input and output may be nested objects.
 *
 * <p>An operation is indeterminate if it has no return, or if its status is neither success nor failure. A client whose
 * operations overlap counts as several clients.
 */
final class OperationRecords {
    private static final List<String> PROCESS =
            List.of("process", "client", "clientid", "worker", "workerid", "thread");
    private static final List<String> FUNCTION =
            List.of("f", "op", "function", "operation", "method", "command", "type");
    private static final List<String> KEY = List.of("key", "k");
    private static final List<String> INPUT = List.of("input", "value", "val", "v", "arg", "args", "argument");
    private static final List<String> OUTPUT = List.of("output", "result", "response", "answer", "returned");
    private static final List<String> ANSWER = List.of("value", "val", "v", "output", "result", "answer");
    private static final List<String> STATUS = List.of("status", "outcome", "type", "ok", "success");
    private static final List<String> ERROR = List.of("error", "err", "exception");
    private static final List<String> CALL = List.of("call", "start", "begin", "invoke", "invoked", "invocation");
    private static final List<String> RETURN = List.of("return", "end", "finish", "complete", "completed", "stop");

    /** Suffixes that the names of time members may have. */
    private static final Pattern UNIT = Pattern.compile("(time|timestamp|ts|at|nanos|micros|millis|ns|us|ms)$");

    private static final List<String> ASKS = List.of("read", "get", "dequeue");
    private static final List<String> DONE = List.of("ok", "true", "success", "succeeded", "done");
    private static final List<String> FAILED = List.of("fail", "failed");

    private final EventSource source;

    /**
     * For each client, the last return time in each of its lanes. A lane is a sequence of operations that do not
     * overlap.
     */
    private final Map<Object, List<Long>> lanes = new LinkedHashMap<>();

    private OperationRecords(EventSource source) {
        this.source = source;
    }

    /** Returns whether an event is such a record. The event must have collected its {@link RawEvent#others}. */
    static boolean isOne(RawEvent event) {
        return !"invoke".equals(RawEvent.name(event.type)) && time(event.others, CALL) != null;
    }

    /** Converts all records of {@code source}, from which {@code first} has already been read. */
    static EventSource of(EventSource source, RawEvent first) {
        List<RawEvent> records = new ArrayList<>();
        RawEvent record = first;
        do {
            records.add(record);
            record = new RawEvent();
            record.keepOthers();
        } while (source.read(record));
        return new OperationRecords(source).events(records);
    }

    private EventSource events(List<RawEvent> records) {
        for (RawEvent record : records) {
            if (time(record.others, CALL) == null) {
                throw source.error(record.position, "the operation has no call time");
            }
        }
        records.sort(Comparator.comparingLong(OperationRecords::call));
        List<RawEvent> events = new ArrayList<>();
        for (RawEvent record : records) {
            add(record, events);
        }
        return SortedEvents.of(source, events);
    }

    private static long call(RawEvent record) {
        Long call = time(record.others, CALL);
        return call == null ? Long.MIN_VALUE : call;
    }

    private void add(RawEvent record, List<RawEvent> events) {
        Map<String, Object> members = new LinkedHashMap<>(record.others);
        Object input = find(members, INPUT);
        if (input instanceof Map<?, ?> parts) {
            members.keySet().removeAll(INPUT);
            parts.forEach((name, part) -> members.putIfAbsent(normal(name), part));
        }
        String function = function(record, members);
        long begin = call(record);
        Long told = time(record.others, RETURN);
        Long end =
                told != null && told <= 0 && begin > 0 ? null : told; // some languages write zero for a missing value
        if (end != null && end < begin) {
            throw source.error(
                    record.position, "an operation that returns at " + end + ", before its call at " + begin);
        }
        String type = end == null ? "info" : outcome(members);
        RawEvent call = event(record, members, function, "invoke", begin);
        Object client = lane(find(members, PROCESS), begin, end == null || type.equals("info") ? Long.MAX_VALUE : end);
        call.set("process", client);
        call.value = ASKS.contains(function) ? null : find(members, INPUT);
        events.add(call);
        if (end != null) {
            RawEvent completion = event(record, members, function, type, end);
            completion.set("process", client);
            completion.value = type.equals("ok") ? answer(members, function) : call.value;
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
        for (String name : FUNCTION) {
            String function = RawEvent.name(members.get(name));
            if (function != null && !JepsenReader.TYPES.contains(function)) {
                return function.toLowerCase(Locale.ROOT);
            }
        }
        throw source.error(
                record.position,
                "an operation needs a function name, such as \"op\":\"put\", not "
                        + EdnWriter.excerpt(find(members, FUNCTION)));
    }

    private static @Nullable Object answer(Map<String, Object> members, String function) {
        Object output = null;
        boolean told = false;
        for (String name : OUTPUT) {
            told |= members.containsKey(name);
            output = output == null ? members.get(name) : output;
        }
        if (output instanceof Map<?, ?> parts) {
            Map<String, Object> answered = new LinkedHashMap<>();
            parts.forEach((name, part) -> answered.put(normal(name), part));
            return find(answered, ANSWER);
        }
        return told || !ASKS.contains(function) ? output : find(members, INPUT);
    }

    private static String outcome(Map<String, Object> members) {
        if (find(members, ERROR) != null) {
            return "info";
        }
        for (String name : STATUS) {
            Object status = members.get(name);
            String word = status instanceof Boolean ? status.toString() : RawEvent.name(status);
            if (word != null && (!name.equals("type") || JepsenReader.TYPES.contains(word))) {
                String lower = word.toLowerCase(Locale.ROOT);
                return DONE.contains(lower) ? "ok" : FAILED.contains(lower) ? "fail" : "info";
            }
        }
        return "ok";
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
        return name.replaceAll("^.*/|[_-]", "").toLowerCase(Locale.ROOT);
    }

    private static @Nullable Object find(Map<String, Object> members, List<String> names) {
        for (String name : names) {
            if (members.get(name) != null) {
                return members.get(name);
            }
        }
        return null;
    }

    private static @Nullable Long time(Map<String, Object> members, List<String> names) {
        for (Map.Entry<String, Object> member : members.entrySet()) {
            String name = member.getKey();
            while (!names.contains(name) && UNIT.matcher(name).find()) {
                name = UNIT.matcher(name).replaceFirst("");
            }
            Long time = names.contains(name) ? Timestamps.of(member.getValue()) : null;
            if (time != null) {
                return time;
            }
        }
        return null;
    }
}
