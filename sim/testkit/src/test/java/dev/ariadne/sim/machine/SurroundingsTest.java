package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ariadne.sim.Played;
import dev.ariadne.sim.Plays;
import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.harness.Sim;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import programs.EchoClient;
import programs.EchoServer;
import programs.OrderAndHash;
import programs.SocketCases;
import programs.ThreadCases;

/** Checks that the real computer and its JVM do not affect simulated machines. */
@Tag("live")
@Tag("rotated")
class SurroundingsTest {
    /** A new network namespace has only the loopback interface. */
    private static final List<String> NO_ROUTE =
            List.of("unshare", "-rn", "sh", "-c", "ip link set lo up; exec \"$@\"", "sh");

    /** A deeper stack indicates a thread that is stuck while it unwinds. */
    private static final int DEPTH_MAX = 1_000;

    private record Outcome(int status, String printed) {}

    @Test
    void run_hash_does_not_depend_on_routes_identity_hashes_or_processor_count() throws Exception {
        Outcome outside = run(List.of(), hash());
        assertThat(outside.printed).matches("hash [0-9a-f]{16}, nothing violated\\s*");
        assertThat(run(List.of(), hash("-XX:ActiveProcessorCount=1"))).isEqualTo(outside);
        assertThat(run(List.of(), hash("-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=2")))
                .isEqualTo(outside);
        Outcome tried = run(NO_ROUTE, List.of("true"));
        assumeTrue(tried.status == 0, () -> "no network namespace can be made here: " + tried.printed);
        assertThat(run(NO_ROUTE, hash())).isEqualTo(outside);
    }

    @Test
    @EnabledForJreRange(min = JRE.JAVA_24) // here threads are continuations, whose locks Flight Recorder may inspect
    void flight_recorder_does_not_change_the_run_hash() throws Exception {
        assertThat(run(List.of(), hash("-Drecorded=true"))).isEqualTo(run(List.of(), hash()));
    }

    @Test
    @EnabledForJreRange(min = JRE.JAVA_24)
    void one_real_thread_per_program_thread_gives_the_same_run_hash() throws Exception {
        assertThat(run(List.of(), hash("-Dsim.continuations=false"))).isEqualTo(run(List.of(), hash()));
    }

    /** Returns the command that runs {@link #main} in a new JVM. */
    private static List<String> hash(String... options) {
        return RealJvm.command(SurroundingsTest.class, options);
    }

    private static Outcome run(List<String> within, List<String> command) throws InterruptedException {
        List<String> words = new ArrayList<>(within);
        words.addAll(command);
        try {
            Process process = new ProcessBuilder(words)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Outcome(process.waitFor(), printed);
        } catch (IOException e) {
            return new Outcome(-1, String.valueOf(e.getMessage()));
        }
    }

    /** Prints the hash of a run of programs that use threads and their network in many ways. */
    public static void main(String[] arguments) throws Exception {
        if (Boolean.getBoolean("recorded")) {
            play(); // the agent is now installed, so most of Flight Recorder is loaded after it
            new Recording(Configuration.getConfiguration("profile")).start();
            play();
        }
        Sim sim = play();
        boolean isStuck = Thread.getAllStackTraces().values().stream().anyMatch(stack -> stack.length > DEPTH_MAX);
        System.out.println("hash " + sim.world().trace().hashText() + ", "
                + (sim.violation() == null ? "nothing violated" : sim.violation())
                + (isStuck ? ", a thread did not end" : ""));
    }

    private static Sim play() {
        return Plays.play(7, played -> {
            Played.once(played, "cases", SocketCases.class);
            Played.once(played, "threads", ThreadCases.class);
            Played.once(played, "order", OrderAndHash.class);
            played.server("server", EchoServer.class, "7");
            Played.once(played, "client", EchoClient.class, "server", "7", "20");
            played.runFor(Duration.ofSeconds(30));
        });
    }
}
