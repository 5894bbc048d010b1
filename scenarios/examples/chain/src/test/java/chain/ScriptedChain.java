package chain;

import static java.time.Duration.ofSeconds;

import dev.ariadne.host.Program;
import dev.ariadne.sim.harness.Sim;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A simulated chain with one client, whose requests the test makes one by one. */
final class ScriptedChain {
    static final int CLIENT = 5;

    private final Sim sim;

    ScriptedChain(Sim sim, Program<?> server) {
        this.sim = sim;
        List.of(1, 2, 3, 4).forEach(id -> sim.start(id, server::boot));
        sim.startClient(CLIENT, Client::new);
        sim.runFor(ofSeconds(1));
    }

    /** Makes a request, which must succeed. See {@link Client#swap}. */
    String swap(String key, String value) {
        CompletableFuture<CompletableFuture<String>> started = new CompletableFuture<>();
        Client client = sim.supervisor().process(CLIENT).booted(Client.class);
        sim.supervisor().execute(CLIENT, () -> started.complete(client.swap(key, value)));
        CompletableFuture<String> result = started.thenCompose(request -> request);
        sim.await("the request ends", ofSeconds(2), result::isDone);
        sim.always("each request succeeds", !result.isCompletedExceptionally(), () -> "key " + key);
        return result.join();
    }
}
