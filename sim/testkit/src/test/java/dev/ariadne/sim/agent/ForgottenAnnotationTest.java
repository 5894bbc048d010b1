package dev.ariadne.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.workload.Concurrently;
import dev.ariadne.sim.workload.HttpScript;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live")
class ForgottenAnnotationTest {
    @Test
    void call_outside_a_machine_fails_and_leaves_later_simulations_working() throws Exception {
        assertThat(RealJvm.run(ForgottenAnnotationTest.class))
                .contains("Concurrently.run needs a simulated machine", "An HttpScript needs a simulated machine")
                .contains("simulated: true");
    }

    public static void main(String[] arguments) throws Exception {
        Task script = () -> {
            try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                HttpScript.to("http://127.0.0.1:" + server.getLocalPort())
                        .get("/")
                        .open()
                        .run("1");
            }
        };
        for (Task task : List.<Task>of(() -> Concurrently.run(() -> {}), script)) {
            try {
                task.run();
            } catch (IllegalStateException e) {
                System.out.println(e.getMessage());
            }
        }
        Plays.play(1, run -> {
            run.server("one", EarlyLoadedClassTest.Sleeper.class);
            run.runFor(Duration.ofSeconds(1));
        });
        System.out.println("simulated: true");
    }
}
