package dev.ariadne.sim.postgres;

import dev.ariadne.sim.lockstep.ClientConnection;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** The transactions of a traced run, for the analyses of a failure. */
final class History {
    private record Ended(ClientConnection client, List<Statement> statements, boolean isCommitted, long position) {}

    private final boolean isOn;

    /** Numbers the statements in the order of their completion, which simulated time does not always tell. */
    private final Map<Statement, Integer> order = new IdentityHashMap<>();

    private final List<Ended> ended = new ArrayList<>();

    History(boolean isOn) {
        this.isOn = isOn;
    }

    void add(Statement completed) {
        if (isOn) {
            order.put(completed, order.size());
        }
    }

    void add(ClientConnection client, List<Statement> statements, boolean isCommitted, long position) {
        if (isOn) {
            ended.add(new Ended(client, statements, isCommitted, position));
        }
    }

    /** Returns the committed transactions in the order of their commits, with the source line of each statement. */
    List<Transaction> committed(Chronicle chronicle) {
        Map<ClientConnection, ClientConnection.Sends> sends = new IdentityHashMap<>();
        List<Transaction> transactions = new ArrayList<>();
        for (Ended next : ended) {
            if (next.isCommitted) {
                ClientConnection.Sends all = sends.computeIfAbsent(next.client, client -> client.sends(chronicle));
                List<Transaction.Step> steps = next.statements.stream()
                        .map(statement -> new Transaction.Step(
                                statement,
                                order.getOrDefault(statement, 0),
                                all.containing(statement.position, statement.receivedAt)))
                        .toList();
                transactions.add(
                        new Transaction(next.client, chronicle.nameOf(next.client.machine()), steps, next.position));
            }
        }
        return transactions;
    }
}
