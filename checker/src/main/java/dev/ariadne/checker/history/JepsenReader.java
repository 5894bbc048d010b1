package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.edn.Tagged;
import dev.ariadne.checker.edn.TextSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * argument is taken from there. A file may also have one record for each operation, like porcupine's {@code Operation}.
 *
 * <p>Malformed input causes an {@link EdnException} with the line and column, and so does a record whose outcome is not
 * known. {@link ReadOptions#outcome} names the outcomes of such records.
 */
public final class JepsenReader {
    /**
     * An operation that has not completed.
     *
     * @param operation null if its function is omitted
     * @param index its place in {@link #operations}
     * @param paired whether its key was part of its value
     */
    private record Open(@Nullable Operation operation, int index, boolean paired) {}

    private EventSource source;
    private final ReadOptions options;
    private final List<Operation> operations = new ArrayList<>();
    private final RawEvent event = new RawEvent();
    private final Clients clients = new Clients();
    private final Map<Long, Open> open = new LinkedHashMap<>();
    private final TimestampCheck clock = new TimestampCheck();
    private final RecordMembers names;
    private final RecordOutcomes outcomes;
    private final UnusedMembers unused;

    /** Receives the operations instead of {@link #operations}, unless it is null. */
    private @Nullable EventListener listener;

    /** The number of the current event. */
    private int number;

    private long lastIndex = -1;
    private boolean anyInvoked;

    /** Whether some operation has its key only in its completion event, and not in its invocation. */
    private boolean late;

    private JepsenReader(TextSource text, ReadOptions options) {
        this.source = source(text);
        this.options = options;
        names = new RecordMembers(source);
        outcomes = new RecordOutcomes(source, options);
        unused = new UnusedMembers(source, options);
    }

    private static EventSource source(TextSource text) {
        if (text.startsLikeJson()) {
            return new JsonEvents(text);
        }
        EventSource lines = LineEvents.of(text);
        return lines == null ? new EdnEvents(text) : lines;
    }

    /** Like {@link #record(String, InputStream, ReadOptions)}, for a file or a directory of Jepsen's store. */
    public static Recording record(Path file, ReadOptions options) throws IOException {
        return stream(file, options, null);
    }

    /**
     * Like {@link #record(Path, ReadOptions)}, but passes the events to a listener instead of keeping them. The result
     * then has no operations. If the reader must sort the file or split its keys, the result has all operations instead,
     * and the listener receives none.
     */
    @Internal
    public static Recording stream(Path file, ReadOptions options, @Nullable EventListener listener)
            throws IOException {
        Path history = StoreDirectory.history(file);
        try (InputStream in = Files.newInputStream(history)) {
            JepsenReader reader = new JepsenReader(TextSource.of(history.toString(), in), options);
            reader.listener = options.isByTime || options.isKeyed ? null : listener;
            return reader.recording();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Reads a history, and returns it with remarks on how it was interpreted.
     *
     * @param source the input's name in error messages
     */
    public static Recording record(String source, InputStream in, ReadOptions options) throws IOException {
        try {
            return new JepsenReader(TextSource.of(source, in), options).recording();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Reads a file with the options {@link ReadOptions#independent} and {@link ReadOptions#byTime}. */
    public static Recording record(Path file, boolean keyed, boolean byTime) throws IOException {
        return record(file, ReadOptions.DEFAULT.independent(keyed).byTime(byTime));
    }

    /** Reads a stream with the options {@link ReadOptions#independent} and {@link ReadOptions#byTime}. */
    public static Recording record(String source, InputStream in, boolean keyed, boolean byTime) throws IOException {
        return record(source, in, ReadOptions.DEFAULT.independent(keyed).byTime(byTime));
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
        return new JepsenReader(TextSource.of(source, text), ReadOptions.DEFAULT.independent(keyed))
                .recording()
                .history();
    }

    private Recording recording() {
        event.isRecord = true;
        boolean more = source.read(event);
        OperationRecords records = new OperationRecords(source, options);
        if (more && records.isRecord(event)) {
            return records.read(event);
        }
        String repeated = event.becomeEvent();
        if (repeated != null) {
            throw error("an event with " + source.field(repeated) + " twice");
        }
        if (more && options.isByTime) {
            source = SortedEvents.of(source, event.detached());
            more = source.read(event);
        }
        for (; more; more = source.read(event)) {
            event();
            number++;
        }
        outcomes.finish();
        History history = new History(operations);
        if (options.isByTime && !options.keepsSessions) {
            history = Timeline.retimed(history);
        }
        List<String> remarks = new ArrayList<>(clock.remarks());
        remarks.addAll(unused.remarks());
        return new Recording(late ? KeyedValues.apart(history) : history, remarks);
    }

    private void event() {
        checkIndex();
        if (!event.hasProcess()) {
            throw error("an operation without " + source.field("process"));
        }
        Object client = Clients.client(event.process);
        if (client == null) {
            return;
        }
        if (!(client instanceof Long) && !Clients.isName(client)) {
            throw error(source.field("process") + " must be an integer or a name, not " + EdnWriter.excerpt(client));
        }
        long process = clients.number(client);
        String type = String.valueOf(RawEvent.name(event.type));
        boolean tells = type.equals("info") || (event.type == null && !(client instanceof String));
        if (tells && Clients.isName(client) && !open.containsKey(process)) {
            return; // an informational event, not an operation
        }
        long nanos = clock.read(event);
        if (type.equals("invoke")) {
            invoke(process, client, nanos);
        } else {
            complete(process, client, meaning(type), nanos);
        }
    }

    /** Returns the outcome of a completion. An option decides unless Jepsen's type already rules out a success. */
    private Meaning meaning(String type) {
        OutcomeOption option = options.outcome;
        if (option != null && option.uses("type")) {
            return outcomes.stated(option, event.type, event.position);
        }
        return switch (type) {
            case "ok" -> option == null ? Meaning.OK : outcomes.stated(option, option.valueIn(event), event.position);
            case "fail" -> negativeResponse(Meaning.FAIL);
            case "info" -> negativeResponse(Meaning.UNKNOWN);
            default ->
                throw error(source.field("type") + " must be :invoke, :ok, :fail or :info, not "
                        + EdnWriter.excerpt(event.type));
        };
    }

    /** Returns the meaning that the option lists for a missing key or a false comparison, and otherwise that of the type. */
    private Meaning negativeResponse(Meaning ofType) {
        OutcomeOption option = options.outcome;
        Meaning listed = option == null ? null : option.meanings().get(RawEvent.text(option.valueIn(event)));
        return listed == Meaning.MISSING || listed == Meaning.MISMATCH ? listed : ofType;
    }

    private void noteUnused(boolean isFailure) {
        for (int i = 0; i < event.others; i++) {
            String name = event.names[i];
            boolean isUsed = (isFailure && UnusedMembers.explainsFailure(name))
                    || (options.outcome != null && options.outcome.uses(name));
            if (!isUsed && event.values[i] != null) {
                unused.add(name, event.position);
            }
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
        if (options.omitted.contains(RawEvent.text(event.function))) {
            open.put(process, new Open(null, -1, false));
            return;
        }
        noteUnused(false);
        boolean paired = options.isKeyed && !event.hasKey() && event.value != null;
        late |= options.isKeyed && !event.hasKey() && event.value == null;
        Object key = paired ? pair().get(0) : event.key;
        Object input = paired ? pair().get(1) : event.value;
        String function = function(event.function == null && isTransaction(input) ? Transaction.FUNCTION : null);
        Operation operation =
                new Operation(process, key, function, input, Outcome.UNKNOWN, null, new Moment(number, nanos), null);
        operation = client instanceof Long ? operation : operation.named(client);
        anyInvoked = true;
        open.put(process, new Open(operation, operations.size(), paired));
        if (listener == null) {
            operations.add(operation);
        } else {
            listener.invoked(operation);
        }
    }

    private void complete(long process, Object client, Meaning meaning, long nanos) {
        Open invoked = open.remove(process);
        if (invoked == null) {
            String remedy = anyInvoked
                    ? clock.hint()
                    : "; if the invocations are missing, record an invoke event before each request"
                            + ", and if the events are out of order, use --by-time";
            throw error("process " + client + " completes an operation that it never invoked" + remedy);
        }
        Operation operation = invoked.operation;
        if (operation == null) {
            if (event.function != null && !options.omitted.contains(RawEvent.text(event.function))) {
                throw error("process " + client + " completes an operation that it never invoked");
            }
            return;
        }
        String function = function(operation.function());
        if (!operation.function().equals(function)) {
            throw error("process " + client + " invoked " + EdnWriter.excerpt(new Keyword(operation.function()))
                    + " and completes " + EdnWriter.excerpt(new Keyword(function)));
        }
        Outcome outcome = meaning.outcome(function, operation.input());
        noteUnused(meaning != Meaning.OK);
        Object input = operation.input();
        Object output = null;
        if (outcome == Outcome.OK) {
            output = meaning.output(function, answer(operation, invoked.paired));
            rejectMisplacedResult(function, output);
        } else {
            input = fullerInput(input, lateInput(operation, invoked.paired));
        }
        Operation completed = operation.like(operation.key(), input, outcome, output, new Moment(number, nanos));
        if (listener == null) {
            operations.set(invoked.index, completed);
        } else {
            listener.completed(completed);
        }
    }

    /** Prefers the argument of a completion if the invocation had none, or if it adds results to a transaction's steps. */
    private static @Nullable Object fullerInput(@Nullable Object invoked, @Nullable Object completed) {
        boolean addsResults = invoked instanceof List<?> requested
                && completed instanceof List<?> actual
                && isTransaction(actual)
                && TransactionSteps.firstDifference(requested, actual) < 0;
        return invoked == null || addsResults ? completed : invoked;
    }

    /** Rejects an event that has the value of a read, or a false comparison, in the member of a record. */
    private void rejectMisplacedResult(String function, @Nullable Object answer) {
        for (int i = 0; i < event.others; i++) {
            Object output = event.values[i];
            boolean isResult = Meaning.isRead(function)
                    ? answer == null && output != null
                    : function.equals("cas") && Boolean.FALSE.equals(output) && !Boolean.FALSE.equals(answer);
            boolean isOutcome = options.outcome != null && options.outcome.uses(event.names[i]);
            if (isResult && !isOutcome && names.role(event.names[i]) == RecordMembers.Role.OUTPUT) {
                throw error("the event has " + outcomes.describe(event.names[i], output) + "; put the result into "
                        + source.field("value") + ", or name the member with --outcome");
            }
        }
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
