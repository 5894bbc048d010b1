package services;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** The tests that {@link CoverageGapsTest} launches. */
@EnabledIf(Launches.IS_LAUNCHED)
class CoverageGapSamples {
    /** Changes files at its first start, regularly, and when the fault window is over. */
    public static final class Writer {
        public static void main(String[] arguments) throws Exception {
            if (!Files.exists(Path.of("schema"))) {
                Files.createFile(Path.of("schema"));
            }
            System.out.println("ready");
            for (int i = 0; i < 10; i++) {
                Thread.sleep(400);
                Files.createDirectories(Path.of("log" + i));
            }
            Files.createDirectories(Path.of("compacted"));
            Thread.sleep(Long.MAX_VALUE);
            NeverLoaded.read();
        }
    }

    public static final class Spared {
        public static void main(String[] arguments) throws Exception {
            Writer.main(arguments);
        }
    }

    /** Has two written clauses, and two that the compiler generates. */
    static final class NeverLoaded {
        static void read() {
            try (InputStream in = Files.newInputStream(Path.of("schema"))) {
                System.out.println(in.read());
            } catch (IOException e) {
                System.out.println(e);
            } catch (Throwable e) {
                System.err.println(e);
            }
        }
    }

    @SimTest(seeds = 12)
    void gaps(Sim sim) {
        Machine writer = sim.server("writer", Writer.class).readyOnLog("ready");
        sim.server("spared", Spared.class).readyOnLog("ready");
        sim.client("user", () -> Thread.sleep(6_000));
        sim.run(Faults.of(FaultKind.KILL, FaultKind.CLOG).on(writer).during(Duration.ofSeconds(2)));
    }
}
