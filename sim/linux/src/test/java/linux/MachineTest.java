package linux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.Machine;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The seed, the faults and the lifecycle of a machine apply to a Linux program. */
@Tag("live")
class MachineTest {
    @BeforeAll
    static void requireTracer() {
        Programs.require("sh");
    }

    @Test
    void random_numbers_clocks_addresses_and_the_order_of_threads_follow_the_seed() {
        String program = Programs.compile("behaviours.c");
        Programs.Result first = Programs.run(1, program, "environment");
        assertThat(first.output()).contains("time 1767225600.");
        assertThat(Programs.run(1, program, "environment")).isEqualTo(first);

        List<List<String>> outputs = LongStream.rangeClosed(1, 4)
                .mapToObj(seed -> Programs.run(seed, program, "environment")
                        .output()
                        .lines()
                        .toList())
                .toList();
        assertThat(outputs).extracting(lines -> lines.get(0)).doesNotHaveDuplicates();
        assertThat(outputs.stream().map(lines -> lines.get(3)).distinct()).hasSizeGreaterThan(1);
    }

    @Test
    void a_loop_yields_only_if_it_waits_for_another_thread() {
        String program = Programs.compile("behaviours.c");
        Programs.Result first = Programs.run(1, program, "spin");
        assertThat(first.output()).startsWith("counted before the other thread: 1\ndone after ");
        assertThat(Programs.run(1, program, "spin")).isEqualTo(first);
    }

    private static String filesAfter(long seed, Consumer<Machine> fault) {
        StringBuilder contents = new StringBuilder();
        Sim finished = Programs.play(seed, sim -> {
            Machine box = sim.server("box", Linux.program(Programs.compile("behaviours.c")), "files")
                    .readyOnLog("done");
            sim.awaitReady();
            fault.accept(box);
            Stream.of("/written", "/synced", "/mapped", "/mapped-and-synced")
                    .map(box::read)
                    .forEach(contents::append);
        });
        assertThat(Programs.outcome(finished)).isEqualTo("passed");
        return contents.toString();
    }

    @Test
    void a_kill_keeps_all_writes() {
        assertThat(filesAfter(1, Machine::kill)).isEqualTo("xxxx");
    }

    @Test
    void a_power_loss_keeps_only_synced_writes() {
        assertThat(LongStream.rangeClosed(1, 6).mapToObj(seed -> filesAfter(seed, Machine::powerOff)))
                .allMatch(contents -> contents.matches(".x.x"))
                .contains("-x-x");
    }

    @SimTest(seeds = 2)
    void a_graceful_stop_sends_sigterm_and_reports_the_exit_status(Sim sim) {
        Machine box = sim.server(
                "box", Linux.program("sh"), "-c", "trap 'echo bye; exit 4' TERM; echo up; while :; do sleep 1; done");
        box.readyOnLog("up");
        sim.awaitReady();
        box.stop();
        sim.await("the exit", Duration.ofSeconds(5), () -> !box.isUp());
        assertThat(box.log()).isEqualTo("up\nbye\n");
        assertThat(box.exitStatus()).hasValue(4);
    }

    @SimTest(seeds = 2)
    void a_pause_and_a_clock_jump_apply_to_the_program(Sim sim) {
        Machine box = sim.server("box", Linux.program("sh"), "-c", "while :; do date +%d-%S; sleep 2; done")
                .readyOnLog("01-00");
        sim.awaitReady();
        box.pause(Duration.ofSeconds(7));
        box.setClock(Duration.ofDays(3));
        sim.runFor(Duration.ofSeconds(8));
        assertThat(box.log()).isEqualTo("01-00\n04-07\n");
    }

    @SimTest(seeds = 2)
    void a_setup_step_runs_first_and_the_environment_reaches_the_program(Sim sim) {
        Machine box = sim.server("box", Linux.program("sh"), "-c", "cat /greeting; echo $NAME; sleep 100")
                .setup(Linux.program("sh"), "-c", "echo hello > /greeting")
                .environment("NAME", "world")
                .readyOnLog("world");
        sim.awaitReady();
        assertThat(box.log()).isEqualTo("hello\nworld\n");
    }
}
