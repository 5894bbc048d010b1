package tutorial;

import static dev.ariadne.sim.nemesis.FaultKind.*;

import dev.ariadne.checker.model.Models;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.histories.Call;
import dev.ariadne.sim.histories.HistoryWorkload;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

class RegisterTest {
    @SimTest(seeds = 200)
    void is_atomic(Sim sim) {
        sim.network().describeWith(bytes -> Message.of(bytes).toString()); // for traces and reports
        Client.REPLICAS.forEach(id -> sim.start(id, Replica::new));
        HistoryWorkload.of(sim, Models.register(0L), RegisterTest::generate)
                .hostClients(List.of(11, 12, 13, 14), Client::new, RegisterTest::perform)
                .run(Faults.of(CRASH, POWER_LOSS, PARTITION, NETWORK).during(Duration.ofSeconds(3)));
    }

    static Call generate(RandomGenerator random, long unique) {
        return random.nextBoolean() ? Call.read(null) : Call.write(null, unique);
    }

    static CompletableFuture<Long> perform(Client client, Call call) {
        return call.isRead() ? client.read() : client.write((Long) call.input());
    }
}
