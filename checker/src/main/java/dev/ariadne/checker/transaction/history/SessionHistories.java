package dev.ariadne.checker.transaction.history;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.JsonParser;
import dev.ariadne.checker.history.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads register histories that have sessions but no times. It supports DBCop's text and JSON, and the format of Plume,
 * PolySI and AWDIT, which has a line {@code w(key,value,session,transaction)} or {@code r(…)} for each step.
 */
final class SessionHistories {
    private static final Pattern PLUME = Pattern.compile("([rw])\\((-?\\d+),(-?\\d+),(-?\\d+),(-?\\d+)\\)");
    private static final Pattern DBCOP = Pattern.compile("\\[([^\\]]*)\\](!?)");
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final Pattern DBCOP_STEP = Pattern.compile("([A-Za-z_]\\w*)(:=|==)(\\d+|\\?)");
    private static final Pattern DBCOP_START = Pattern.compile("//|\\[\\s*" + DBCOP_STEP);
    private static final Pattern JSON_EVENTS = Pattern.compile("\"events\"\\s*:\\s*\\[");

    /** A step. A read with a null value found the register empty. */
    private record Step(boolean read, Object key, @Nullable Object value) {}

    private record Transaction(List<Step> steps, boolean committed) {}

    private final String source;

    /** The transactions of each session, in order. */
    private final Map<Object, List<Transaction>> sessions = new LinkedHashMap<>();

    private SessionHistories(String source) {
        this.source = source;
    }

    /** Returns whether the start of a text matches one of these formats. */
    static boolean has(String beginning) {
        String begin = beginning.stripLeading();
        return PLUME.matcher(begin).lookingAt()
                || isDbcop(begin)
                || JSON_EVENTS.matcher(begin).find();
    }

    private static boolean isDbcop(String begin) {
        return DBCOP_START.matcher(begin).lookingAt();
    }

    /** Parses a text in one of these formats. */
    static TransactionHistory read(String source, String text) {
        SessionHistories sessions = new SessionHistories(source);
        String begin = text.stripLeading();
        if (PLUME.matcher(begin).lookingAt()) {
            sessions.plume(text);
        } else if (isDbcop(begin)) {
            sessions.dbcop(text);
        } else {
            sessions.json(text);
        }
        return sessions.history();
    }

    private IllegalArgumentException error(int line, String text, String wanted) {
        return new IllegalArgumentException("line " + line + ": expected " + wanted + ", found '"
                + (text.length() > 60 ? text.substring(0, 60) + "…" : text) + "'");
    }

