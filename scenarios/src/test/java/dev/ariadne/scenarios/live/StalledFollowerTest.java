package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;

/**
 * A busy leader sends entries to one of its two followers immediately, and to the other follower in periodic batches.
 * This test checks that clients do not have to wait when the first follower stalls.
 */
@Tag("nightly")
class StalledFollowerTest {
    private static final int ROUNDS = 6;
    private static final Duration STALL = Duration.ofMillis(60);
    private static final Pattern LEADER = Pattern.compile("\"leader\": ?(\\d)");

    private final AtomicInteger leader = new AtomicInteger();
    private final AtomicInteger puts = new AtomicInteger();
    private final AtomicLong longest = new AtomicLong();

    @SimTest(seeds = 2)
    void puts_continue_when_either_follower_stalls(Sim sim) {
        List<Machine> nodes = StoreMachines.add(sim, 3);
        sim.runFor(Duration.ofSeconds(8));
        sim.server("client", this::work);
        sim.await("the client has written", Duration.ofSeconds(10), () -> puts.get() > 50);
        longest.set(0);
        for (int turn = 0; turn < ROUNDS * nodes.size(); turn++) {
            int id = 1 + turn % nodes.size();
            if (id != leader.get()) {
                nodes.get(id - 1).pause(STALL);
                sim.runFor(STALL);
                int before = puts.get();
                sim.runFor(STALL);
                assertThat(puts).as("a put that hangs has no latency").hasValueGreaterThan(before);
            }
        }
        assertThat(puts).hasValueGreaterThan(300);
        assertThat(Duration.ofNanos(longest.get())).isLessThan(Duration.ofMillis(30));
    }

    private void work() throws IOException {
        Matcher status = LEADER.matcher(String.valueOf(StoreMachines.call(1, "v1/status", null)));
        assertThat(status.find()).isTrue();
        leader.set(Integer.parseInt(status.group(1)));
        while (true) {
            long start = System.nanoTime();
            StoreMachines.call(leader.get(), "k", "v");
            longest.accumulateAndGet(System.nanoTime() - start, Math::max);
            puts.incrementAndGet();
        }
    }
}
