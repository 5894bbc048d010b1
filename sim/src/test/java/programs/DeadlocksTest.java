package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.thread.Stacks;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import planted.SourceLines;
import searching.Launches;

/** Checks that a cycle of background threads fails a test that ends normally, unless the cycle can end. */
class DeadlocksTest {
    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @Test
        @OnMachine
        void daemons_outlive_the_test() {
            Thread heartbeat = new Thread(() -> Cycles.sleep(Long.MAX_VALUE));
            heartbeat.setDaemon(true);
            heartbeat.start();
            new Cycles().start("join");
            Cycles.sleep(1_000);
        }

        @Test
        @OnMachine
        void test_waits_for_the_cycle() throws InterruptedException {
            new Cycles().start("interruptible").join();
        }

        @SimTest(seeds = 1)
        void client_exits(Sim sim) {
            sim.client("app", client -> {
                new Cycles().start("join");
                Cycles.sleep(1_000);
            });
            sim.run();
            sim.runFor(Duration.ofSeconds(1));
        }
    }

    private static Sim run(String... arguments) {
        return Plays.play(1, sim -> {
            sim.server("app", Cycles.class, arguments);
            sim.runFor(Duration.ofSeconds(10));
        });
    }

    private static String line(String mark) {
        return SourceLines.of(Cycles.class, mark) + " waits for the ";
    }

    @ParameterizedTest
    @CsvSource({
        "read lock, ReentrantReadWriteLock held by first",
        "write lock, ReentrantReadWriteLock held by first",
        "upgrade, ReentrantReadWriteLock held by last",
        "queued writer, ReentrantReadWriteLock behind the writer writer",
        "condition, ReentrantLock held by first",
        "wait, ReentrantLock held by first",
    })
    void cycle_that_no_interrupt_can_end_fails_at_once(String kind, String awaited) {
        Sim sim = run(kind);

        assertThat(sim.violation().detail()).contains(line(kind) + awaited);
        assertThat(sim.world().now()).isLessThan(Duration.ofSeconds(1).toNanos());
    }

    @Test
    void cycle_of_initializers_names_the_lines_that_need_the_classes() {
        assertThat(run("initializers").violation().detail())
                .contains(line("units") + "Cycles$Formats initialization lock held by last")
                .contains(line("formats") + "Cycles$Units initialization lock held by first");
    }

    @ParameterizedTest
    @CsvSource({"interruptible, ReentrantLock held by first", "join, end of first", "future, task of first"})
    void interruptible_cycle_fails_only_if_no_watchdog_breaks_it(String kind, String awaited) {
        assertThat(run(kind).violation().detail())
                .contains(line(kind) + awaited, line("monitor") + "Object monitor held by last");
        assertThat(run(kind, "5").violation()).isNull();
        assertThat(run(kind, "200").violation())
                .as("an interrupt after the end of the test")
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "two readers",
                "released read lock",
                "condition with read lock",
                "timed lock",
                "timed queued writer",
                "timed join",
                "own join"
            })
    void wait_that_can_end_is_not_a_deadlock(String kind) {
        assertThat(run(kind).violation()).isNull();
    }

    @Test
    void stack_of_an_initializer_begins_with_its_line() {
        assertThat(Stacks.place(Simulator.of(run("initializers")).checks().where()))
                .contains("<clinit>(" + SourceLines.of(Cycles.class, "units"));
    }

    @Tag("live")
    @ParameterizedTest
    @CsvSource({"daemons_outlive_the_test, join", "test_waits_for_the_cycle, interruptible", "client_exits, join"})
    void report_names_each_thread_of_an_interruptible_cycle(String test, String mark) {
        assertThat(new Launches(Samples.class).report(test, "shrink=0"))
                .contains("Deadlock at ", line(mark), line("monitor"));
    }
}
