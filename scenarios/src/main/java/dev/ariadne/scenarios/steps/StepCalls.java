package dev.ariadne.scenarios.steps;

import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.host.PeerCall;
import dev.ariadne.kvstore.host.ThreadlessRequestPath;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.sim.world.Draws;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Carries the RPCs of one node or Java client over the {@link StepNetwork}. Like a real transport, it reports only what happens on a connection. */
final class StepCalls {
    private static final int OK = 200;

    private final StepCluster cluster;
    private final StoreService store;
    private final int endpoint;
    private final StepAlarms alarms;
    private final Consumer<Runnable> input;

    /** The calls in flight, each with the action that cancels its timeout. */
    private final Map<PeerCall, Runnable> inFlight = new LinkedHashMap<>();

    /** @param input runs code in the caller's process, unless that process has ended */
    StepCalls(StepCluster cluster, StoreService store, int endpoint, StepAlarms alarms, Consumer<Runnable> input) {
        this.cluster = cluster;
        this.store = store;
        this.endpoint = endpoint;
        this.alarms = alarms;
        this.input = input;
    }

    /** Returns the environment of a request path that uses this transport. */
    ThreadlessRequestPath.Host host(Supplier<List<NodeId>> nodes, Draws ids) {
        int node = endpoint < KvCluster.CLIENTS_FROM ? endpoint : 0;
        return new ThreadlessRequestPath.Host(
                this::send,
                store.rejectedCalls()::callEnded,
                nodes,
                ids::nextLong,
                alarms,
                defect -> cluster.oracles().report("NoCrash", node, "the request path throws " + defect));
    }

    private void send(PeerCall call) {
        StepNode receiver = cluster.node((int) call.to().value());
        if (!receiver.isUp()) {
            call.fail("connection refused");
            return;
        }
        inFlight.put(call, alarms.set(() -> fail(call, "timed out"), call.timeoutNanos()));
        cluster.network().send(endpoint, receiver.id, call.request(), call.transmit(), bytes -> {
            KvRequest request = KvCodec.decodeRequest(Bytes.wrap(bytes));
            store.atFront(
                    receiver, front -> front.call(request, call.options(), reply -> respond(call, receiver, reply)));
        });
    }

    private void respond(PeerCall call, StepNode server, KvReply reply) {
        byte[] body = KvCodec.encode(reply).toByteArray();
        cluster.network()
                .send(
                        server.id,
                        endpoint,
                        reply,
                        body,
                        bytes -> input.accept(() -> {
                            if (end(call)) {
                                call.onResponse("node " + server.id, OK, bytes).ifPresent(this::send);
                            }
                        }));
    }

    /** Closes the connections to a node. Requests that are in flight may still arrive. */
    void disconnected(NodeId node) {
        for (PeerCall call : List.copyOf(inFlight.keySet())) {
            if (call.to().equals(node)) {
                fail(call, "connection closed");
            }
        }
    }

    private void fail(PeerCall call, String reason) {
        if (end(call)) {
            call.fail(reason);
        }
    }

    /** Returns whether the call was still in flight. */
    private boolean end(PeerCall call) {
        Runnable cancelTimeout = inFlight.remove(call);
        if (cancelTimeout != null) {
            cancelTimeout.run();
        }
        return cancelTimeout != null;
    }
}
