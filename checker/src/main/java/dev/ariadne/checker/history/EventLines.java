package dev.ariadne.checker.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes the events of a history in order, one per line. */
final class EventLines implements EventListener {
    /** Formats one event. */
    interface Format {
        /** Appends the event with number {@code index}, without a line terminator. */
        void append(
                StringBuilder line, int index, Operation operation, String type, @Nullable Object value, Moment moment);
    }

    private static final Set<String> REGISTER_FUNCTIONS = Set.of("read", "write", "cas");

    private final Format format;
    private final Appendable out;
    private final StringBuilder line = new StringBuilder();

    /** The number of the next event. */
    private int index;

    private EventLines(Format format, Appendable out) {
        this.format = format;
        this.out = out;
    }

    static String print(History history, Format format) {
        StringBuilder out = new StringBuilder();
        withMissingKeysAsCas(history).replay(new EventLines(format, out));
        return out.toString();
    }

    static void write(History history, Format format, Appendable out) throws IOException {
        try {
            withMissingKeysAsCas(history).replay(new EventLines(format, out));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Replaces each read of a missing register with {@code cas [nil nil]}, which succeeds only on an empty register.
     * Knossos' registers would accept a read of nil in any state.
     */
    private static History withMissingKeysAsCas(History history) {
        if (!history.operations().stream().map(Operation::function).allMatch(REGISTER_FUNCTIONS::contains)) {
            return history;
        }
        List<?> nils = Arrays.asList(null, null);
        return new History(history.operations().stream()
                .map(each -> each.keyWasMissing() ? each.withCall(each.key(), "cas", nils, nils) : each)
                .toList());
    }

    @Override
    public void invoked(Operation operation) {
        line(operation, "invoke", operation.input(), operation.invoked());
    }

    @Override
    public void completed(Operation operation) {
        Moment completed = Objects.requireNonNull(operation.completed());
        switch (operation.outcome()) {
            case OK -> line(operation, "ok", operation.output(), completed);
            case FAIL -> line(operation, "fail", operation.input(), completed);
            case UNKNOWN -> line(operation, "info", operation.input(), completed);
        }
    }

    private void line(Operation operation, String type, @Nullable Object value, Moment moment) {
        line.setLength(0);
        format.append(line, index++, operation, type, value, moment);
        try {
            out.append(line).append('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
