package dev.ariadne.sim.postgres.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConversationTest implements Conversation.Listener {
    private final Map<String, List<Statement>> undecided = new HashMap<>();
    private final List<String> ends = new ArrayList<>();
    private final Conversation session = connect();

    @Override
    public void transactionEnded(List<Statement> statements, boolean isCommitted, long position) {
        ends.add((isCommitted ? "commit" : "rollback")
                + (statements.stream().anyMatch(Statement::hasWritten) ? " with writes" : ""));
    }

    private Conversation connect() {
        Conversation conversation = new Conversation(() -> 0, undecided, this);
        respond(conversation, 'Z', "I");
        return conversation;
    }

    private static void respond(Conversation conversation, char type, String body) {
        byte[] data = new Message(type, 0, body.getBytes(UTF_8)).encode();
        conversation.response(data, data.length);
    }

    /** Runs a simple query after which the session is idle. */
    private static void query(Conversation conversation, String sql, String... tags) {
        conversation.request(new Message('Q', 0, (sql + "\0").getBytes(UTF_8)));
        List.of(tags).forEach(tag -> respond(conversation, 'C', tag + "\0"));
        respond(conversation, 'Z', "I");
    }

    @Test
    void prepared_transaction_ends_only_with_its_decision_on_any_connection() {
        query(
                session,
                "begin; insert into t values (1); prepare transaction 'a'",
                "BEGIN",
                "INSERT 0 1",
                "PREPARE TRANSACTION");
        query(session, "begin; delete from t; prepare transaction 'b'", "BEGIN", "DELETE 1", "PREPARE TRANSACTION");
        query(session, "begin; prepare transaction 'c'", "BEGIN", "PREPARE TRANSACTION");
        assertThat(ends).isEmpty();

        query(session, "commit prepared 'c'", "COMMIT PREPARED");
        query(session, "rollback prepared 'b'", "ROLLBACK PREPARED");
        query(connect(), "commit prepared 'a'", "COMMIT PREPARED");
        assertThat(ends).containsExactly("commit", "rollback with writes", "commit with writes");
    }

    @Test
    void read_after_a_rollback_does_not_commit_the_writes() {
        query(session, "begin; delete from t; rollback; select 1", "BEGIN", "DELETE 1", "ROLLBACK", "SELECT 1");
        query(session, "rollback; delete from t", "ROLLBACK", "DELETE 1");
        assertThat(ends).containsExactly("rollback with writes", "commit with writes");
    }
}