    private void plume(String text) {
        Map<List<Long>, Transaction> known = new LinkedHashMap<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (line.isBlank()) {
                continue;
            }
            Matcher step = PLUME.matcher(line.strip());
            if (!step.matches()) {
                throw error(number, line, "r(key,value,session,transaction) or w(…)");
            }
            Long session = Long.valueOf(step.group(4));
            Long transaction = Long.valueOf(step.group(5));
            boolean aborted = transaction == -1;
            List<Long> name = List.of(session, aborted ? -number - 1L : transaction);
            Transaction steps = known.computeIfAbsent(name, unused -> {
                Transaction fresh = new Transaction(new ArrayList<>(), !aborted);
                sessions.computeIfAbsent(session, none -> new ArrayList<>()).add(fresh);
                return fresh;
            });
            steps.steps.add(
                    new Step(step.group(1).equals("r"), Long.valueOf(step.group(2)), Long.valueOf(step.group(3))));
        }
        zeroIsNothing();
    }

    /** Treats 0 as the initial value of every key to which 0 is never written. */
    private void zeroIsNothing() {
        Set<Object> written = sessions.values().stream()
                .flatMap(List::stream)
                .flatMap(transaction -> transaction.steps.stream())
                .filter(step -> !step.read && Long.valueOf(0).equals(step.value))
                .map(Step::key)
                .collect(Collectors.toSet());
        for (List<Transaction> session : sessions.values()) {
            for (Transaction transaction : session) {
                transaction.steps.replaceAll(
                        step -> step.read && Long.valueOf(0).equals(step.value) && !written.contains(step.key)
                                ? new Step(true, step.key, null)
                                : step);
            }
        }
    }

    private void dbcop(String text) {
        long session = 0;
        int number = 0;
        for (String each : text.lines().toList()) {
            number++;
            int comment = each.indexOf("//");
            String line = (comment < 0 ? each : each.substring(0, comment)).strip();
            if (line.startsWith("-")) {
                if (line.contains("[")) {
                    throw error(number, line, "a session separator on its own line");
                }
                session++;
                continue;
            }
            Matcher transaction = DBCOP.matcher(line);
            int end = 0;
            while (transaction.find()
                    && line.substring(end, transaction.start()).isBlank()) {
                List<Step> steps = new ArrayList<>();
                for (String part : BLANKS.split(transaction.group(1).strip(), -1)) {
                    Matcher step = DBCOP_STEP.matcher(part);
                    if (!step.matches()) {
                        throw error(number, part, "x:=1, x==1 or x==?");
                    }
                    Object value = step.group(3).equals("?") ? null : (Object) Long.valueOf(step.group(3));
                    steps.add(new Step(step.group(2).equals("=="), step.group(1), value));
                }
                sessions.computeIfAbsent(session, unused -> new ArrayList<>())
                        .add(new Transaction(steps, transaction.group(2).isEmpty()));
                end = transaction.end();
            }
            if (!line.substring(end).isBlank()) {
                throw error(number, line.substring(end), "[x:=1 y==2]");
            }
        }
    }

    private void json(String text) {
        Object value = JsonParser.parseOne(source, text);
        Object data = value instanceof Map<?, ?> whole ? whole.get("data") : value;
        long session = 0;
        for (Object each : list(data)) {
            List<Transaction> transactions = new ArrayList<>();
            for (Object transaction : list(each)) {
                Map<?, ?> members = map(transaction);
                List<Step> steps = new ArrayList<>();
                for (Object event : list(members.get("events"))) {
                    Map.Entry<?, ?> step = step(event);
                    Map<?, ?> parts = map(step.getValue());
                    Object key = parts.get("variable");
                    if (key == null) {
                        throw new IllegalArgumentException(
                                "a step must have a \"variable\", but has only " + EdnWriter.excerpt(parts));
                    }
                    steps.add(new Step("Read".equals(step.getKey()), key, parts.get("version")));
                }
                if (!(members.get("committed") instanceof Boolean committed)) {
                    throw new IllegalArgumentException("transaction " + (transactions.size() + 1) + " of session "
                            + (session + 1) + " must have \"committed\": true or false, not "
                            + EdnWriter.excerpt(members.get("committed")));
                }
                transactions.add(new Transaction(steps, committed));
            }
            sessions.put(session++, transactions);
        }
    }

    private Map.Entry<?, ?> step(@Nullable Object event) {
        Set<?> names = map(event).keySet();
        if (!names.equals(Set.of("Read")) && !names.equals(Set.of("Write"))) {
            throw new IllegalArgumentException(
                    "a step must have one member, \"Read\" or \"Write\", but has " + EdnWriter.excerpt(names));
        }
        return map(event).entrySet().iterator().next();
    }

    private List<?> list(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list;
        }
        throw new IllegalArgumentException("a session must be a list of {\"events\":[…],\"committed\":true}");
    }

    private Map<?, ?> map(@Nullable Object value) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            return map;
        }
        throw new IllegalArgumentException(
                "a step must be {\"Read\":{\"variable\":0,\"version\":1}} or {\"Write\":{…}}");
    }

    /** Interleaves the sessions in rounds of one transaction each. */
    private TransactionHistory history() {
        TransactionRecorder recorder = new TransactionRecorder(ObjectKind.RW_REGISTER);
        recorder.withoutTime();
        int longest = sessions.values().stream().mapToInt(List::size).max().orElse(0);
        for (int round = 0; round < longest; round++) {
            Map<Integer, Transaction> open = new LinkedHashMap<>();
            for (Map.Entry<Object, List<Transaction>> session : sessions.entrySet()) {
                if (round < session.getValue().size()) {
                    open.put(
                            recorder.invoke(session.getKey()),
                            session.getValue().get(round));
                }
            }
            open.forEach((number, transaction) -> {
                for (Step step : transaction.steps) {
                    if (step.read) {
                        recorder.read(step.key, step.value);
                    } else {
                        recorder.write(step.key, step.value);
                    }
                }
                recorder.complete(number, transaction.committed ? Outcome.OK : Outcome.FAIL);
            });
        }
        return recorder.history();
    }
}
