package io.micrometer.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.MeterNotFoundException;
import io.micrometer.core.instrument.search.RequiredSearch;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

class MeterSearchTest {
    private record Kind(
            Function<MeterRegistry, Meter> register,
            Function<RequiredSearch, Meter> one,
            Function<RequiredSearch, Collection<? extends Meter>> all) {}

    private static final List<Kind> KINDS = List.of(
            new Kind(r -> r.counter("jobs", "queue", "fast"), RequiredSearch::counter, RequiredSearch::counters),
            new Kind(r -> r.counter("jobs", "queue", "fast"), RequiredSearch::meter, RequiredSearch::meters),
            new Kind(r -> r.timer("jobs", "queue", "fast"), RequiredSearch::timer, RequiredSearch::timers),
            new Kind(r -> r.summary("jobs", "queue", "fast"), RequiredSearch::summary, RequiredSearch::summaries),
            new Kind(
                    r -> Gauge.builder("jobs", () -> 1).tag("queue", "fast").register(r),
                    RequiredSearch::gauge,
                    RequiredSearch::gauges),
            new Kind(
                    r -> FunctionCounter.builder("jobs", r, state -> 1)
                            .tag("queue", "fast")
                            .register(r),
                    RequiredSearch::functionCounter,
                    RequiredSearch::functionCounters));

    @SimTest(strict = true)
    void a_failed_search_names_an_unmet_requirement(Sim sim) {
        sim.workload(
                        "app",
                        id -> searchDuringChange("fast")
                                .ifPresent(message -> assertThat(message)
                                        .as("explanation of a failed search")
                                        .contains("FAIL:")))
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void the_explanation_describes_one_state_of_the_registry(Sim sim) {
        sim.workload(
                        "app",
                        id -> searchDuringChange(random(2) == 0 ? "fast" : "slow")
                                .ifPresent(message -> {
                                    if (message.contains("No meter with name")) {
                                        assertThat(message)
                                                .as("explanation for an empty registry")
                                                .doesNotContain("OK:");
                                    } else {
                                        assertThat(message.lines().filter(line -> line.contains("FAIL:")))
                                                .as(
                                                        "unmet requirements of a meter that differs at most in its tag value")
                                                .allMatch(line -> line.contains("slow"));
                                    }
                                }))
                .threads(1);
        sim.run();
    }

    /** Searches while another thread registers or removes the only meter. Returns the message of a failed search. */
    private static Optional<String> searchDuringChange(String queue) throws Exception {
        MeterRegistry registry = new SimpleMeterRegistry();
        Kind kind = KINDS.get(random(KINDS.size()));
        if (random(3) == 0) kind.register().apply(registry);
        RequiredSearch search = switch (random(4)) {
            case 0 -> registry.get("jobs");
            case 1 -> registry.get("jobs").tagKeys("queue");
            default -> registry.get("jobs").tag("queue", queue);
        };
        FutureTask<Void> change = new FutureTask<>(
                () -> {
                    Meter meter = kind.register().apply(registry);
                    if (random(2) == 0) registry.remove(meter);
                },
                null);
        new Thread(change).start();
        try {
            Collection<? extends Meter> found = random(2) == 0
                    ? List.of(kind.one().apply(search))
                    : kind.all().apply(search);
            assertThat(found).as("search result").hasSize(1);
            return Optional.empty();
        } catch (MeterNotFoundException missing) {
            return Optional.of(missing.getMessage());
        } finally {
            change.get();
            registry.close();
        }
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }
}
