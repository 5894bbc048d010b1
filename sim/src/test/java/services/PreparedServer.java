package services;

import dev.ariadne.sim.harness.Sim;
import java.time.Duration;

/** A server with a setup step. */
public final class PreparedServer {
    private PreparedServer() {}

    static void start(Sim sim) {
        sim.server("server", () -> Thread.sleep(60_000)).setup(() -> System.out.println("prepared"));
        sim.runFor(Duration.ofSeconds(1));
    }
}
