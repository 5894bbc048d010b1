package dev.ariadne.sim.postgres.common;

import java.nio.BufferUnderflowException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Observes both directions of a connection, matches responses with statements, and detects the ends of transactions. It changes no data. */
public final class Conversation {
    /** Receives the statements, results and other events that are decoded from the messages. */
    interface Listener {
        default void sent(Statement statement) {}

        default void completed(Statement statement) {}

        /** @param position the offset in the server's stream of the message that acknowledges the end */
        default void transactionEnded(List<Statement> statements, boolean isCommitted, long position) {}

        /** Receives an event that is not a statement or its result, such as a notification. */
        default void noted(String text) {}
    }

    /** A prepared statement. Drivers request its description only once. */
    private static final class Prepared {
        final String sql;
        List<Integer> parameterTypes;
        List<String> columns = List.of();
        List<Integer> columnTypes = List.of();

        Prepared(String sql, List<Integer> parameterTypes) {
            this.sql = sql;
            this.parameterTypes = parameterTypes;
        }
    }

    private record Portal(Prepared prepared, List<Value> parameters, List<Integer> resultFormats) {
        static Portal of(Prepared prepared) {
            return new Portal(prepared, List.of(), List.of());
        }
    }

    /** A request that has no response yet. Its type is the type of its message: Query, Execute, Describe or Sync. */
    private record Request(
            char type, Portal portal, @Nullable Statement statement) {}

    private static final Portal UNKNOWN = Portal.of(new Prepared("(unknown)", List.of()));

    private final LongSupplier clock;
    private final Map<String, List<Statement>> undecided;
    private final Listener listener;
    private final MessageStream responses = new MessageStream(false);
    private final Map<String, Prepared> prepared = new HashMap<>();
    private final Map<String, Portal> portals = new HashMap<>();
    private final ArrayDeque<Request> pending = new ArrayDeque<>();
    private List<Statement> transaction = new ArrayList<>();

    /** Whether an error has occurred since the server was last ready. */
    private boolean hasFailed;

    private int encryptionRequests;
    private boolean isEstablished;
    private byte[] cancelKey = {};

    /** @param undecided the statements of the server's prepared transactions by identifier; any connection can end such a transaction */
    Conversation(LongSupplier clock, Map<String, List<Statement>> undecided, Listener listener) {
        this.undecided = undecided;
        this.clock = clock;
        this.listener = listener;
    }

