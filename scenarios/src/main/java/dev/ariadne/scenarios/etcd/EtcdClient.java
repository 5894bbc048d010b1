package dev.ariadne.scenarios.etcd;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.machines.HttpConnections;
import dev.ariadne.scenarios.machines.HttpMessage;
import dev.ariadne.scenarios.workload.StoreClient;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * An event-driven client of etcd's JSON gateway. It stays with one server until an operation fails, and then moves to the next server. It
 * never repeats a request, because etcd would apply a repeated write again.
 */
final class EtcdClient implements StoreClient {
    static final long TIMEOUT_MILLIS = 1_000;

    private final World world;
    private final int id;
    private final HttpConnections http;
    private final List<Integer> servers;
    private final boolean serializableReads;

    /** The index of the current server in {@link #servers}. */
    private int server;

    /**
     * Adds the process of a client. Faults never target it.
     *
     * @param number is unique in the run, and selects the first server
     */
    EtcdClient(Sim sim, int number, List<Integer> servers, boolean serializableReads) {
        this.servers = servers;
        this.serializableReads = serializableReads;
        world = sim.world();
        server = number % servers.size();
        id = KvCluster.CLIENTS_FROM + number;
        http = new HttpConnections(sim, number, "client " + number, EtcdServers.CLIENT_PORT, /* noDelay= */ false);
    }

    @Override
    public boolean isIdle() {
        return http.isIdle();
    }

    @Override
    public void start(KvOperation operation, Consumer<Outcome> then) {
        GatewayCall call = GatewayCall.of(operation, serializableReads);
        // A write that was sent is indeterminate, even if the server has reported an error.
        HttpConnections.Failure failure = (reason, wasSent) -> {
            world.trace().tell(world.now(), "error", id, servers.get(server), reason);
            http.disconnect(servers.get(server));
            server = (server + 1) % servers.size();
            then.accept(
                    operation instanceof KvOperation.Read || !wasSent
                            ? new Outcome.Refused(null)
                            : new Outcome.Unknown());
        };
        Consumer<HttpMessage> received = response -> {
            String body = response.body().toUtf8();
            if (response.status() == 200) {
                then.accept(new Outcome.Done(call.result(body)));
            } else {
                failure.accept("status " + response.status() + " " + body.strip(), /* wasSent= */ true);
            }
        };
        http.send(servers.get(server), call.request(), Duration.ofMillis(TIMEOUT_MILLIS), received, failure);
    }
}
