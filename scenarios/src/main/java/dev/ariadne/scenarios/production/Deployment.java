package dev.ariadne.scenarios.production;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.kvstore.cli.StoreMain;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.machines.Polling;
import dev.ariadne.scenarios.machines.store.FaultTimeline;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.KeepAliveClient;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Operator;
import dev.ariadne.scenarios.machines.store.Operator.Step;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskFaults;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The machines of a run, their load, and the tools with which situations act on them. A method that waits advances simulated time, and the load
 * and the supervision of the processes continue meanwhile.
 */
final class Deployment {
    /** The time that a step without a tighter bound may take. */
    static final Duration STEP_MAX = Duration.ofSeconds(30);

    static final Duration RETRY_PAUSE = Duration.ofMillis(200);

    /** A node has 5 s to notice that its data is wrong, and then gives its requests 3 s to finish. */
    private static final Duration FAIL_STOP_MAX = Duration.ofSeconds(8);

    /** The number of the operator's first client. The load's clients have lower numbers. */
    private static final int OPERATOR = 50;

    /** Enough for two overlapping requests and the monitor. */
    private static final int OPERATOR_CLIENTS = 3;

    /** Enough for a plan that replaces all members three times. */
    private static final int MACHINES_PER_NODE = 4;

    final Sim sim;
    final Draws draws;
    final Counts counts;
    final ProductionSettings settings;
    final NodeServers servers;
    final Load load;
    final Operator operator;
    final Recipes recipes = new Recipes(this);
    final Ballast ballast = new Ballast(this);
    final Truth truth = new Truth(this);
    final Interference interference = new Interference(this);
    final Signals signals = new Signals(this);
    final Identifiers identifiers = new Identifiers(this);
    final HandoverComparison handovers;
    final boolean runsStore;

    /** The copies from which a cluster has been restored, oldest first. */
    final List<Restore.Saved> backups = new ArrayList<>();

    /** The members to which the load balancer sends no requests. */
    final List<Server> drained = new ArrayList<>();

    /** The nodes that the operator regards as members, and to which the clients send requests. */
    final List<Server> members = new ArrayList<>();

    /** Whether a follower forwards writes to the leader, instead of rejecting them. */
    final boolean forwardsWrites;

    private final Queue<Server> unused = new ArrayDeque<>();
    private final Class<?> program;
    private final List<KeepAliveClient> clients = new ArrayList<>();

    Deployment(
            Sim sim,
            boolean runsStore,
            ProductionSettings settings,
            FaultTimeline faults,
            HandoverComparison handovers,
            Counts counts) {
        this.runsStore = runsStore;
        this.handovers = handovers;
        this.sim = sim;
        this.settings = settings;
        this.counts = counts;
        program = runsStore ? StoreMain.class : ReplicaServer.class;
        draws = sim.draws("production.operator");
        servers = new NodeServers(sim, faults, counts);
        // A machine's ID follows those of all processes, so the machines must exist before the clients.
        for (int machine = 1; machine <= MACHINES_PER_NODE * settings.nodes(); machine++) {
            unused.add(servers.add());
            if (machine > settings.founders()) {
                sim.supervisor().spare(machine); // a planned power loss must not start an unused machine
            }
        }
        forwardsWrites = runsStore || settings.commands() == ProductionSettings.Commands.EXECUTE;
        load = new Load(this, this::receivers);
        for (int i = 0; i < OPERATOR_CLIENTS; i++) {
            clients.add(load.credentials.equip(
                    new KeepAliveClient(sim, OPERATOR + i, "operator"), Credentials.ADMIN_TOKEN));
        }
        operator = new Operator(
                sim, (machine, call, timeout, then) -> send(servers.on(machine), call, timeout, then), RETRY_PAUSE);
        sim.nemesis().resolveWith(word -> word.equals(KvCluster.LEADER) ? servers.leader() : OptionalInt.empty());
        supervise();
    }

    private List<Integer> receivers() {
        return machinesOf(
                members.stream().filter(node -> !drained.contains(node)).toList());
    }

    private void supervise() {
        servers.supervise();
        truth.sample();
        load.checked().checkSoFar();
        sim.after(NodeServers.POLL, this::supervise);
    }

    /** Returns a machine on which no node has run. */
    Server newMachine() {
        checkArgument(!unused.isEmpty(), "the plan needs too many machines; remove some of its operations");
        return unused.remove();
    }

    static List<Integer> machinesOf(List<Server> nodes) {
        return nodes.stream().map(node -> node.machine().id()).toList();
    }

    // Time and checks.

    long now() {
        return sim.world().now();
    }

    Duration since(long time) {
        return Duration.ofNanos(now() - time);
    }

    void runUntil(long time) {
        sim.runFor(Duration.ofNanos(Math.max(0, time - now())));
    }

    /** Evaluates a condition at short intervals until it holds, and fails the run after {@link #STEP_MAX}. */
    void await(BooleanSupplier condition, Supplier<String> failure) {
        check("Liveness", new Polling(sim, STEP_MAX, RETRY_PAUSE).until(condition), failure);
    }

