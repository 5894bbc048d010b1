package examples;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static java.time.Duration.ofSeconds;

import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.report.Durability;
import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.histories.Call;
import dev.ariadne.sim.histories.HistoryWorkload;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.util.List;

class RatisTest {
    @SimTest(seeds = 2, hangSeconds = 200)
    void reads_and_writes_are_linearizable(Sim sim) {
        Cluster nodes = sim.cluster(
                        "ratis",
                        3,
                        RatisNode.class,
                        node -> List.of(node.name(), node.cluster().addresses(6000)))
                .readyOnPort(6000);

        HistoryWorkload.Generator generator =
                (random, unique) -> random.nextBoolean() ? Call.read(null) : Call.write(null, "word" + unique);
        HistoryWorkload.of(sim, Models.register(), generator)
                .clients(3, () -> {
                    WordsClient words = new WordsClient(nodes.addresses(6000));
                    return call -> call.isRead() ? words.last() : words.add((String) call.input());
                })
                .run(Faults.of(PARTITION, PAUSE).during(ofSeconds(10)));
    }

    @SimTest(seeds = 2, hangSeconds = 200)
    void acknowledged_entries_survive_crashes(Sim sim) {
        Cluster nodes = sim.cluster(
                        "ratis",
                        3,
                        RatisNode.class,
                        node -> List.of(node.name(), node.cluster().addresses(6000)))
                .readyOnPort(6000);

        Recorder history = new Recorder();
        sim.client("writer", client -> {
            try (WordsClient words = new WordsClient(nodes.addresses(6000))) {
                for (int i = 0; i < 30; i++) {
                    String word = "word" + i;
                    history.write(client.id(), word, () -> words.add(word));
                }
            }
        });
        sim.run(Faults.of(CRASH).during(ofSeconds(10)));

        List<String> stored = sim.call(client -> client.retryAndGet(() -> {
            try (WordsClient words = new WordsClient(nodes.addresses(6000))) {
                return words.all();
            }
        }));
        Durability.assertHolds(history, stored);
    }
}
