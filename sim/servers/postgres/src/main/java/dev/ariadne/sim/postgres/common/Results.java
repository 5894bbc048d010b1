package dev.ariadne.sim.postgres.common;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the server's responses on a connection of the test, which has at most one request in flight. */
public final class Results {
    private final MessageStream responses = new MessageStream(false);

    /** The rows of the last statement that returns rows. */
    public List<List<@Nullable String>> rows = new ArrayList<>();

    public @Nullable String error;

    /** Whether the response is complete. */
    public boolean isReady;

    /** Whether the request had a statement other than a query. */
    public boolean mayHaveWritten;

    public boolean isInTransaction;
    public int process;

    /** Must be called before each request. */
    public void clear() {
        rows = new ArrayList<>();
        error = null;
        isReady = false;
        mayHaveWritten = false;
    }

    /** Reads the next bytes, and returns whether the response is complete. */
    public boolean add(byte[] data, int length) {
        responses.add(data, length);
        for (Message message; (message = responses.next()) != null; ) {
            switch (message.type) {
                case 'K' -> process = message.readInt();
                case 'T' -> rows = new ArrayList<>();
                case 'D' -> rows.add(message.readTexts());
                case 'C' -> mayHaveWritten |= !message.readString().matches("SELECT.*|SHOW|SET|PREPARE|DEALLOCATE");
                case 'E' -> error = message.readError();
                case 'Z' -> {
                    isReady = true;
                    isInTransaction = message.readChar() != 'I';
                }
                default -> {}
            }
        }
        return isReady;
    }

    public static IllegalStateException failure(String serverName, String sql, String reason) {
        return new IllegalStateException(serverName + " cannot run " + Statement.task(sql) + ": " + reason);
    }

    public static String wouldWait(String event) {
        return "it would wait (" + event
                + "), but no time passes during the test's own statements. Run it in a client instead.";
    }
}
