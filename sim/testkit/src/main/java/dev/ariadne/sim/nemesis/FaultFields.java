package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.nemesis.Fault.Direction;
import dev.ariadne.sim.network.LinkQuality;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The fields of one plan line. Reading a field removes it, so that unknown fields can be reported. */
final class FaultFields {
    /** The last field of a line. Its value is the rest of the line, and may contain spaces. */
    private static final String LAST = "inject";

    /** Faults and latencies are parsed recursively, so their depth needs a limit. */
    private static final int DEPTH_MAX = 32;

    private final Map<String, String> values = new LinkedHashMap<>();

    static void checkNesting(String fault) {
        int faults = 0;
        int parentheses = 0;
        for (int i = 0; i < fault.length(); i++) {
            faults += fault.startsWith(" " + LAST + "=", i) ? 1 : 0;
            parentheses = switch (fault.charAt(i)) {
                case '(' -> parentheses + 1;
                case ')' -> parentheses - 1;
                case ' ' -> 0;
                default -> parentheses;
            };
            checkArgument(
                    faults <= DEPTH_MAX, "inject= is nested more than %s levels deep; remove some levels", DEPTH_MAX);
            checkArgument(
                    parentheses <= DEPTH_MAX,
                    "a latency is nested more than %s levels deep; remove some levels",
                    DEPTH_MAX);
        }
    }

    static FaultFields parse(List<String> words) {
        FaultFields fields = new FaultFields();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (word.startsWith(LAST + "=")) {
                return fields.put(
                        LAST, String.join(" ", words.subList(i, words.size())).substring(LAST.length() + 1));
            }
            int equals = word.indexOf('=');
            checkArgument(equals > 0, "expected key=value, found '%s'", word);
            String key = word.substring(0, equals);
            String old = fields.values.put(key, word.substring(equals + 1));
            checkArgument(old == null, "%s is given twice", key);
        }
        return fields;
    }

    void checkAllUsed() {
        checkArgument(values.isEmpty(), "unknown fields %s", values.keySet());
    }

    @Override
    public String toString() {
        return values.entrySet().stream()
                .map(entry -> " " + entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining());
    }

    /** Adds a component of a fault. A link quality has a field for each of its properties, and needs no key. */
    FaultFields put(String key, Object value) {
        if (value instanceof LinkQuality quality) {
            return put("latency", LatencyText.write(quality.latency()))
                    .put("loss", quality.loss())
                    .put("duplicate", quality.duplicate())
                    .put("duplicate-after", quality.duplicateNanos())
                    .put("corrupt", quality.corrupt())
                    .put("bandwidth", quality.bytesPerSecond())
                    .put("queue", quality.queueBytes())
                    .put("in-order", quality.inOrder());
        }
        values.put(key, text(value));
        return this;
    }

    private static String text(Object value) {
        if (value instanceof List<?> list) {
            String separator = list.get(0) instanceof List ? "|" : ",";
            return list.stream().map(FaultFields::text).collect(Collectors.joining(separator));
        } else if (value instanceof Direction link) {
            return link.from() + ">" + link.to();
        }
        return value instanceof Fault fault ? FaultText.write(fault) : value.toString();
    }

    /** Removes and parses a component of a fault. */
    Object take(String key, Class<?> type) {
        if (type == int.class) {
            return number(key);
        } else if (type == long.class) {
            return nanos(key);
        } else if (type == boolean.class) {
            return flag(key);
        } else if (type == DiskCall.class) {
            return take(key, "one of " + List.of(DiskCall.values()), DiskCall::valueOf);
        } else if (type == Crash.class) {
            return take(key, "one of " + List.of(Crash.values()), Crash::valueOf);
        } else if (type == LinkQuality.class) {
            return quality();
        } else if (type == List.class) {
            return switch (key) {
                case "sides" -> sides(key);
                case "links" -> links(key);
                default -> take(key, "nodes as in 1,2", FaultFields::nodes);
            };
        }
        String text = take(key, "a word", word -> word);
        return type == Fault.class ? FaultText.read(text) : text;
    }

    private <T> T take(String key, String expected, Function<String, T> parse) {
        String value = values.remove(key);
        checkArgument(value != null, "%s is missing", key);
        try {
            return parse.apply(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(key + " must be " + expected + ", is '" + value + "'", e);
        }
    }

    private int number(String key) {
        return take(key, "a whole number", Integer::valueOf);
    }

    private long nanos(String key) {
        return take(key, "a whole number", Long::valueOf);
    }

    private double chance(String key) {
        return take(key, "a number from 0 to 1", Double::valueOf);
    }

    private boolean flag(String key) {
        return take(key, "true or false", text -> {
            checkArgument(text.equals("true") || text.equals("false"));
            return text.equals("true");
        });
    }

    private LinkQuality quality() {
        return new LinkQuality(
                take("latency", "a latency as in uniform(100,300)", LatencyText::read),
                chance("loss"),
                chance("duplicate"),
                nanos("duplicate-after"),
                chance("corrupt"),
                nanos("bandwidth"),
                number("queue"),
                flag("in-order"));
    }

    private List<Direction> links(String key) {
        return take(key, "links as in 0>1,1>0", text -> {
            List<Direction> links = new ArrayList<>();
            for (String link : text.split(",", -1)) {
                String[] ends = link.split(">", -1);
                checkArgument(ends.length == 2);
                links.add(new Direction(Integer.parseInt(ends[0]), Integer.parseInt(ends[1])));
            }
            return links;
        });
    }

    private List<List<Integer>> sides(String key) {
        return take(key, "sides as in 0,1|2", text -> {
            List<List<Integer>> sides = new ArrayList<>();
            for (String side : text.split("\\|", -1)) {
                sides.add(nodes(side));
            }
            return sides;
        });
    }

    private static List<Integer> nodes(String text) {
        return List.of(text.split(",", -1)).stream().map(Integer::valueOf).toList();
    }
}
