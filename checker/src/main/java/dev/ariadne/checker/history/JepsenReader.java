package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.edn.Tagged;
import dev.ariadne.checker.edn.TextSource;
import dev.ariadne.checker.history.RecordedResponse.FileFacts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history in Jepsen's format, in which a client's {@code invoke} event is followed by its {@code ok},
 * {@code fail} or {@code info} event. The input is streamed and may have any length.
 *
 * <p><b>EDN</b> events are maps or tagged records with {@code :process}, {@code :type}, {@code :f}, {@code :value}, and
 * optionally {@code :time} and {@code :index}. They are in one vector or list, or at the top level. An operation's key
 * is either part of its value, {@code [key value]}, or in {@code :key}, as porcupine writes it.
 *
 * <p><b>JSON</b> events are objects with the same members, one per line or in an array. Names are strings, and
 * {@code key} is null or absent if there is only one object:
 *
 * <pre>{@code
 * {"process":0,"type":"invoke","f":"write","value":7,"time":1200,"index":0,"key":"x"}
 * {"process":0,"type":"ok","f":"write","value":7,"time":3400,"index":1,"key":"x"}
 * }</pre>
 *
 * <p>Events of the nemesis or of process nil are numbered but are not operations. The same applies to an {@code info}
 * event of a named process that has no open operation. If only the completion has the argument, as for a dequeue, the
 * argument is taken from there. Malformed input causes an {@link EdnException} with the line and column. So does a
 * record or a JSON event whose result the reader would certainly misread. An outcome that is merely ambiguous causes a
 * warning, which only the methods named {@code record} return.
 */
public final class JepsenReader {
    /** An operation that has not completed. {@code paired} is true if its key was part of its value. */
    private record Open(int id, boolean paired) {}

    /** The valid event types. */
    static final List<String> TYPES = List.of("invoke", "ok", "fail", "info");

    private EventSource source;
    private final boolean keyed;
    private final boolean byTime;
    private final Recorder recorder = new Recorder();
    private final RawEvent event = new RawEvent();
    private final Clients clients = new Clients();
    private final Map<Long, Open> open = new LinkedHashMap<>();
    private final TimestampCheck clock = new TimestampCheck();

    /** Caches {@link OutcomeSignal#canContradictSuccess}, because most events have the same fields. */
    private final Map<String, Boolean> outcomeFields = new HashMap<>();

    /** The arguments that are maps. A write that returns one of them returns data, such as the previous value. */
    private final Set<Object> writtenMaps = new HashSet<>();

    /** The first warning for each outcome. A harmless warning thus cannot replace one about an indeterminate operation. */
    private final Map<Outcome, String> warnings = new LinkedHashMap<>();

    private long lastIndex = -1;
    private boolean anyInvoked;

    /** Whether some operation has its key only in its completion event, and not in its invocation. */
    private boolean late;

    private JepsenReader(EventSource source, boolean keyed, boolean byTime) {
        this.source = source;
        this.keyed = keyed;
        this.byTime = byTime;
    }

    private static EventSource source(TextSource text) {
        if (text.startsLikeJson()) {
            return new JsonEvents(text);
        }
        EventSource lines = LineEvents.of(text);
        return lines == null ? new EdnEvents(text) : lines;
    }

    /** Like {@link #record(String, InputStream, boolean, boolean)}, for a file or a directory of Jepsen's store. */
    public static Recording record(Path file, boolean keyed, boolean byTime) throws IOException {
        return readings(file, keyed, byTime).usual();
    }

    /** Like {@link #record(Path, boolean, boolean)}, with all plausible readings. */
    @Internal
    public static Readings readings(Path file, boolean keyed, boolean byTime) throws IOException {
        Path history = StoreDirectory.history(file);
        try (InputStream in = Files.newInputStream(history)) {
            return readings(history.toString(), in, keyed, byTime);
        }
    }

