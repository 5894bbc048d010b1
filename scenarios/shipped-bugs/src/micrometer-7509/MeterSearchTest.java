package io.micrometer.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.search.MeterNotFoundException;
import io.micrometer.core.instrument.search.RequiredSearch;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;

class MeterSearchTest {
    @SimTest(strict = true)
    void searches_see_completed_registrations_and_removals(Sim sim) {
        sim.workload("app", () -> {
            MeterRegistry registry = new SimpleMeterRegistry();
            return id -> {
                RequiredSearch search = registry.get("jobs").tag("id", id);
                assertThat(catchThrowable(search::counter))
                        .as("search before registration")
                        .isInstanceOf(MeterNotFoundException.class);
                Counter counter = registry.counter("jobs", "id", id);
                assertThat(search.counter()).as("search after registration").isSameAs(counter);
                assertThat(registry.get("jobs").tagKeys("id").counters())
                        .as("search by tag key")
                        .contains(counter);
                assertThat(catchThrowable(search::timer))
                        .as("search for another type")
                        .isInstanceOf(MeterNotFoundException.class);
                registry.remove(counter);
                assertThat(catchThrowable(search::meters))
                        .as("search after removal")
                        .isInstanceOf(MeterNotFoundException.class);
            };
        });
        sim.run();
    }

    @SimTest(strict = true)
    void a_concurrent_search_returns_a_match_or_reports_a_missing_meter(Sim sim) {
        sim.workload("app", id -> {
                    MeterRegistry registry = random(2) == 0
                            ? new SimpleMeterRegistry()
                            : new CompositeMeterRegistry().add(new SimpleMeterRegistry());
                    change(registry);
                    race(() -> search(registry), () -> change(registry), () -> change(registry));
                    registry.close();
                })
                .threads(1);
        sim.run();
    }

    private static void change(MeterRegistry registry) {
        switch (random(8)) {
            case 0 -> registry.clear();
            case 1 -> registry.close();
            case 2 -> registry.timer("jobs", "queue", "slow");
            case 3 -> registry.counter("jobs");
            case 4 -> registry.remove(registry.counter("jobs", "queue", "fast"));
            default -> registry.counter("jobs", "queue", "fast");
        }
    }

    private static void search(MeterRegistry registry) {
        RequiredSearch search = switch (random(3)) {
            case 0 -> registry.get("jobs");
            case 1 -> registry.get("jobs").tagKeys("queue");
            default -> registry.get("jobs").tag("queue", "fast");
        };
        try {
            List<Meter> found = switch (random(4)) {
                case 0 -> List.of(search.counter());
                case 1 -> List.of(search.timer());
                case 2 -> List.copyOf(search.counters());
                default -> List.copyOf(search.meters());
            };
            assertThat(found)
                    .as("search result")
                    .isNotEmpty()
                    .allMatch(m -> m.getId().getName().equals("jobs"));
        } catch (MeterNotFoundException missing) {
            assertThat(missing.getMessage())
                    .as("explanation of a failed search")
                    .contains("jobs");
        }
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    /** Runs each action in its own thread, and waits for all of them. */
    private static void race(Runnable... actions) throws Exception {
        List<FutureTask<Void>> tasks = new ArrayList<>();
        for (Runnable action : actions) {
            FutureTask<Void> task = new FutureTask<>(action, null);
            tasks.add(task);
            new Thread(task).start();
        }
        for (FutureTask<Void> task : tasks) {
            task.get();
        }
    }
}
