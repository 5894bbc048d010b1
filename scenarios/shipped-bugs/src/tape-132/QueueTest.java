package com.squareup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

class QueueTest {
    /** The contents before and after the operation in progress. */
    private List<String> before = List.of();

    private List<String> after = List.of();

    @SimTest
    void operations_are_atomic_and_durable(Sim sim) {
        sim.embeddedWorkload("app", () -> {
                    Tape queue = new Tape("queue");
                    List<String> stored = queue.contents();
                    String moment = after.size() > before.size() ? "an interrupted add" : "another event";
                    assertThat(stored).as("queue after " + moment).isIn(before, after);
                    before = after = stored;
                    Random random = new Random();
                    return id -> {
                        after = new ArrayList<>(before);
                        if (before.isEmpty() || random.nextInt(100) < 60) {
                            after.add(id + ".".repeat(random.nextInt(500)));
                            queue.add(after.get(after.size() - 1));
                        } else {
                            after.remove(0);
                            queue.remove();
                        }
                        before = after;
                    };
                })
                .threads(1)
                .every(Duration.ofMillis(500));
        sim.run(Faults.usual());
    }
}
