package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.nemesis.IntermittentFault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Follows the connection of one client. It traces the statements, records the transactions, and decides whether a commit loses its response. */
public final class SessionObserver implements Conversation.Listener {
    public final Conversation conversation;
    private final ClientConnection client;
    private final History history;
    private final IntermittentFault fault;

    /** The statements and events that are reported by the output that is currently being processed. */
    private final List<Object> reported = new ArrayList<>();

    private boolean hasCommittedWrites;

    public SessionObserver(ClientConnection client, LongSupplier clock, History history, IntermittentFault fault) {
        this.client = client;
        this.history = history;
        this.fault = fault;
        conversation = new Conversation(clock, history.undecided, this);
    }

    /** Processes the server's next output, and returns false if the connection must be reset instead. */
    public boolean respond(byte[] data) {
        hasCommittedWrites = false;
        conversation.response(data, data.length);
        client.record(data, () -> reported.stream().map(Object::toString).collect(Collectors.joining("; ")));
        reported.clear();
        return !(hasCommittedWrites && client.isOpen() && fault.strikes());
    }

    /** @param detail follows the word "waits" in the trace */
    public void waits(String detail) {
        conversation.backendWaits();
        client.trace(() -> task() + " waits" + detail);
    }

    /** Names the request that the server is working on. */
    public String task() {
        Statement current = conversation.current();
        return current == null ? "a request" : current.task();
    }

    @Override
    public void completed(Statement statement) {
        reported.add(statement);
        history.add(client, statement);
    }

    @Override
    public void transactionEnded(List<Statement> statements, boolean isCommitted, long position) {
        hasCommittedWrites |= isCommitted && statements.stream().anyMatch(Statement::hasWritten);
        history.add(client, statements, isCommitted, position);
    }

    @Override
    public void noted(String text) {
        reported.add(text);
    }
}