    /** Fails the run unless the condition holds. The message ends with the last log line of each member. */
    void check(String oracle, boolean condition, Supplier<String> failure) {
        sim.always(
                oracle,
                condition,
                () -> failure.get()
                        + members.stream()
                                .map(node -> "\n  " + node.machine() + (node.isUp() ? "" : " (down)") + ": "
                                        + node.lastLine())
                                .collect(Collectors.joining()));
    }

    void reached(Condition condition, boolean holds) {
        sim.sometimes(Parameters.word(condition), holds);
    }

    /** Adds a step of the operator to the trace. */
    void record(String step) {
        sim.world().trace().record(now(), "operator", 0, 0, 0, step);
    }

    // Roles.

    /** Returns the member that has won the latest election. */
    Server leader() {
        BooleanSupplier isKnown =
                () -> machinesOf(members).contains(servers.leader().orElse(0));
        await(isKnown, () -> "no member has become the leader");
        return servers.on(servers.leader().orElseThrow());
    }

    List<Server> others(Server node) {
        return members.stream().filter(member -> member != node).toList();
    }

    /** Returns the members that the current {@link Overlap} does not impair. */
    List<Server> unimpaired() {
        return members.stream()
                .filter(node -> !interference.impaired().contains(node))
                .toList();
    }

    /** Returns the followers that the current {@link Overlap} does not impair. */
    List<Server> followers() {
        Server leader = leader();
        return unimpaired().stream().filter(node -> node != leader).toList();
    }

    Server anyFollower() {
        return any(followers());
    }

    <T> T any(List<T> choices) {
        return choices.get(draws.nextInt(choices.size()));
    }

    long elections() {
        return counts.get(Count.TERMS_WITH_LEADER);
    }

    // Requests.

    /** Sends a request once, and waits for the response. */
    Response send(Server node, String method, String target, Bytes body) {
        return send(node, method, target, body, Operator.TIMEOUT);
    }

    Response send(Server node, String method, String target, Bytes body, Duration timeout) {
        return send(node, new HttpCall(method, target, body), timeout);
    }

    Response send(Server node, HttpCall call, Duration timeout) {
        List<Response> received = new ArrayList<>();
        send(node, call, timeout, received::add);
        Simulator.of(sim).runUntil(() -> !received.isEmpty(), STEP_MAX);
        return received.get(0);
    }

    /** Sends a request once, without waiting. */
    void send(Server node, HttpCall call, Duration timeout, Consumer<Response> then) {
        KeepAliveClient idle =
                clients.stream().filter(KeepAliveClient::isIdle).findFirst().orElseThrow();
        load.operatorSends(call);
        idle.send(node.machine().id(), call, timeout, response -> {
            check("Reply", response.status() != 500, () -> call.method() + " " + call.target() + " got " + response);
            then.accept(response);
        });
    }

    /** Sends a request once, and requires one of the given statuses. */
    Response expect(String oracle, Server node, HttpCall call, Integer... statuses) {
        Response response = send(node, call, Operator.TIMEOUT);
        check(
                oracle,
                List.of(statuses).contains(response.status()),
                () -> call.method() + " " + call.target() + " on " + node.machine() + " got "
                        + (response.status() == 200 ? "200" : response) + ", but must get one of " + List.of(statuses));
        return response;
    }

    Response get(Server node, String target) {
        return send(node, "GET", target, Bytes.EMPTY);
    }

    Response request(String method, String target, Bytes body, Predicate<Response> succeeds) {
        return perform(new Step(new HttpCall(method, target, body), succeeds));
    }

    /** Repeats a request until it succeeds. It goes to the leader first, and then to the other members in turn. */
    Response perform(Step step) {
        int[] turn = {Math.max(0, unimpaired().indexOf(leader()))};
        return perform(step, () -> unimpaired().get(turn[0]++ % unimpaired().size()));
    }

    Response perform(Step step, Supplier<Server> receivers) {
        List<Response> responses = new ArrayList<>();
        operator.perform(step, () -> receivers.get().machine().id(), responses::add);
        interference.disturbRequest();
        check(
                "Liveness",
                Simulator.of(sim).runUntil(() -> !responses.isEmpty(), STEP_MAX),
                () -> "the operator is stuck: " + operator.lastExchange());
        return responses.get(0);
    }

    /** Repeats a write until it succeeds. The target may have parameters after the key. */
    Response write(String target, Bytes value) {
        return request("PUT", "/v1/kv/" + target, value, response -> response.status() == 204);
    }

    /** Repeats a linearizable read until it shows the value, or that the key is absent. */
    Response read(String key) {
        return request("GET", "/v1/kv/" + key, Bytes.EMPTY, read -> read.status() == 200 || read.status() == 404);
    }

    /** Returns whether a node has applied the entry with the given revision. */
    boolean hasApplied(Server node, long revision) {
        Response status = get(node, "/v1/status");
        return status.status() == 200 && Response.number(status.json(), "applied") >= revision;
    }

    // Processes.

