package episodes;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import planted.Lines;
import searching.Launches;

/** Tests with episodes, which {@link EpisodeReportsTest} launches. */
@EnabledIf(Launches.IS_LAUNCHED)
@SuppressWarnings("deprecation")
class EpisodeSamples {
    /** Appends each request to two files. Unless its argument is "repair", a crash between the two writes leaves the files different. With "slow", they are 10 ms apart. */
    public static final class Ledger {
        public static void main(String[] arguments) throws IOException {
            append("debits", "");
            append("credits", "");
            if (arguments[0].equals("repair")) {
                Files.write(Path.of("credits"), Files.readAllBytes(Path.of("debits")));
            }
            Lines.serve(request -> {
                synchronized (Ledger.class) {
                    append("debits", request + "\n");
                    if (arguments[0].equals("slow")) {
                        Thread.sleep(10);
                    }
                    append("credits", request + "\n");
                }
                return "ok";
            });
        }

        private static void append(String file, String text) throws IOException {
            try (FileOutputStream out = new FileOutputStream(file, true)) {
                out.write(text.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static void transfer(Sim sim, Machine ledger, Faults faults) {
        sim.client("teller", client -> {
            for (int i = 0; i < 5; i++) {
                client.retry(() -> Lines.call("ledger", "transfer"));
                Thread.sleep(100);
            }
        });
        sim.run(faults.during(ofSeconds(2)));
        assertThat(ledger.read("credits")).isEqualTo(ledger.read("debits"));
    }

    @SimTest(seeds = 2)
    void correct_ledger(Sim sim) {
        Machine ledger = sim.server("ledger", Ledger.class, "repair").readyOnPort(Lines.PORT);
        sim.episodes(5, () -> transfer(sim, ledger, Faults.of(CRASH, PAUSE, PARTITION)));
    }

    @SimTest(seeds = 1)
    void torn_ledger(Sim sim) {
        Machine ledger = sim.server("ledger", Ledger.class, "slow").readyOnPort(Lines.PORT);
        sim.episodes(100, () -> transfer(sim, ledger, Faults.of(CRASH, PAUSE, PARTITION)));
    }

    @SimTest(seeds = 10)
    void fast_torn_ledger(Sim sim) {
        Machine ledger = sim.server("ledger", Ledger.class, "ignore").readyOnPort(Lines.PORT);
        sim.episodes(3, () -> transfer(sim, ledger, Faults.of(CRASH)));
    }

    @SimTest(seeds = 1)
    void fails_after_the_episodes(Sim sim) {
        Machine ledger = sim.server("ledger", Ledger.class, "repair").readyOnPort(Lines.PORT);
        sim.episodes(3, () -> transfer(sim, ledger, Faults.of(PAUSE)));
        assertThat(ledger.read("debits").lines().count()).isZero();
    }

    @SimTest(seeds = 2)
    void clients_finish_before_any_fault(Sim sim) {
        sim.server("ledger", Ledger.class, "repair").readyOnPort(Lines.PORT);
        sim.episodes(3, () -> {
            sim.client("idler", () -> {});
            sim.run(Faults.of(CRASH));
        });
    }

    @Test
    @OnMachine
    void on_a_machine(Sim sim) {
        Machine ledger = sim.server("ledger", Ledger.class, "repair").readyOnPort(Lines.PORT);
        sim.episodes(3, () -> {
            transfer(sim, ledger, Faults.of(PAUSE));
            sim.awaitQuiet(ofSeconds(1), () -> 0);
        });
        assertThat(ledger.read("debits").lines()).hasSizeGreaterThanOrEqualTo(15);
    }
}
