package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import programs.Ticker;

/** The condition of {@code await} runs on whichever thread has just yielded. Checks that neither the test nor the program can detect this. */
class RunUntilTest {
    private static final Duration LIMIT = Duration.ofSeconds(1);

    private final ThreadLocal<String> local = new ThreadLocal<>();
    private final List<String> printed = new ArrayList<>();
    private int evaluations;
    private int evaluationsElsewhere;

    private Sim play(BiConsumer<Sim, Machine> test) {
        return Plays.pass(
                1, sim -> test.accept(sim, sim.server("host", Ticker.class).onPrint(printed::add)));
    }

    @Test
    void the_condition_runs_once_after_each_event_with_the_state_of_the_test_thread() {
        Thread test = Thread.currentThread();
        local.set("test");
        play((sim, machine) -> {
            ClassLoader loader = test.getContextClassLoader();
            sim.await("50 ticks", LIMIT, () -> {
                evaluations++;
                evaluationsElsewhere += Thread.currentThread() == test ? 0 : 1;
                assertThat(local.get()).isEqualTo("test");
                assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(loader);
                return printed.size() == 50;
            });
            assertThat(evaluations).isEqualTo(sim.world().steps() + 1);
        });

        assertThat(printed).hasSize(50).containsOnly("tick");
        assertThat(evaluationsElsewhere).isGreaterThan(evaluations * 9 / 10);
    }

    @Test
    void a_condition_that_kills_a_machine_gives_the_same_run_as_on_the_test_thread() {
        List<String> hashes = new ArrayList<>();
        for (boolean staysOnTestThread : List.of(true, false)) {
            printed.clear();
            Sim result = play((sim, machine) -> {
                if (staysOnTestThread) {
                    sim.afterEveryEvent(() -> {});
                }
                sim.await("the machine is down", LIMIT, () -> {
                    if (printed.size() == 5) {
                        machine.kill();
                    }
                    return printed.size() == 5;
                });
                sim.runFor(LIMIT);
            });
            assertThat(printed).hasSize(5);
            hashes.add(result.world().trace().hashText() + " " + result.world().steps());
        }
        assertThat(hashes.get(1)).isEqualTo(hashes.get(0));
    }

    @Test
    void an_exception_from_the_condition_reaches_the_test() {
        play((sim, machine) -> assertThatThrownBy(() ->
                        sim.await("five ticks", LIMIT, () -> 1 / (5 - printed.size()) > 1))
                .isInstanceOf(ArithmeticException.class));

        assertThat(printed).hasSize(5);
    }
}
