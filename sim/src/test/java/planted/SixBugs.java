package planted;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.util.ArrayList;
import java.util.List;

/** Tests of six programs with one bug each. Every test fails; {@link SixBugsTest} runs them and checks their reports. */
class SixBugs {
    private static final int SEEDS = 8;

    /** The argument that tells a program whether to run without its bug. */
    String isCorrected() {
        return "false";
    }

    @SimTest(seeds = SEEDS)
    void acknowledged_entries_survive(Sim sim) {
        sim.diskModel(DiskModel.EXT4);
        Machine journal = sim.server("journal", Journal.class, isCorrected()).readyOnPort(Lines.PORT);
        List<String> acknowledged = new ArrayList<>();
        sim.client("writer", client -> {
            for (int i = 0; i < 10; i++) {
                String entry = "entry " + i;
                client.retry(() -> Lines.call("journal", entry));
                acknowledged.add(entry);
            }
        });

        sim.run(Faults.of(POWER_LOSS, CRASH, RESET).during(ofSeconds(3)));

        assertThat(journal.read("journal.txt").lines()).containsAll(acknowledged);
    }

    @SimTest(seeds = SEEDS)
    void saved_documents_can_be_read(Sim sim) {
        sim.diskModel(DiskModel.EXT4);
        sim.server("store", DocumentStore.class, isCorrected()).readyOnPort(Lines.PORT);
        sim.client("editor", client -> {
            for (int i = 0; i < 10; i++) {
                String name = "letter-" + i;
                client.retry(() -> Lines.call("store", "PUT " + name + " text of " + name));
                Thread.sleep(200);
                assertThat(client.retryAndGet(() -> Lines.call("store", "GET " + name)))
                        .isEqualTo("text of " + name);
            }
        });

        sim.run(Faults.of(POWER_LOSS, CRASH).during(ofSeconds(3)));
    }

    @SimTest(seeds = SEEDS)
    void each_deposit_counts_once(Sim sim) {
        sim.server("account", Account.class, isCorrected()).readyOnPort(Lines.PORT);
        sim.client("customer", client -> {
            for (int i = 0; i < 10; i++) {
                String deposit = "deposit-" + i + " 10";
                client.retry(() -> Lines.call("account", deposit)); // cause: retry
            }
        });

        sim.run(Faults.of(RESET, PARTITION).during(ofSeconds(3)));

        assertThat(sim.call(() -> Lines.call("account", "balance"))).isEqualTo("100");
    }

    @SimTest(seeds = SEEDS)
    void reports_are_stored_in_the_order_of_their_leases(Sim sim) {
        Machine leases = sim.server("leases", Leases.class, isCorrected()).readyOnPort(Lines.PORT);
        Cluster workers = sim.cluster("worker", 2, Leases.Worker.class);
        sim.client("clock", () -> Thread.sleep(4_000));

        sim.run(Faults.of(PAUSE)
                .on(workers.machines())
                .during(ofSeconds(3))
                .every(ofMillis(500))
                .lasting(ofSeconds(3)));

        assertThat(leases.read("reports.txt").lines().map(Integer::valueOf).toList())
                .isNotEmpty()
                .isSorted();
    }

    @SimTest(seeds = SEEDS)
    void opposite_transfers_complete(Sim sim) {
        sim.server("bank", Bank.class, isCorrected()).readyOnPort(Lines.PORT);
        sim.clients(2, client -> {
            for (int i = 0; i < 5; i++) {
                assertThat(Lines.call("bank", "transfer from " + client.id() % 2))
                        .startsWith("left");
            }
        });

        sim.run();
    }

    @SimTest(seeds = 1)
    void starts_with_a_minimal_configuration(Sim sim) {
        Machine greeter = sim.server("greeter", Greeter.class, isCorrected()).readyOnPort(Lines.PORT);
        greeter.write("greeter.properties", "greeting=Hello\n");
        sim.client("visitor", () -> assertThat(Lines.call("greeter", "Ada")).isEqualTo("Hello Ada"));

        sim.run();
    }
}
