package tutorial;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

class NewClientTest {
    private static final int READER = 11;
    private static final int WRITER = 12;

    @SimTest(seeds = 1)
    void client_in_an_empty_directory_ignores_responses_to_its_predecessor(Sim sim) {
        Client.REPLICAS.forEach(id -> sim.start(id, Replica::new));
        sim.start(
                READER, Client::new); // a process with an address also gets messages that were sent to its predecessor
        sim.startClient(WRITER, Client::new);
        Client.REPLICAS.forEach(id -> sim.network().permanentLatency(READER, id, ofSeconds(1)));
        call(sim, READER, Client::read);
        sim.runFor(ofMillis(1200)); // responses with the value 0 are now in flight
        sim.await("the write ends", ofSeconds(1), call(sim, WRITER, client -> client.write(7))::isDone);

        sim.supervisor().crash(READER, Crash.POWER_FAILURE);
        sim.supervisor().process(READER).disk().wipe();
        sim.supervisor().start(READER);

        CompletableFuture<Long> read = call(sim, READER, Client::read);
        sim.await("the read ends", ofSeconds(10), read::isDone);
        assertEquals(7, read.join());
    }

    private static CompletableFuture<Long> call(Sim sim, int id, Function<Client, CompletableFuture<Long>> operation) {
        var process = sim.supervisor().process(id);
        sim.await("the client has booted", ofSeconds(1), () -> process.booted() != null);
        CompletableFuture<Client> onLoop = new CompletableFuture<>();
        CompletableFuture<Long> result = onLoop.thenCompose(operation);
        sim.supervisor().execute(id, () -> onLoop.complete(process.booted(Client.class)));
        return result;
    }
}
