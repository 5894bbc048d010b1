package dev.ariadne.sim.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import programs.Ticker;

class LongSeedsTest {
    private final List<String> lines = new ArrayList<>();
    private long realNanos;

    @Test
    void a_seed_shows_its_simulated_time_and_busiest_thread_only_while_it_takes_long() {
        LongSeeds seeds = new LongSeeds("ShopTest.sells", () -> realNanos, lines::add);
        Plays.pass(
                7,
                seeds.watching(
                        sim -> {
                            sim.server("shop", Ticker.class).onPrint(line -> {
                                realNanos += 1_000_000_000;
                                seeds.sample();
                            });
                            sim.runFor(Duration.ofMillis(30));
                        },
                        "warm-up"));
        realNanos *= 10;
        seeds.sample();

        assertThat(lines)
                .singleElement()
                .asString()
                .matches(
                        "ShopTest.sells: seed 7 \\(warm-up\\) has simulated 0.0\\d\\d s in 20 s; busiest threads: main on shop \\(100 %\\)");
    }

    @Test
    void seed_that_has_only_waited_for_its_reference_run_is_not_shown() {
        LongSeeds seeds = new LongSeeds("ShopTest.sells", () -> realNanos, lines::add);
        AtomicReference<Simulation> watched = new AtomicReference<>();
        watched.set(seeds.watching(
                sim -> {
                    if (realNanos++ == 0) {
                        watched.get().run(sim);
                    } else {
                        realNanos += Duration.ofSeconds(30).toNanos();
                    }
                    seeds.sample();
                },
                ""));
        Plays.play(7, watched.get());

        assertThat(lines).singleElement().asString().contains("reference run");
    }

    @Test
    void slow_batch_shows_the_time_of_a_seed_instead_of_a_rate() {
        assertThat(ProgressLine.speed(0.025)).isEqualTo("40.0 s per seed");
        assertThat(ProgressLine.speed(2.5)).isEqualTo("2.5 per second");
    }
}
