package linux;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.host.Watchdog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A program cannot leave the simulation, and does not outlive it. */
@Tag("live")
@Isolated
@Tag("rotated")
class GuardsTest {
    @BeforeAll
    static void requireTracer() {
        Programs.require("sh");
    }

    @Test
    void a_system_call_that_is_not_simulated_ends_the_run_with_its_name() {
        assertThat(Programs.run(1, Programs.compile("behaviours.c"), "unknown-call")
                        .outcome())
                .contains("box calls the system call msgget in behaviours", "which is not simulated");
    }

    @Test
    void a_socket_option_that_is_not_simulated_ends_the_run_with_its_name() {
        assertThat(Programs.run(1, Programs.compile("behaviours.c"), "unknown-option")
                        .outcome())
                .contains("box calls setsockopt with SO_PEEK_OFF in behaviours");
    }

    @Test
    void traffic_that_a_bound_device_would_exclude_ends_the_run() {
        assertThat(Programs.run(1, Programs.compile("behaviours.c"), "other-device")
                        .outcome())
                .contains("SO_BINDTODEVICE for eth0 on a socket that communicates with 127.0.0.1");
    }

    @Test
    void a_program_cannot_reach_a_real_socket() throws IOException {
        try (ServerSocket real = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(real.getLocalPort());
            assertThat(Programs.run(1, Programs.compile("behaviours.c"), "connect", port)
                            .output())
                    .isEqualTo("Connection refused\n");
            real.setSoTimeout(1);
            assertThatThrownBy(real::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void a_program_can_read_its_installation_but_cannot_change_a_real_file(@TempDir Path folder) throws IOException {
        Path hidden = Files.writeString(folder.resolve("hidden"), "secret");
        Path home = Files.createDirectories(folder.resolve("home/bin")).getParent();
        Files.writeString(home.resolve("data"), "installed\n");
        Path script = Files.writeString(home.resolve("bin/run"), """
                #!/bin/sh
                cd "$1"
                cat home/data hidden
                echo changed > home/data
                rm -f home/data
                echo changed > hidden && cat hidden
                """);
        assertThat(script.toFile().setExecutable(true)).isTrue();

        assertThat(Programs.run(1, script.toString(), folder.toString())
                        .output()
                        .lines())
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("installed"),
                        line -> assertThat(line).endsWith("No such file or directory"),
                        line -> assertThat(line).endsWith("Read-only file system"),
                        line -> assertThat(line).endsWith("Read-only file system"),
                        line -> assertThat(line).isEqualTo("changed"));
        assertThat(hidden).hasContent("secret");
        assertThat(home.resolve("data")).hasContent("installed");
    }

    @Test
    void a_thread_that_never_makes_a_system_call_ends_the_run() {
        String program = Programs.compile("behaviours.c");
        System.setProperty(Watchdog.PROPERTY, "1");
        try {
            assertThat(Programs.run(1, program, "loop").outcome())
                    .contains("has computed for 1 s of real time without a system call");
        } finally {
            System.clearProperty(Watchdog.PROPERTY);
        }
    }

    @Test
    void a_missing_program_is_rejected_with_a_remedy() {
        assertThatThrownBy(() -> Linux.program("no-such-server"))
                .hasMessage(
                        "The program no-such-server was not found. Install it, or name its folder with -Dsim.linux.path.");
    }

    private static void startSleepers(Sim sim) {
        sim.server("box", Linux.program("sh"), "-c", "sleep 100 & sleep 100 & echo up; wait")
                .readyOnLog("up");
        sim.awaitReady();
        sim.runFor(Duration.ofSeconds(1));
    }

    @Test
    void no_process_survives_the_run() {
        List<ProcessHandle> before = ProcessHandle.current().descendants().toList();
        List<ProcessHandle> started = new ArrayList<>();
        Programs.play(1, sim -> {
            startSleepers(sim);
            ProcessHandle.current()
                    .descendants()
                    .filter(process -> !before.contains(process))
                    .forEach(started::add);
        });
        assertThat(started).hasSize(4).noneMatch(ProcessHandle::isAlive);
    }

    /** Starts three processes, and then waits for input that never comes. */
    public static void main(String[] arguments) {
        Programs.play(1, sim -> {
            startSleepers(sim);
            System.out.println("started");
            System.in.read();
        });
    }

    @Test
    void no_process_survives_a_killed_jvm() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process jvm = new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        GuardsTest.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        List<ProcessHandle> started;
        try {
            assertThat(jvm.inputReader(UTF_8).lines().anyMatch("started"::equals))
                    .isTrue();
            started = jvm.descendants().toList();
        } finally {
            jvm.toHandle().destroyForcibly();
        }
        assertThat(started).hasSize(4);
        // The tracer reaps the programs. It is then an orphan itself, which a container without an init process never
        // reaps.
        for (ProcessHandle process : started.subList(1, 4)) {
            process.onExit().get(1, TimeUnit.MINUTES);
        }
    }
}
