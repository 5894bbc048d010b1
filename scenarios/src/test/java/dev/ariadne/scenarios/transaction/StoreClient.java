package dev.ariadne.scenarios.transaction;

import dev.ariadne.checker.edn.EdnParser;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.transaction.isolation.IsolationVerdict;
import dev.ariadne.checker.transaction.isolation.OnlineIsolation;
import dev.ariadne.sim.process.Booted;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.world.Draws;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** Repeatedly reads all lists and appends to one of them, and reports each transaction to the checker. */
final class StoreClient implements Booted {
    static final int STORE = 1;

    private final Host host;
    private final Draws draws;
    private final OnlineIsolation checker;
    private final Consumer<IsolationVerdict> broken;
    private int transaction;
    private boolean committing;

    StoreClient(Host host, OnlineIsolation checker, Consumer<IsolationVerdict> broken) {
        this.host = host;
        this.draws = host.draws("client");
        this.checker = checker;
        this.broken = broken;
        begin();
    }

    private void begin() {
        transaction = checker.log().begin(host.id());
        committing = false;
        send("read " + transaction);
    }

    private void send(String message) {
        host.send(STORE, message.getBytes(StandardCharsets.UTF_8), "transaction");
    }

    @Override
    public void receive(int from, byte[] message) {
        String answer = new String(message, StandardCharsets.UTF_8);
        if (!committing) {
            List<?> lists = (List<?>) EdnParser.parseOne("answer", answer);
            for (int key = 0; key < lists.size(); key++) {
                checker.log().read(transaction, key, lists.get(key));
            }
            host.after(draws.nextLong(5_000_000), this::commit);
            return;
        }
        IsolationVerdict verdict = checker.end(transaction, answer.equals("committed") ? Outcome.OK : Outcome.FAIL);
        if (verdict != null) {
            broken.accept(verdict);
        }
        host.after(draws.nextLong(5_000_000), this::begin);
    }

    private void commit() {
        committing = true;
        int key = (int) draws.nextLong(SnapshotStore.KEYS);
        int element = transaction; // no other transaction has that number
        checker.log().write(transaction, key, element);
        send("commit " + transaction + " " + key + " " + element);
    }
}
