package dev.ariadne.scenarios.node;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.scenarios.oracle.ReplicaTrace;
import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes a key every few seconds for the whole run, and remembers the responses since the last success. */
abstract class Probe {
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    final Sim sim;
    final ClientMachine.Caller caller;
    private final Multiset<String> failures = LinkedHashMultiset.create();
    private long succeededAt;

    private Probe(Sim sim, ClientMachine.Caller caller) {
        this.sim = sim;
        this.caller = caller;
        sim.after(INTERVAL, this::attempt);
    }

    /** Starts an attempt, which must end with a call of {@link #finish}. */
    abstract void attempt();

    /** @param failure the response that the client got, or null after a success */
    final void finish(@Nullable String failure) {
        if (failure == null) {
            succeededAt = sim.world().now();
            failures.clear();
        } else {
            failures.add(failure);
        }
        sim.after(failure == null ? INTERVAL : RETRY_PAUSE, this::attempt);
    }

    final long succeededAt() {
        return succeededAt;
    }

    /** Describes the responses that the client has got since its last success. */
    final String responses() {
        return failures.isEmpty()
                ? "no error"
                : failures.entrySet().stream()
                        .map(failure -> failure.getCount() + " x " + failure.getElement())
                        .collect(Collectors.joining("; "));
    }

    /** Writes with the Java client, which finds the leader itself. */
    static final class OfCluster extends Probe {
        OfCluster(Sim sim, ClientMachine.Caller caller) {
            super(sim, caller);
        }

        @Override
        void attempt() {
            caller.java(ClientProgram.BLOCKING, new KvOperation.Put(Bytes.utf8("alive"), Bytes.EMPTY), outcome -> {
                if (outcome instanceof Outcome.Refused refused) {
                    finish("rejected (" + refused.last() + ")");
                } else {
                    finish(outcome instanceof Outcome.Done ? null : "timeout with an unknown outcome");
                }
            });
        }
    }

    /** Writes through one node over HTTP. An attempt succeeds if that node also applies the write and reports that it is ready. */
    static final class OfNode extends Probe {
        private static final Duration TIMEOUT = Duration.ofMillis(1_500);
        private static final Duration REPLICATION = Duration.ofMillis(200);

        private final int machine;
        private final ReplicaTrace replicas;
        private String state = "has not responded yet";
        private long readyAt;

        OfNode(Sim sim, ClientMachine.Caller caller, int machine, ReplicaTrace replicas) {
            super(sim, caller);
            this.machine = machine;
            this.replicas = replicas;
        }

        @Override
        void attempt() {
            send(
                    "PUT",
                    "/v1/kv/alive",
                    write -> sim.after(
                            REPLICATION,
                            () -> send("GET", "/v1/status", status -> {
                                if (status.status() == 200) {
                                    showOnPage(status.json());
                                    send("GET", "/ready", ready -> evaluate(write, status.json(), ready));
                                } else {
                                    state = "/v1/status gives " + status;
                                    finish(write.toString());
                                }
                            })));
        }

        private void send(String method, String target, Consumer<Response> then) {
            caller.http(machine, method, target, Bytes.EMPTY, TIMEOUT, then);
        }

        private void showOnPage(Map<?, ?> status) {
            long now = sim.world().now();
            replicas.role(now, machine, String.valueOf(status.get("role")), Response.number(status, "term"));
            if (status.get("log") instanceof Map<?, ?> log && log.get("terms") instanceof List<?> terms) {
                replicas.log(
                        now,
                        machine,
                        Response.number(status, "commit"),
                        Response.number(log, "last"),
                        Response.number(log, "snapshot"),
                        terms.stream().map(Long.class::cast).toList());
            }
        }

        private void evaluate(Response write, Map<?, ?> status, Response ready) {
            state = "%s in term %s, leader %s, commit %s, applied %s; /ready gives %s"
                    .formatted(
                            status.get("role"),
                            status.get("term"),
                            Objects.toString(status.get("leader"), "unknown"),
                            status.get("commit"),
                            status.get("applied"),
                            ready);
            if (ready.status() == 200) {
                readyAt = sim.world().now();
            }
            if (write.status() != 204) {
                finish(write.toString());
            } else if (Response.number(status, "applied") < write.revision()) {
                finish("204, but the node has not applied the write");
            } else {
                finish(ready.status() == 200 ? null : "204, but the node is not ready");
            }
        }

        /** Describes the node's state, as the node last reported it. */
        String state() {
            return state;
        }

        /** Returns the last time at which the node reported that it was ready. */
        long readyAt() {
            return readyAt;
        }
    }
}