    /**
     * Reads a history, and returns it with remarks on how it was interpreted.
     *
     * @param source the input's name in error messages
     * @param keyed whether values are pairs {@code [key value]} in events without a separate key
     * @param byTime whether to sort the events by time
     */
    public static Recording record(String source, InputStream in, boolean keyed, boolean byTime) throws IOException {
        return readings(source, in, keyed, byTime).usual();
    }

    /** Like {@link #record(String, InputStream, boolean, boolean)}, with all plausible readings. */
    @Internal
    public static Readings readings(String source, InputStream in, boolean keyed, boolean byTime) throws IOException {
        try {
            return new JepsenReader(source(TextSource.of(source, in)), keyed, byTime).readings();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Reads the history in a file or in a directory of Jepsen's store.
     *
     * @param keyed whether values are pairs {@code [key value]} in events without a separate key
     */
    public static History read(Path file, boolean keyed) throws IOException {
        return record(file, keyed, false).history();
    }

    /** Reads a history from a stream. {@code source} is its name in error messages. */
    public static History read(String source, InputStream in, boolean keyed) throws IOException {
        return record(source, in, keyed, false).history();
    }

    /** Parses a history. {@code source} is its name in error messages. */
    public static History parse(String source, String text, boolean keyed) {
        return new JepsenReader(source(TextSource.of(source, text)), keyed, false)
                .readings()
                .usual()
                .history();
    }

    private Readings readings() {
        OperationRecords.StrictEvents strict = null;
        event.keepOthers();
        boolean more = source.read(event);
        if (more && OperationRecords.isOne(event)) {
            OperationRecords.Events events = OperationRecords.of(source, event.detached(), warnings::putIfAbsent);
            source = events.usual();
            strict = events.strict();
            more = source.read(event);
        } else if (more && byTime) {
            source = SortedEvents.of(source, event.detached());
            more = source.read(event);
        }
        event.forgetOthers();
        Recording usual = recording(more);
        return new Readings(
                usual,
                strict == null ? null : strictReading(strict),
                warnings.values().stream().findFirst().orElse(null));
    }

    /** Returns null if the reading is malformed, and therefore not plausible. */
    private Readings.@Nullable Strict strictReading(OperationRecords.StrictEvents strict) {
        JepsenReader reader = new JepsenReader(strict.events(), keyed, false);
        try {
            return new Readings.Strict(
                    reader.recording(reader.source.read(reader.event)),
                    strict.doubt(),
                    strict.addsSuccesses(),
                    strict.isProbable());
        } catch (EdnException e) {
            return null;
        }
    }

    /** Reads the remaining events. {@code hasEvent} says whether {@link #event} holds the first of them. */
    private Recording recording(boolean hasEvent) {
        for (boolean more = hasEvent; more; more = source.read(event)) {
            event();
        }
        History history = recorder.history();
        List<String> remarks = new ArrayList<>(clock.remarks());
        warnings.values().forEach(warning -> remarks.add("warning: " + warning));
        return new Recording(late ? KeyedValues.apart(history) : history, remarks);
    }

    private void warnAboutSuccess(String text) {
        warnings.putIfAbsent(Outcome.OK, text);
    }

    private void event() {
        checkIndex();
        if (!event.hasProcess()) {
            throw error("an operation without " + source.field("process"));
        }
        Object client = Clients.client(event.process);
        if (client == null) {
            recorder.skipEvent();
            return;
        }
        if (!(client instanceof Long) && !Clients.isName(client)) {
            throw error(source.field("process") + " must be an integer or a name, not " + EdnWriter.excerpt(client));
        }
        long process = clients.number(client);
        String type = String.valueOf(RawEvent.name(event.type));
        boolean tells = type.equals("info") || (event.type == null && !(client instanceof String));
        if (tells && Clients.isName(client) && !open.containsKey(process)) {
            recorder.skipEvent(); // an informational event, not an operation
            return;
        }
        long nanos = clock.read(event);
        switch (type) {
            case "invoke" -> invoke(process, client, nanos);
            case "ok" -> complete(process, client, Outcome.OK, nanos);
            case "fail" -> complete(process, client, Outcome.FAIL, nanos);
            case "info" -> complete(process, client, Outcome.UNKNOWN, nanos);
            default ->
                throw error(source.field("type") + " must be :invoke, :ok, :fail or :info, not "
                        + EdnWriter.excerpt(event.type));
        }
    }

    /** Returns the event's function, or {@code implied} if the event has none. */
    private String function(@Nullable String implied) {
        String function = event.function == null ? implied : RawEvent.name(event.function);
        if (function != null) {
            return function;
        }
        throw error(
                event.function == null
                        ? "the invocation has no " + source.field("f") + "; add the function, such as read or write"
                        : source.field("f") + " must be a keyword, not " + EdnWriter.excerpt(event.function));
    }

    /** Elle does not require {@code :f} on a transaction, whose value is a list of steps such as {@code [:r key value]}. */
    private static boolean isTransaction(@Nullable Object value) {
        return value instanceof List<?> steps
                && steps.stream().allMatch(step -> step instanceof List<?> parts && parts.size() == 3);
    }

    /** Rejects a file whose event order contradicts its indices, because the verdict depends on that order. */
    private void checkIndex() {
        if (event.index instanceof Long index && index >= 0) {
            if (index <= lastIndex) {
                throw error(source.field("index") + " " + index + " after " + source.field("index") + " " + lastIndex
                        + "; if the file is out of order, use --by-time to sort events by time");
            }
            lastIndex = index;
        }
    }

    private void invoke(long process, Object client, long nanos) {
        if (open.containsKey(process)) {
            throw error("process " + client + " invokes while its last operation is open" + clock.hint());
        }
        boolean paired = keyed && !event.hasKey() && event.value != null;
        late |= keyed && !event.hasKey() && event.value == null;
        Object key = paired ? pair().get(0) : event.key;
        Object input = paired ? pair().get(1) : event.value;
        String function = function(isTransaction(input) ? Transaction.FUNCTION : null);
        int id = recorder.invoke(process, key, function, input, nanos);
        anyInvoked = true;
        if (input instanceof Map) {
            writtenMaps.add(input);
        }
        if (!(client instanceof Long)) {
            recorder.name(id, client);
        }
        open.put(process, new Open(id, paired));
    }

    private void complete(long process, Object client, Outcome outcome, long nanos) {
        Open invoked = open.remove(process);
        if (invoked == null) {
            String remedy = anyInvoked
                    ? clock.hint()
                    : "; if the invocations are missing, record an invoke event before each request"
                            + ", and if the events are out of order, use --by-time";
            throw error("process " + client + " completes an operation that it never invoked" + remedy);
        }
        Operation operation = recorder.operation(invoked.id);
        String function = function(operation.function());
        if (!operation.function().equals(function)) {
            throw error("process " + client + " invoked " + EdnWriter.excerpt(new Keyword(operation.function()))
                    + " and completes " + EdnWriter.excerpt(new Keyword(function)));
        }
        if (outcome == Outcome.OK) {
            Object answer = answer(operation, invoked.paired);
            checkSuccess(operation, answer);
            recorder.complete(invoked.id, outcome, answer, nanos);
        } else {
            recorder.completeWithoutAnswer(invoked.id, outcome, lateInput(operation, invoked.paired), nanos);
        }
    }

    /**
     * Warns about an {@code ok} event that also reports an error. Jepsen defines that the type decides, and its clients
     * attach harmless errors to successful operations. A JSON event is rejected if it states that it had no effect.
     */
    private void checkSuccess(Operation operation, @Nullable Object answer) {
        boolean isWrite = operation.input() != null && RecordedResponse.UPDATES.contains(operation.function());
        if (isWrite && answer instanceof Map && !writtenMaps.contains(answer)) {
            event.set("output", answer);
        }
        Object flag = answer instanceof List<?> parts && !parts.isEmpty() ? parts.get(0) : answer;
        boolean isSwap = operation.function().equals("cas") && !Boolean.FALSE.equals(flag);
        if (event.extras.isEmpty() || !(isSwap || hasOutcomeField())) {
            return;
        }
        FileFacts facts = new FileFacts(
                Collections.singleton(operation.input()),
                Set.of("ok"),
                false,
                Set.of(),
                (function, member) ->
                        OperationRecords.READS.contains(function) && OutcomeSignal.isEffectFlag(member.name()),
                new TreeMap<>());
        RecordedResponse response = new RecordedResponse(source, event, operation.function(), facts);
        String denial = response.denialOfSuccess(answer);
        if (denial == null) {
            response.requireValue();
            if (isSwap) {
                checkSwap(response, answer);
            }
            return;
        }
        String cause = "an event of type ok also has " + denial;
        String remedy = "use the type fail if the operation had no effect, and info if its outcome is unknown";
        if (!(event.type instanceof Keyword) && response.deniesEffect()) {
            throw error(cause + "; " + remedy + ", or remove the member");
        }
        warnAboutSuccess(error(cause).getMessage() + "; all such events count as successful, so " + remedy);
    }

    /**
     * Handles an {@code ok} event of a compare-and-set with a member that may say that it did not swap. The type decides
     * in Jepsen's convention, so only a JSON event whose value states a false comparison is rejected.
     */
    private void checkSwap(RecordedResponse response, @Nullable Object answer) {
        RecordedResponse.Member doubt = response.doubtAboutSwap();
        if (doubt == null) {
            return;
        }
        String cause = response.text(doubt) + " in this cas of type ok may be the result of the comparison";
        String remedy = "use the type fail or the value false if the comparison was false";
        if (answer instanceof Map && UnknownMembers.statesMismatch(doubt) && !(event.type instanceof Keyword)) {
            throw error(cause + "; " + remedy);
        }
        warnAboutSuccess(error(cause).getMessage() + "; all such events count as swaps, so " + remedy);
    }

    private boolean hasOutcomeField() {
        return event.extras.entrySet().stream()
                .filter(field -> field.getValue() != null && !"".equals(field.getValue()))
                .anyMatch(field -> outcomeFields.computeIfAbsent(field.getKey(), OutcomeSignal::canContradictSuccess));
    }

    private @Nullable Object answer(Operation operation, boolean paired) {
        checkKey(operation, paired ? pair().get(0) : event.hasKey() ? event.key : operation.key());
        return paired ? pair().get(1) : event.value;
    }

    /** Returns the argument given in a {@code fail} or {@code info} completion, or null if it has none. */
    private @Nullable Object lateInput(Operation operation, boolean paired) {
        if (!paired) {
            checkKey(operation, event.hasKey() ? event.key : operation.key());
            return event.value;
        }
        if (!(untagged(event.value) instanceof List<?>)) {
            return null;
        }
        checkKey(operation, pair().get(0));
        return pair().get(1);
    }

    private void checkKey(Operation operation, @Nullable Object key) {
        if (!Objects.equals(key, operation.key())) {
            throw error("process " + operation.client() + " invoked on key " + EdnWriter.excerpt(operation.key())
                    + " and completes on key " + EdnWriter.excerpt(key));
        }
    }

    private List<?> pair() {
        if (untagged(event.value) instanceof List<?> pair && pair.size() == 2) {
            return pair;
        }
        throw error(source.field("value") + " must be a pair [key value], not " + EdnWriter.excerpt(event.value));
    }

    private static @Nullable Object untagged(@Nullable Object value) {
        return value instanceof Tagged tagged ? tagged.value() : value;
    }

    private EdnException error(String cause) {
        return source.error(event.position, cause);
    }
}