    /** Starts a node with the settings in its machine's environment, and with the given options. */
    void start(Server node, Membership membership, String... options) {
        record("starts node " + node.id() + " on " + node.machine());
        node.become(membership);
        load.configure(node);
        node.machine()
                .environment("ARIADNE_SNAPSHOT_ENTRIES", Integer.toString(settings.snapshotEntries()))
                .environment(ReplicaServer.CHUNK_KIB, Integer.toString(settings.chunkKib()))
                .environment(ReplicaServer.COMMANDS, settings.commands().name())
                .environment(
                        ReplicaServer.NO_HANDOVER,
                        Boolean.toString(settings.handover() == ProductionSettings.Switch.OFF))
                .environment(ReplicaServer.SESSIONS, Integer.toString(settings.sessions()));
        // Busy polling is expensive to simulate.
        launch(
                node,
                Stream.concat(Stream.of("node", "--insecure", "--poll-micros=0"), Stream.of(options))
                        .toArray(String[]::new));
    }

    /** Runs a command of the program on the machine of a stopped node, and waits for its success. */
    void runCommand(Server node, String... arguments) {
        check(
                "Recipe",
                exitStatusOf(node, arguments) == 0,
                () -> arguments[0] + " has failed on " + node.machine() + ": " + node.lastLine());
    }

    /** Runs a command that may fail. */
    int exitStatusOf(Server node, String... arguments) {
        record("runs " + String.join(" ", arguments) + " on " + node.machine());
        node.become(Membership.DISABLED);
        launch(node, arguments);
        await(() -> !node.isUp(), () -> arguments[0] + " does not end on " + node.machine());
        return node.machine().exitStatus().orElseThrow();
    }

    /** Requires that a node exits with an error, and has logged a line that matches the given reason. The node is not restarted. */
    void expectFailure(Server node, long since, String cause, String reason) {
        Polling polling = new Polling(sim, FAIL_STOP_MAX, Duration.ofMillis(20));
        check("FailStop", polling.until(() -> !node.isUp()), () -> node.machine() + " keeps running with " + cause);
        node.become(Membership.DISABLED);
        int status = node.machine().exitStatus().orElseThrow();
        check(
                "FailStop",
                status != 0 && !node.log().find(since, reason).isEmpty(),
                () -> node.machine() + " does not report " + cause + ", and exits with status " + status + ": "
                        + node.lastLine());
    }

    private void launch(Server node, String... arguments) {
        node.machine().restartWith(JavaProgram.of(program).withArguments(arguments));
    }

    /** Sends SIGTERM, and waits for the process to exit. */
    void stop(Server node) {
        record("stops " + node.machine());
        node.become(Membership.DISABLED);
        sim.supervisor().stop(node.machine().id());
        await(() -> !node.isUp(), () -> node.machine() + " does not exit after SIGTERM");
    }

    /** Restarts a member with the given options, and waits until it is ready. */
    void restart(Server node, String... options) {
        stop(node);
        start(node, Membership.VOTER, options);
        awaitReady(node);
    }

    void awaitReady(Server node) {
        await(() -> get(node, "/ready").status() == 200, () -> node.machine() + " does not become ready");
    }

    void kill(Server node) {
        record("kills " + node.machine());
        node.become(Membership.DISABLED);
        sim.supervisor().crash(node.machine().id(), Crash.PROCESS_KILL);
    }

    // Faults.

    void inject(Fault fault) {
        counts.add(Count.FAULTS, 1);
        sim.nemesis().schedule(List.of(new TimedFault(now(), fault)));
    }

    DiskFaults diskOf(Server node) {
        return sim.supervisor().process(node.machine().id()).disk().faults();
    }

    /** Cuts a node off from the members, but not from the clients. */
    void disconnect(Server node) {
        record("disconnects " + node.machine());
        linksOf(List.of(node)).forEach(link -> sim.network().cut(link.from(), link.to()));
    }

    void reconnect(Server node) {
        record("reconnects " + node.machine());
        linksOf(List.of(node)).forEach(link -> sim.network().mend(link.from(), link.to()));
    }

    /** Changes both directions of the links between some nodes and all members. */
    void degradeLinks(List<Server> nodes, LinkQuality quality, Duration time) {
        for (Fault.Direction link : linksOf(nodes)) {
            inject(new Fault.BadLink(link.from(), link.to(), quality, time.toNanos()));
        }
    }

    /** Ends {@link #degradeLinks} early. */
    void restoreLinks(List<Server> nodes) {
        linksOf(nodes).forEach(link -> sim.network().commonQuality(link.from(), link.to()));
    }

    List<Fault.Direction> linksOf(List<Server> nodes) {
        List<Fault.Direction> links = new ArrayList<>();
        for (int node : machinesOf(nodes)) {
            for (int member : machinesOf(members)) {
                if (member != node) {
                    links.addAll(List.of(new Fault.Direction(node, member), new Fault.Direction(member, node)));
                }
            }
        }
        return links.stream().distinct().toList();
    }

    static LinkQuality latency(long nanos) {
        return LinkQuality.of(new Latency.Uniform(nanos * 9 / 10, nanos)).withOrder();
    }

    static LinkQuality bandwidth(int kibPerSecond) {
        return LinkQuality.GOOD.withOrder().withBandwidth(kibPerSecond * 1024L, 0);
    }
}
