package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.engine.cause.CallSites;
import dev.ariadne.sim.engine.cause.CallSites.Call;
import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.observe.CommitLog;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Origin;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The transactions of a traced run, for the analyses of a failure. */
public final class History implements CommitLog {
    private record Ended(ClientConnection client, List<Statement> statements, boolean isCommitted, long position) {}

    /** The statements of the prepared transactions by identifier. A run without a trace keeps them too, because a fault depends on them. */
    final Map<String, List<Statement>> undecided = new HashMap<>();

    private final boolean isOn;

    /** Numbers the statements in the order of their completion, because several statements can complete at the same simulated time. */
    private final Map<Statement, Integer> order = new HashMap<>();

    /** The sender of each statement. A prepared transaction can have been committed by another connection. */
    private final Map<Statement, ClientConnection> senders = new HashMap<>();

    private final List<Ended> ended = new ArrayList<>();

    History(boolean isOn) {
        this.isOn = isOn;
    }

    /** Returns a history whose analyses are attached to a run's trace. */
    public static History analyzedBy(Trace trace, int server) {
        History history = new History(trace.keepsActivities());
        trace.attach(new LostUpdates(history));
        trace.attach(new LostCommits(history, server));
        trace.attach(new DualWrites(history, server));
        trace.attach(history);
        return history;
    }

    public void add(ClientConnection client, Statement completed) {
        if (isOn) {
            order.put(completed, order.size());
            senders.put(completed, client);
        }
    }

    public void add(ClientConnection client, List<Statement> statements, boolean isCommitted, long position) {
        if (isOn) {
            ended.add(new Ended(client, statements, isCommitted, position));
        }
    }

    @Override
    public List<Commit> commits() {
        return ended.stream()
                .filter(Ended::isCommitted)
                .map(next -> new Commit(
                        withoutUndone(next.statements).stream()
                                .map(statement -> request(next, statement))
                                .toList(),
                        Outcome.COMMITTED))
                .toList();
    }

    /** Omits all statements from the first savepoint to the last rollback, because they may have been undone. */
    private static List<Statement> withoutUndone(List<Statement> statements) {
        List<String> tags = statements.stream().map(statement -> statement.tag).toList();
        int end = tags.lastIndexOf("ROLLBACK") + 1;
        List<Statement> kept = new ArrayList<>(statements);
        kept.subList(Math.max(0, tags.subList(0, end).indexOf("SAVEPOINT")), end)
                .clear();
        return kept;
    }

    private Request request(Ended transaction, Statement statement) {
        return new Request(
                senders.getOrDefault(statement, transaction.client).id(),
                statement.position,
                statement.receivedAt,
                statement.wholeText(),
                statement.result(),
                statement.data(),
                statement.hasWritten());
    }

    /** Returns the committed transactions in the order of their commits, with the source line of each statement. */
    List<Transaction> committed(Chronicle chronicle) {
        List<Ended> committed = ended.stream().filter(Ended::isCommitted).toList();
        Map<ClientConnection, ClientConnection.Sends> connections = new HashMap<>();
        Map<Statement, Activity> sends = new HashMap<>();
        for (Ended next : committed) {
            for (Statement statement : next.statements) {
                ClientConnection.Sends all =
                        connections.computeIfAbsent(senders.get(statement), client -> client.sends(chronicle));
                Activity send = all.containing(statement.position, statement.receivedAt);
                if (send != null) {
                    sends.put(statement, send);
                }
            }
        }
        Function<Statement, Call> callOf = statement -> {
            Activity send = sends.get(statement);
            return new Call(statement.sql, send == null ? Origin.NONE : send.origin());
        };
        // Only a report that describes a statement needs the call sites, so they are indexed on the first use.
        Supplier<CallSites> sites = new Supplier<>() {
            private @Nullable CallSites indexed;

            @Override
            public CallSites get() {
                if (indexed == null) {
                    indexed = new CallSites(committed.stream()
                            .flatMap(next -> next.statements.stream())
                            .map(callOf)
                            .toList());
                }
                return indexed;
            }
        };

        List<Transaction> transactions = new ArrayList<>();
        for (Ended next : committed) {
            List<Transaction.Step> steps = new ArrayList<>();
            for (Statement statement : next.statements) {
                Supplier<String> place = () -> sites.get()
                        .describe(
                                callOf.apply(statement),
                                next.statements.stream().map(callOf).toList());
                steps.add(
                        new Transaction.Step(statement, order.getOrDefault(statement, 0), sends.get(statement), place));
            }
            transactions.add(
                    new Transaction(next.client, chronicle.nameOf(next.client.machine()), steps, next.position));
        }
        return transactions;
    }
}
