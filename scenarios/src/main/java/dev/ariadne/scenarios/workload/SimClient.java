package dev.ariadne.scenarios.workload;

import static com.google.common.base.Verify.verify;

import dev.ariadne.kvstore.client.Action;
import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.KvClient;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.sim.network.Receiver;
import dev.ariadne.sim.world.Timer;
import dev.ariadne.sim.world.World;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs a production client on the simulated network. Only servers crash; clients never do. */
final class SimClient implements StoreClient {
    private final KvCluster cluster;
    private final World world;
    private final int endpoint;
    private final KvClient client;
    private @Nullable Consumer<Outcome> onOutcome;
    private @Nullable Timer alarm;

    /** The body of the last request sent. */
    private KvRequest.@Nullable Body sent;

    SimClient(KvCluster cluster, int number, ClientConfig config) {
        this.cluster = cluster;
        world = cluster.world();
        endpoint = KvCluster.CLIENTS_FROM + number;
        client = new KvClient(config, endpoint, world.draws("client", number));
        cluster.network().register(endpoint, new Arrivals());
        world.trace().name(endpoint, "client " + number);
    }

    @Override
    public boolean isIdle() {
        return client.isIdle();
    }

    @Override
    public KvRequest.@Nullable Body waitsFor() {
        return sent;
    }

    @Override
    public void start(KvOperation operation, Consumer<Outcome> then) {
        verify(onOutcome == null, "client %s is busy", endpoint);
        sent = null;
        onOutcome = then;
        act(client.start(world.now(), operation));
    }

    /** Passes replies and disconnects from the network to the client. */
    private final class Arrivals implements Receiver {
        @Override
        public void receive(int from, byte[] bytes) {
            try {
                KvReply reply = KvCodec.decodeReply(Bytes.copyOf(bytes));
                cluster.clientResponses().received(reply);
                act(client.onReply(world.now(), NodeId.of(from), reply));
            } catch (CodecException damaged) {
                world.trace().tell(world.now(), "damaged", endpoint, endpoint, String.valueOf(damaged.getMessage()));
            }
        }

        @Override
        public void disconnected(int peer) {
            act(client.onDisconnected(world.now(), NodeId.of(peer)));
        }
    }

    private void act(Optional<Action> action) {
        if (action.isPresent()) {
            if (action.get() instanceof Action.Send send) {
                sent = send.request().body();
                cluster.clientResponses()
                        .sent((int) send.to().value(), send.request().id());
                byte[] bytes = KvCodec.encode(send.request()).toByteArray();
                cluster.network().send(endpoint, (int) send.to().value(), bytes, "request");
            } else if (action.get() instanceof Action.Finish finish) {
                finish(finish.outcome());
            } else {
                throw new AssertionError(action);
            }
        }
        setAlarm();
    }

    private void finish(Outcome outcome) {
        Consumer<Outcome> then = onOutcome;
        verify(then != null, "client %s finished an operation that was never started", endpoint);
        onOutcome = null;
        then.accept(outcome);
    }

    private void setAlarm() {
        if (alarm != null) {
            alarm.cancel();
            alarm = null;
        }
        if (!client.isIdle()) {
            long at = Math.max(world.now(), client.nextWake());
            alarm = world.scheduleTimer(at, () -> act(client.wake(world.now())));
        }
    }
}
