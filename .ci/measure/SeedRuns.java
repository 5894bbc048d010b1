import dev.ariadne.scenarios.run.Run;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.scenarios.run.TestedSystem;
import dev.ariadne.sim.world.Trace;
import java.util.List;

/** Runs seeds of several scenarios in one JVM for {@code seed-coverage}. Each argument has the form SCENARIO:SEED. */
public final class SeedRuns {
    public static void main(String[] seeds) {
        int status = 0;
        for (String seed : seeds) {
            String[] parts = seed.split(":");
            var scenario = TestedSystem.of(parts[0]).scenario(parts[0], null, List.of());
            RunReport run = Run.of(scenario.plan(Long.parseLong(parts[1])), new Trace());
            if (run.violation() != null) {
                System.err.println(seed + " failed: " + run.violation());
                status = 1;
            }
        }
        System.exit(status);
    }
}
