package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.world.ProtocolDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** Shows the data of a connection as statements and results, in the trace and on the page. It also detects the commits for the sweep. */
public final class SqlDecoder implements ProtocolDecoder, Conversation.Listener {
    private static final int TEXT_MAX = 1_000;

    private final MessageStream requests = new MessageStream(true);
    private final Conversation conversation = new Conversation(() -> 0, new HashMap<>(), this);
    private final List<String> parts = new ArrayList<>();
    private boolean hasCommitted;

    @Override
    public String request(byte[] data, int length) {
        requests.add(data, length);
        for (Message message; (message = requests.next()) != null; ) {
            conversation.request(message);
        }
        return takeText();
    }

    @Override
    public String response(byte[] data, int length) {
        hasCommitted = false;
        conversation.response(data, length);
        return takeText();
    }

    @Override
    public boolean mayHaveCommitted() {
        return hasCommitted;
    }

    private String takeText() {
        String text = Texts.clip(String.join("; ", parts), TEXT_MAX);
        parts.clear();
        return text;
    }

    @Override
    public void sent(Statement statement) {
        String text = statement.text();
        parts.add(text.isEmpty() ? "(empty statement)" : text);
    }

    @Override
    public void completed(Statement statement) {
        parts.add(statement.result());
        hasCommitted |= statement.mayHaveCommittedMidway() || statement.ending.equals("PREPARE TRANSACTION");
    }

    @Override
    public void transactionEnded(List<Statement> statements, boolean isCommitted, long position) {
        hasCommitted |= isCommitted && statements.stream().anyMatch(Statement::mayHaveWritten);
    }

    @Override
    public void noted(String text) {
        parts.add(text);
    }
}
