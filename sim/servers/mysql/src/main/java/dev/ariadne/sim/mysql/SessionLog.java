package dev.ariadne.sim.mysql;

import dev.ariadne.sim.observe.CommitLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the transactions of one connection at the server, for the report of a failure. */
final class SessionLog implements CommitLog {
    private static final Pattern COMMIT = statement("commit|begin|start\\s+transaction");
    private static final Pattern ROLLBACK = statement("(xa\\s+)?rollback|xa\\s+prepare");
    private static final Pattern WRITE = statement("insert|update|delete|replace");
    private static final String DEADLOCK = "ERROR 1213 ";

    private final long connection;
    private final LongSupplier clock;
    private final List<Commit> commits = new ArrayList<>();
    private final List<Request> open = new ArrayList<>();
    private boolean commitsEachStatement = true;

    /** The request that has no complete response yet. */
    private @Nullable Request pending;

    SessionLog(long connection, LongSupplier clock) {
        this.connection = connection;
        this.clock = clock;
    }

    private static Pattern statement(String keywords) {
        return Pattern.compile("(?is)\\s*(?>/\\*.*?\\*/\\s*)*(" + keywords + ")\\b");
    }

    void request(String sql, String parameters) {
        pending = new Request(
                connection,
                Long.MAX_VALUE,
                clock.getAsLong(),
                sql,
                "no response",
                sql + " " + parameters,
                WRITE.matcher(sql).lookingAt());
    }

    void response(Response response) {
        Request sent = pending;
        pending = response.hasMore ? sent : null;
        if (sent == null || (response.error != null && !response.error.startsWith(DEADLOCK))) {
            return;
        }
        if (response.error != null || ROLLBACK.matcher(sent.text()).lookingAt()) {
            open.clear(); // after a rollback to a savepoint, this omits some committed statements
        } else {
            open.add(new Request(
                    connection,
                    sent.position(),
                    sent.receivedAt(),
                    sent.text(),
                    response.describe(),
                    sent.data(),
                    response.affectedRows > 0));
            if (!response.isInTransaction || COMMIT.matcher(sent.text()).lookingAt()) {
                commits.add(new Commit(List.copyOf(open), Outcome.COMMITTED));
                open.clear();
            }
        }
        commitsEachStatement = response.isAutocommit && !response.isInTransaction;
    }

    /** The server cannot send its response on a connection that has been reset, so the outcome of the last commit can be unknown. */
    @Override
    public List<Commit> commits() {
        List<Commit> all = new ArrayList<>(commits);
        if (pending != null
                && (commitsEachStatement || COMMIT.matcher(pending.text()).lookingAt())) {
            List<Request> requests = new ArrayList<>(open);
            requests.add(pending);
            all.add(new Commit(requests, Outcome.UNKNOWN));
        }
        return all;
    }
}