    /** Returns the statement that the server is working on, or null. */
    public @Nullable Statement current() {
        return pending.stream()
                .map(Request::statement)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Records that the backend waits. Any statement without a response may be the one that waits, because the backend buffers its output. */
    void backendWaits() {
        for (Request request : pending) {
            if (request.statement != null) {
                request.statement.hasWaited = true;
            }
        }
    }

    /** Returns the secret with which the client can cancel a statement. */
    public byte[] cancelKey() {
        return cancelKey;
    }

    /** Processes a message from the client. Returns the SQL text that the message introduces, or null. */
    public @Nullable String request(Message message) {
        try {
            switch (message.type) {
                case Message.STARTUP -> startUp(message);
                case 'Q' -> {
                    String sql = message.readString();
                    execute(message, Portal.of(new Prepared(sql, List.of())));
                    return sql;
                }
                case 'P' -> {
                    String name = message.readString();
                    String sql = message.readString();
                    prepared.put(name, new Prepared(sql, message.readIntegers(false)));
                    return sql;
                }
                case 'B' -> portals.put(message.readString(), bind(message));
                case 'D' -> pending.add(new Request('D', described(message), null));
                case 'E' -> execute(message, portals.getOrDefault(message.readString(), UNKNOWN));
                case 'C' -> (message.readChar() == 'S' ? prepared : portals).remove(message.readString());
                case 'S', 'F' -> pending.add(new Request('S', UNKNOWN, null));
                case 'X' -> listener.noted("disconnect");
                default -> {}
            }
        } catch (BufferUnderflowException e) {
            listener.noted("malformed message"); // the server reports it
        }
        return null;
    }

    private void startUp(Message message) {
        if (message.requestsEncryption()) {
            encryptionRequests++;
            listener.noted("request encryption");
        } else if (message.readInt() == Message.CANCEL_REQUEST) {
            listener.noted("cancel the statement of process " + message.readInt());
        } else {
            Map<String, String> parameters = message.readParameters();
            String user = parameters.getOrDefault("user", "");
            listener.noted("connect to " + parameters.getOrDefault("database", user) + " as " + user);
        }
    }

    private Portal bind(Message message) {
        Prepared statement = prepared.getOrDefault(message.readString(), new Prepared("(unknown)", List.of()));
        List<Integer> formats = message.readIntegers(true);
        List<Value> parameters = values(message, statement.parameterTypes, formats);
        return new Portal(statement, parameters, message.readIntegers(true));
    }

    private static List<Value> values(Message message, List<Integer> types, List<Integer> formats) {
        List<Value> values = new ArrayList<>();
        for (byte[] bytes : message.readValues()) {
            int index = values.size();
            boolean isBinary = !formats.isEmpty() && formats.get(Math.min(index, formats.size() - 1)) == 1;
            values.add(new Value(index < types.size() ? types.get(index) : 0, isBinary, bytes));
        }
        return values;
    }

    private Portal described(Message message) {
        if (message.readChar() == 'P') {
            return portals.getOrDefault(message.readString(), UNKNOWN);
        }
        Prepared statement = prepared.get(message.readString());
        return statement == null ? UNKNOWN : Portal.of(statement);
    }

    private void execute(Message message, Portal portal) {
        Statement statement =
                new Statement(portal.prepared.sql, portal.parameters, message.position, clock.getAsLong());
        pending.add(new Request(message.type, portal, statement));
        listener.sent(statement);
    }

    /** Processes the next bytes from the server. */
    void response(byte[] data, int length) {
        responses.add(data, length);
        while (encryptionRequests > 0 && responses.skipByte()) {
            encryptionRequests--;
            listener.noted("encryption declined");
        }
        for (Message message; (message = responses.next()) != null; ) {
            try {
                response(message, pending.peek());
            } catch (BufferUnderflowException e) {
                listener.noted("malformed message");
            }
        }
    }

    private void response(Message message, @Nullable Request request) {
        Statement statement = request == null ? null : request.statement;
        switch (message.type) {
            case 'K' -> {
                listener.noted("connected to process " + message.readInt());
                cancelKey = message.readRest();
            }
            case 'A' -> {
                message.readInt();
                listener.noted("notification on " + message.readString() + ": " + message.readString());
            }
            case 'E' -> fail(message.readError());
            case 'Z' -> ready(message);
            case 't', 'T', 'n' -> {
                if (request != null && !request.portal.equals(UNKNOWN)) {
                    describe(message, request.portal.prepared);
                }
                if (request != null && request.type == 'D' && message.type != 't') {
                    pending.remove();
                }
            }
            case 'G' -> pending.removeIf(next -> next.type == 'S'); // the server ignores Sync until COPY ends
            default -> {
                if (request != null && statement != null) {
                    result(message, request, statement);
                }
            }
        }
    }

    private static void describe(Message message, Prepared statement) {
        if (message.type == 't') {
            statement.parameterTypes = message.readIntegers(false);
        } else if (message.type == 'T') {
            statement.columns = new ArrayList<>();
            statement.columnTypes = new ArrayList<>();
            for (int count = message.readShort(); count > 0; count--) {
                statement.columns.add(message.readString());
                message.readInt(); // table
                message.readShort(); // column number
                statement.columnTypes.add(message.readInt());
                message.readShort(); // size
                message.readInt(); // modifier
                message.readShort(); // format
            }
        }
    }

    private void result(Message message, Request request, Statement statement) {
        Portal portal = request.portal;
        if (message.type == 'D') {
            statement.columns = portal.prepared.columns;
            statement.addRow(values(message, portal.prepared.columnTypes, portal.resultFormats));
        } else if (message.type == 'C') {
            statement.addTag(message.readString());
        }
        boolean isComplete = message.type == 'C' || message.type == 'I' || message.type == 's';
        if (isComplete && request.type == 'E') {
            pending.remove();
            complete(statement, message.position);
        }
    }

    private void complete(Statement statement, long position) {
        statement.completedAt = clock.getAsLong();
        transaction.add(statement);
        listener.completed(statement);
        switch (statement.ending) {
            case "COMMIT" -> endTransaction(true, position);
            case "ROLLBACK" -> {
                if (SqlToken.split(statement.sql).stream().noneMatch(token -> token.is("to"))) {
                    endTransaction(false, position);
                }
            }
            case "PREPARE TRANSACTION" -> {
                undecided.put(statement.transactionId(), transaction);
                transaction = new ArrayList<>();
            }
            case "COMMIT PREPARED", "ROLLBACK PREPARED" -> {
                transaction.addAll(
                        0, Objects.requireNonNullElse(undecided.remove(statement.transactionId()), List.of()));
                endTransaction(statement.ending.startsWith("COMMIT"), position);
            }
            default -> {}
        }
    }

    /** After an error, the server skips all requests until the next Sync. */
    private void fail(String error) {
        hasFailed = true;
        Statement failed = null;
        while (!pending.isEmpty() && "ED".indexOf(pending.element().type) >= 0) {
            Statement skipped = pending.remove().statement;
            failed = failed == null ? skipped : failed;
        }
        if (failed == null && !pending.isEmpty() && pending.element().type == 'Q') {
            failed = pending.remove().statement;
            pending.push(new Request('S', UNKNOWN, null));
        }
        if (failed == null) {
            listener.noted(error);
        } else {
            failed.error = error;
            complete(failed, 0);
        }
    }

    private void ready(Message message) {
        // The first ReadyForQuery responds to the startup message.
        while (isEstablished && !pending.isEmpty()) {
            Request request = pending.remove();
            if (request.type == 'Q') {
                complete(Objects.requireNonNull(request.statement), message.position);
            }
            if (request.type == 'Q' || request.type == 'S') {
                break;
            }
        }
        isEstablished = true;
        if (message.readChar() == 'I') {
            endTransaction(!hasFailed, message.position);
        }
        hasFailed = false;
    }

    private void endTransaction(boolean isCommitted, long position) {
        if (!transaction.isEmpty()) {
            listener.transactionEnded(transaction, isCommitted, position);
            transaction = new ArrayList<>();
        }
    }
}
