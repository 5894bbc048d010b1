package linux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RealInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The seed, the faults and the lifecycle of a machine apply to a Linux program. */
@Tag("live")
@Tag("rotated")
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

    /** Saved effects are valid only for as long as these inputs are unchanged. */
    @Test
    void installed_files_that_a_program_reads_are_inputs_of_its_run() {
        Sim run = Programs.play(1, sim -> {
            Machine machine = sim.server("box", Linux.program("sh"), "-c", "read line < /usr/bin/env; true");
            sim.await(
                    "the exit",
                    Duration.ofMinutes(1),
                    () -> machine.exitStatus().isPresent());
        });

        assertThat(Simulator.of(run).inputs()).extracting(RealInput::path).contains(Path.of("/usr/bin/env"));
    }

    @Test
    void a_loop_yields_only_if_it_waits_for_another_thread() {
        String program = Programs.compile("behaviours.c");
        Programs.Result first = Programs.run(1, program, "spin");
        assertThat(first.output()).startsWith("counted before the other thread: 1\ndone after ");
        assertThat(Programs.run(1, program, "spin")).isEqualTo(first);
    }

    /** A real child process briefly inherits all files that the JVM has open, including the copy from which a program is loaded. */
    @Test
    void a_program_on_the_disk_starts_while_the_jvm_starts_other_processes() throws Exception {
        AtomicBoolean isDone = new AtomicBoolean();
        FutureTask<Void> starter = new FutureTask<>(() -> {
            while (!isDone.get()) {
                new ProcessBuilder("true").start().waitFor();
            }
            return null;
        });
        new Thread(starter).start();
        try {
            Programs.Result result =
                    Programs.run(1, "sh", "-ec", "cp /bin/true /copy; for i in $(seq 200); do /copy; done; echo done");
            assertThat(result.output()).isEqualTo("done\n");
        } finally {
            isDone.set(true);
        }
        starter.get();
    }

    @Test
    @SuppressWarnings("try") // the stream only keeps the file open
    @Tag("nightly")
    void a_program_that_stays_open_for_writing_fails_the_run(@TempDir Path folder) throws IOException {
        Path program = Files.copy(Linux.path("true"), folder.resolve("busy"));
        try (var unused = Files.newOutputStream(program, StandardOpenOption.APPEND)) {
            assertThat(Programs.run(1, program.toString()).outcome())
                    .contains("cannot execute a program: Text file busy");
        }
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

    @ParameterizedTest
    @CsvSource({"nothing, --", "msync-last, -x", "sync, xx", "wait, xx"})
    void a_power_loss_keeps_the_mapped_pages_that_were_synced_or_written_back(String method, String expected) {
        StringBuilder ends = new StringBuilder();
        Sim finished = Programs.play(1, sim -> {
            Machine box = sim.server("box", Linux.program(Programs.compile("behaviours.c")), "mapping", method);
            sim.await("the write", Duration.ofMinutes(2), () -> box.log().contains("done"));
            box.powerOff();
            String contents = box.read("/mapped");
            ends.append(contents.charAt(0)).append(contents.charAt(contents.length() - 1));
        });
        assertThat(Programs.outcome(finished)).isEqualTo("passed");
        assertThat(ends.toString()).isEqualTo(expected);
    }

    @SimTest(seeds = 1)
    void a_user_timeout_ends_a_connection_to_a_silent_peer(Sim sim) {
        JavaProgram program = Linux.program(Programs.compile("behaviours.c"));
        Machine server = sim.server("server", program, "listen");
        Machine client = sim.server("client", program, "user-timeout").readyOnLog("connected");
        sim.awaitReady();
        server.powerOff();
        sim.runFor(Duration.ofSeconds(2));
        assertThat(client.log()).isEqualTo("connected\n");
        sim.runFor(Duration.ofSeconds(2));
        assertThat(client.log()).isEqualTo("connected\nConnection timed out\n");
    }

    @SimTest(seeds = 1)
    void a_program_reads_shared_files_and_creates_its_own_next_to_them(Sim sim) {
        Path shared = Path.of("src/test/resources/linux").toAbsolutePath();
        String script = "cd " + shared + " && head -c 9 calls.c > own && cat own && echo && ls -d c* o* se*; sleep 100";
        Machine box = sim.server("box", Linux.program("sh").withFiles(shared), "-c", script)
                .readyOnLog("own");
        sim.awaitReady();
        assertThat(box.log()).isEqualTo("/* Prints\ncalls.c\nown\nservers\n");
    }

    @SimTest(seeds = 1)
    void a_file_on_the_disk_replaces_a_default_file_and_shared_memory_is_empty_after_a_restart(Sim sim) {
        Machine box =
                sim.server("box", Linux.program("sh"), "-c", "ls /dev/shm; touch /dev/shm/old; id -un; sleep 100");
        box.readyOnLog("mysql").write("/etc/passwd", "mysql:x:1000:1000::/:/bin/sh\n");
        sim.awaitReady();
        box.kill();
        box.start();
        sim.awaitReady();
        assertThat(box.log()).isEqualTo("mysql\nmysql\n");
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
