package dev.ariadne.scenarios.node;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.Marshalling;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.ProgramThread;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.world.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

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
    final class Caller extends ProgramThread {
        private Caller() {
            super(sim);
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

            Timer deadline = sim.world()
                    .scheduleTimer(
                            sim.world().now() + JAVA_DEADLINE.toNanos(),
                            () -> sim.always(
                                    "Deadline",
                                    false,
                                    () -> "an operation of the " + kind
                                            + " Java client has outlasted its timeout, and is still running after "
                                            + JAVA_DEADLINE.toSeconds() + " s"));

            send(List.of(kind, servers.hostsById(), Marshalling.encode(operation)), parts -> {
                deadline.cancel();
                then.accept(Marshalling.outcome((byte[]) parts.get(0)));
            });
        }
    }
}
