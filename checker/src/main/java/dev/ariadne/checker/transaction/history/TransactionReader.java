package dev.ariadne.checker.transaction.history;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.history.EventListener;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenReader;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.ReadOptions;
import dev.ariadne.checker.history.Recording;
import dev.ariadne.checker.history.Timeline;
import dev.ariadne.checker.history.TransactionSteps;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Extracts transactions from histories of operations. An operation's value is a list of steps: {@code [:r key value]},
 * {@code [:append key element]} or {@code [:w key value]}, with keywords or strings as names. The completion repeats the
 * steps of the invocation, with the results of the reads. In a transaction that did not end with {@code :ok}, a read of nil has an unknown result.
 */
public final class TransactionReader {
    /** The number of bytes used to detect a file's format. */
    private static final int BEGINNING = 4096;

    private final TransactionRecorder recorder;
    private final ObjectKind kind;

    /** A transaction that has not completed, with its number in the recorder. */
    private record Open(Operation operation, int number) {}

    /** The open transactions by their invocation events. */
    private final Map<Integer, Open> open = new LinkedHashMap<>();

    private TransactionReader(ObjectKind kind) {
        this.kind = kind;
        this.recorder = new TransactionRecorder(kind);
    }

    /**
     * Reads the transactions in a file, in any format of {@link JepsenReader}. Only {@code :process}, {@code :type} and
     * {@code :value} are required. Register histories may also be in DBCop's text or JSON, or in Plume's format, with a
     * line {@code w(key,value,session,transaction)} for each step. The result is valid for every level.
     */
    public static TransactionHistory read(Path file, ObjectKind kind) throws IOException {
        return read(file, kind, false);
    }

    /** Like {@link #read(Path, ObjectKind)}, and sorts the events by time if {@code byTime} is true. */
    public static TransactionHistory read(Path file, ObjectKind kind, boolean byTime) throws IOException {
        return read(file, kind, ReadOptions.DEFAULT.byTime(byTime).keepingSessions(), true);
    }

    /** Like {@link #read(Path, ObjectKind)}, with options. A level without real time needs {@link ReadOptions#keepingSessions}. */
    public static TransactionHistory read(Path file, ObjectKind kind, ReadOptions options) throws IOException {
        return read(file, kind, options, false);
    }

    private static TransactionHistory read(Path file, ObjectKind kind, ReadOptions options, boolean isForAnyLevel)
            throws IOException {
        TransactionHistory sessions =
                kind == ObjectKind.RW_REGISTER && Files.isRegularFile(file) ? sessions(file) : null;
        if (sessions != null) {
            return sessions;
        }
        TransactionReader reader = new TransactionReader(kind);
        Recording recording = JepsenReader.stream(file, options, reader.new Events());
        if (isForAnyLevel) {
            // The recording has operations only if they were ordered by their timestamps.
            History retimed = Timeline.retimed(recording.history());
            if (!retimed.equals(recording.history())) {
                reader.recorder.inRealTime = of(new Recording(retimed, recording.remarks()), kind);
            }
        }
        return reader.finish(recording);
    }

    /** Reads a file that has sessions but no times. Returns null if the file has a different format. */
    private static @Nullable TransactionHistory sessions(Path file) throws IOException {
        String beginning;
        try (InputStream in = Files.newInputStream(file)) {
            beginning = new String(in.readNBytes(BEGINNING), StandardCharsets.UTF_8);
        }
        return SessionHistories.has(beginning) ? SessionHistories.read(file.toString(), Files.readString(file)) : null;
    }

    /** Converts a history. Throws IllegalArgumentException if an operation is not a transaction. */
    public static TransactionHistory of(History history, ObjectKind kind) {
        return of(new Recording(history, List.of()), kind);
    }

    /** Like {@link #of(History, ObjectKind)}, and keeps the remarks on how the history was read. */
    public static TransactionHistory of(Recording recording, ObjectKind kind) {
        return new TransactionReader(kind).finish(recording);
    }

    /** Adds the operations of a recording, and ends the transactions that have never completed. */
    private TransactionHistory finish(Recording recording) {
        recording.history().replay(new Events());
        for (Open each : open.values()) {
            steps(each.operation);
            recorder.abandon(each.number);
        }
        recorder.remarks = recording.remarks();
        return recorder.history();
    }

    private final class Events implements EventListener {
        @Override
        public void invoked(Operation operation) {
            int event = operation.invoked().event();
            recorder.skipTo(event);
            open.put(event, new Open(operation, recorder.invoke(operation.process(), operation.clientId())));
        }

        @Override
        public void completed(Operation operation) {
            Open invoked =
                    Objects.requireNonNull(open.remove(operation.invoked().event()));
            recorder.skipTo(Objects.requireNonNull(operation.completed()).event());
            steps(operation);
            recorder.complete(invoked.number, operation.outcome());
        }
    }

    private void steps(Operation operation) {
        Object value = TransactionSteps.of(operation);
        if (!(value instanceof List<?> steps)) {
            throw malformed(operation, "a transaction must be a list of steps, not " + EdnWriter.excerpt(value));
        }
        for (Object each : steps) {
            if (!(each instanceof List<?> step) || step.size() != 3) {
                throw malformed(
                        operation,
                        "a step must be [:r key value] or [" + write() + " key value], not " + EdnWriter.excerpt(each));
            }
            step(operation, step);
        }
    }

    private String write() {
        return kind == ObjectKind.LIST_APPEND ? ":append" : ":w";
    }

    private void step(Operation operation, List<?> step) {
        Object key = step.get(1);
        Object value = step.get(2);
        switch (String.valueOf(name(step.get(0)))) {
            case "r", "read" -> {
                if (value == null && operation.outcome() != Outcome.OK) {
                    recorder.readUnknown(key);
                } else if (operation.ok() && operation.output() == null) {
                    throw malformed(operation, "the response has no steps, so the results of the reads are missing");
                } else if (kind == ObjectKind.LIST_APPEND && value != null && !(value instanceof List<?>)) {
                    throw malformed(
                            operation,
                            "a read of a list returned " + EdnWriter.excerpt(value)
                                    + "; use --model rw-register for registers");
                } else {
                    recorder.read(key, value);
                }
            }
            case "append" -> {
                if (kind != ObjectKind.LIST_APPEND) {
                    throw malformed(operation, "registers have no :append; use --model list-append for lists");
                }
                recorder.write(key, value);
            }
            case "w", "write" -> {
                if (kind != ObjectKind.RW_REGISTER) {
                    throw malformed(operation, "lists have no :w; use --model rw-register for registers");
                }
                recorder.write(key, value);
            }
            default ->
                throw malformed(
                        operation, "a step must be :r or " + write() + ", not " + EdnWriter.excerpt(step.get(0)));
        }
    }

    private static @Nullable String name(@Nullable Object value) {
        return value instanceof Keyword keyword ? keyword.name() : value instanceof String string ? string : null;
    }

    private static IllegalArgumentException malformed(Operation operation, String cause) {
        return new IllegalArgumentException(
                "event " + operation.invoked().event() + " of process " + operation.client() + ": " + cause);
    }
}
