package dev.ariadne.raft.wiring;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.raft.host.DigestQuery;
import dev.ariadne.raft.host.DigestQuery.Digests;
import dev.ariadne.raft.host.FailureListener;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.wiring.DigestComparison.Sample;
import java.io.Closeable;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats a {@link DigestComparison} on its own thread, so that an unreachable member delays no other check. */
final class DigestMonitor implements Closeable {
    /** A shorter pause would stop a wrong node sooner, but each comparison opens a connection to every member. */
    private static final long PAUSE_MILLIS = 2_000;

    /** The pause while the node waits for its {@link DigestCheck}, and is therefore not ready. */
    private static final long RETRY_MILLIS = 100;

    private static final int QUERY_MILLIS_MAX = 2_000;

    private final DigestComparison comparison;
    private final CountDownLatch closed = new CountDownLatch(1);

    DigestMonitor(Wire wire, Consumer<String> warnings) {
        comparison = new DigestComparison((peer, own) -> DigestQuery.ask(peer, wire, QUERY_MILLIS_MAX, own), warnings);
    }

    List<NodeId> differing() {
        return comparison.differing();
    }

    DigestCheck check() {
        return comparison.check();
    }

    Digests respond(Sample own, Digests other) {
        return comparison.respond(own, other);
    }

    /**
     * Starts the thread. Call this when the node has caught up.
     *
     * @param applied the node's applied index
     * @param responsive a member that is likely to respond
     * @param samples queries this node; returns null if it has no digests yet or does not respond
     * @param diverged receives the reason if this node differs from the majority
     */
    void start(
            long applied,
            @Nullable NodeId responsive,
            Supplier<@Nullable Sample> samples,
            Consumer<String> diverged,
            FailureListener failures) {
        comparison.caughtUp(applied, responsive);
        Thread thread = new Thread(() -> run(samples, diverged), "digest-monitor");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((t, bug) -> failures.failed("digest-monitor: " + bug, bug));
        thread.start();
    }

    private void run(Supplier<@Nullable Sample> samples, Consumer<String> diverged) {
        do {
            Sample own = samples.get();
            String reason = own == null ? null : comparison.compareWithAll(own);
            if (reason != null && closed.getCount() > 0) { // a closed node no longer owns its directory
                diverged.accept(reason);
                return;
            }
        } while (!Uninterruptibles.awaitUninterruptibly(
                closed, check() == DigestCheck.PENDING ? RETRY_MILLIS : PAUSE_MILLIS, TimeUnit.MILLISECONDS));
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
