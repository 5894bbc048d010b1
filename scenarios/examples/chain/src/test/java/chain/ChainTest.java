package chain;

import static java.time.Duration.ofSeconds;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.histories.Call;
import dev.ariadne.sim.histories.HistoryWorkload;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

class ChainTest {
    static Call generate(RandomGenerator random, long unique) {
        String key = "k" + random.nextInt(2);
        return random.nextBoolean() ? Call.read(key) : new Call("swap", key, "v" + unique);
    }

    static CompletableFuture<String> perform(Client client, Call call) {
        return client.swap((String) call.key(), (String) call.input());
    }

    @SimTest(seeds = 100)
    void chain_is_linearizable(Sim sim) {
        sim.network().describeWith(bytes -> Msg.of(bytes).toString());
        List.of(1, 2, 3, 4).forEach(id -> sim.start(id, Server::boot));
        HistoryWorkload.of(sim, new SwapModel(), ChainTest::generate)
                .hostClients(List.of(5, 6, 7), Client::new, ChainTest::perform)
                .run(Faults.usual().during(ofSeconds(10)));
    }
}
