package dev.ariadne.scenarios.node;

import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Runs the {@link ClientProgram} on a machine, and lets the event-driven parts of the scenario send requests through it. */
final class ClientMachine {
    /** The time in which an operation of a Java client must end: its timeout of 5 s, and a margin for holds of its threads. */
    private static final Duration JAVA_DEADLINE = Duration.ofSeconds(7);

    private final Sim sim;
    private final NodeServers servers;
    private final List<UnaryOperator<List<Object>>> callers = new ArrayList<>();

    ClientMachine(Sim sim, NodeServers servers) {
        this.sim = sim;
        this.servers = servers;
    }

    /** Adds a thread to the program. The machine must not have started. */
    Caller newCaller() {
        Caller caller = new Caller();
        callers.add(caller::exchange);
        return caller;
    }

    void start(TestClasses classes) throws ReflectiveOperationException {
        Simulator.of(sim).machine("clients").run((Task)
                classes.find(ClientProgram.class).getConstructor(List.class).newInstance(callers));
    }

    /** One thread of the program, which executes one request at a time. */
    final class Caller {
        private final Semaphore requests = new Semaphore(0);
        private List<Object> request = List.of();
        private @Nullable Consumer<List<Object>> pending;

        boolean isIdle() {
            return pending == null;
        }

        void http(int machine, String method, String target, Bytes body, Duration timeout, Consumer<Response> then) {
            String url = "http://" + NodeServers.host(machine) + ":" + NodeServers.CLIENT_PORT + target;
            send(List.of(ClientProgram.HTTP, method, url, body.toByteArray(), (int) timeout.toMillis()), parts -> {
                Response response =
                        new Response((Integer) parts.get(0), (Long) parts.get(1), Bytes.wrap((byte[]) parts.get(2)));
                sim.always("Reply", response.status() != 500, () -> method + " " + url + " got " + response);
                then.accept(response);
            });
        }

        /** @param kind the kind of Java client, such as {@link ClientProgram#BLOCKING} */
        void java(String kind, KvOperation operation, Consumer<Outcome> then) {
            // The codec has no form for an update outside a session.
            KvRequest.Body body = operation instanceof KvOperation.Update update
                    ? new Command.InSession(1, 1, update)
                    : (KvOperation.Read) operation;
            Timer deadline = sim.world()
                    .scheduleTimer(
                            sim.world().now() + JAVA_DEADLINE.toNanos(),
                            () -> sim.always(
                                    "Deadline",
                                    false,
                                    () -> "an operation of the " + kind
                                            + " Java client has outlasted its timeout, and is still running after "
                                            + JAVA_DEADLINE.toSeconds() + " s"));
            byte[] encoded =
                    KvCodec.encode(new KvRequest(ClientProgram.NO_ID, body)).toByteArray();
            send(List.of(kind, servers.hostsById(), encoded), parts -> {
                deadline.cancel();
                then.accept(outcome((byte[]) parts.get(0)));
            });
        }

        private void send(List<Object> next, Consumer<List<Object>> then) {
            checkState(isIdle(), "the caller has a request in flight");
            request = next;
            pending = then;
            requests.release();
        }

        /** Delivers a response as an event, and waits for the next request. The program's thread calls this method. */
        private List<Object> exchange(List<Object> response) {
            if (!response.isEmpty()) {
                SimThread.simulate(() -> sim.after(Duration.ZERO, () -> {
                    Consumer<List<Object>> then = Objects.requireNonNull(pending);
                    pending = null;
                    then.accept(response);
                }));
            }
            requests.acquireUninterruptibly();
            return request;
        }
    }

    private static Outcome outcome(byte[] encoded) {
        try {
            KvReply reply = KvCodec.decodeReply(Bytes.wrap(encoded));
            if (reply instanceof KvReply.Done done) {
                return new Outcome.Done(done.result());
            }
            return reply instanceof KvReply.Refused refused
                    ? new Outcome.Refused(refused.reason())
                    : new Outcome.Unknown();
        } catch (CodecException e) {
            throw new AssertionError(e);
        }
    }
}
