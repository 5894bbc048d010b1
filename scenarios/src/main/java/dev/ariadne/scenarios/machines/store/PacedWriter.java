package dev.ariadne.scenarios.machines.store;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.scenarios.workload.StoreClient;
import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A client that starts a write at fixed intervals, and skips the turns that pass while it waits for a response. Like a client behind a load
 * balancer, it moves to the next node after a failure or a slow response.
 */
public final class PacedWriter implements StoreClient {
    /** The longest time for which a sick minority may halve the throughput of these writers. */
    public static final Duration HALVED_MAX = Duration.ofSeconds(10);

    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(10);

    /** After this many failures in a row, the writer waits for its next turn. Further quick retries would only cost CPU time. */
    private static final int QUICK_RETRIES = 8;

    private final Sim sim;
    private final KeepAliveClient http;
    private final Supplier<List<Integer>> machines;
    private final Throughput throughput;
    private final long paceNanos;
    private long turn;
    private int receiver;
    private int failures;

    /**
     * @param machines returns the machines to which the writer may send requests
     * @param firstTurn the time of the first write
     */
    public PacedWriter(
            Sim sim,
            KeepAliveClient http,
            Supplier<List<Integer>> machines,
            Throughput throughput,
            Duration pace,
            long firstTurn) {
        this.sim = sim;
        this.http = http;
        this.machines = machines;
        this.throughput = throughput;
        paceNanos = pace.toNanos();
        turn = firstTurn;
        receiver = sim.draws("paced-writer", firstTurn).nextInt(60);
    }

    @Override
    public boolean isIdle() {
        return http.isIdle();
    }

    @Override
    public void start(KvOperation write, Consumer<Outcome> then) {
        List<Integer> candidates = machines.get();
        long start = sim.world().now();
        http.execute(candidates.get(receiver % candidates.size()), write, TIMEOUT, outcome -> {
            long now = sim.world().now();
            failures = outcome instanceof Outcome.Done ? 0 : failures + 1;
            if (failures == 0) {
                throughput.addSuccess(now);
            }
            if (failures > 0 || now - start > paceNanos) {
                receiver++;
            }
            then.accept(outcome);
        });
    }

    /** Returns the delay until the next write is due. */
    public Duration nextDelay() {
        if (failures > 0 && failures <= QUICK_RETRIES) {
            return RETRY_PAUSE;
        }
        while (turn <= sim.world().now()) {
            turn += paceNanos;
        }
        return Duration.ofNanos(turn - sim.world().now());
    }
}
