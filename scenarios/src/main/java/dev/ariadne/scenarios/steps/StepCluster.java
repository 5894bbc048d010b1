package dev.ariadne.scenarios.steps;

import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.cluster.ObservedCluster;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.Oracles;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.process.Buggify;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The nodes and the network of a run, and the scheduler that chooses their next step. */
final class StepCluster implements ObservedCluster {

    static final long CLUSTER_ID = 0xA71AD7EL;

    /** The simulated time of one step. */
    static final long STEP_NANOS = 1_000_000;

    private final World world;
    private final StepSettings settings;
    private final Counts counts;
    private final Buggify buggify;
    private final Oracles oracles;
    private final StepNetwork network;
    private final List<Integer> ids;
    private final List<StepNode> nodes = new ArrayList<>();
    private final Service service;
    private BiConsumer<StepNode, RaftEvent> observer = (node, event) -> {};

    /** Creates a cluster whose nodes are formatted but not yet started. */
    StepCluster(Sim sim, StepSettings settings, Counts counts, Function<StepCluster, Service> serviceOf) {
        this.settings = settings;
        this.counts = counts;
        world = sim.world();
        buggify = settings.knobs().get(Knob.BUGGIFY) == 1 ? Simulator.of(sim).buggify() : Buggify.off();
        network = new StepNetwork(world, counts, settings.size());
        ids = IntStream.rangeClosed(1, settings.size()).boxed().toList();
        ids.forEach(id -> nodes.add(new StepNode(this, id)));
        oracles = new Oracles(settings.knobs(), id -> node(id).mayMeetError || node(id).isCorrupted(), counts);
        oracles.watch(this);
        service = serviceOf.apply(this);
        long voters = settings.knobs().get(Knob.NODES);
        AddressBook first = AddressBook.EMPTY;
        for (int id = 1; id <= voters; id++) {
            first = first.with(NodeId.of(id), service.firstContact(node(id)));
        }
        for (StepNode node : nodes) {
            node.format(node.id <= voters ? first : AddressBook.EMPTY);
        }
    }

    // ---- steps

    /** Returns whether the cluster can take no step until the next move. */
    boolean isIdle() {
        for (StepNode node : nodes) {
            if (node.mayStart() || node.hasDiskWork()) {
                return false;
            }
        }
        return network.deliverable() == 0;
    }

    /**
     * Takes one step. The cluster must not be idle.
     *
     * @param mayReorder whether a message may overtake older messages
     */
    void step(boolean mayReorder) {
        long at = world.now() + STEP_NANOS;
        world.schedule(at, () -> chooseStep(mayReorder));
        world.runUntil(at);
    }

    private void chooseStep(boolean mayReorder) {
        List<StepNode> busy = new ArrayList<>();
        for (StepNode node : nodes) {
            if (node.mayStart()) {
                node.start();
                return;
            } else if (node.hasDiskWork()) {
                busy.add(node);
            }
        }
        Draws draws = draws("steps.order");
        int messages = network.deliverable();
        int choice = settings.shuffles() ? draws.nextInt(busy.size() + messages) : 0;
        if (choice < busy.size()) {
            busy.get(choice).doDiskWork(settings.shuffles() && draws.nextBoolean());
        } else {
            boolean reorders = mayReorder && draws.nextInt(100) < settings.reorderPercent();
            network.deliver(reorders ? draws.nextInt(messages) : 0);
        }
    }

    /** Advances the world to a move's time. A check of liveness may already have passed that time. */
    void beginMove(long at) {
        world.runUntil(Math.max(at, world.now()));
        world.trace().continueFrom(0);
    }

    /** Returns a random stream that depends only on the current time, so that the removal of a move disturbs no other choice. */
    Draws draws(String label) {
        return world.draws(label, world.now());
    }

    // ---- clocks

    void tickAll() {
        nodes.forEach(node -> advance(node, 1));
        service.advance(settings.tickNanos());
        nodes.forEach(StepNode::wake);
    }

    /** Advances a node's clock, and wakes the node. If the nodes share their time, the others behave like paused processes. */
    void tick(StepNode node, int ticks) {
        for (StepNode each : settings.sharesTime() ? nodes : List.of(node)) {
            advance(each, ticks);
        }
        service.advance(ticks * settings.tickNanos());
        node.wake();
    }

    private void advance(StepNode node, int ticks) {
        node.clock += ticks * settings.tickNanos() * (100 + node.driftPercent) / 100;
    }

    // ---- state

    StepNode node(int id) {
        return nodes.get(id - 1);
    }

    /** Returns the nodes that consider themselves leaders, the highest term first. */
    List<StepNode> leaders() {
        return nodes.stream()
                .filter(StepNode::isLeader)
                .sorted(Comparator.comparingLong(StepNode::term).reversed())
                .toList();
    }

    List<Integer> intact() {
        return ids.stream().filter(id -> node(id).isIntact()).toList();
    }

    /** Returns whether the other intact nodes form a quorum of every configuration in use. */
    boolean canSpare(int node) {
        return oracles.isCore(intact().stream().filter(id -> id != node).toList());
    }

    boolean hasFailed() {
        return oracles.violation() != null;
    }

    /** Sets the receiver of the nodes' events, in addition to the oracles. */
    void observeWith(BiConsumer<StepNode, RaftEvent> receiver) {
        observer = receiver;
    }

    void happened(StepNode node, RaftEvent event) {
        oracles.event(node.id, event);
        observer.accept(node, event);
    }

    StepSettings settings() {
        return settings;
    }

    Counts counts() {
        return counts;
    }

    Buggify buggify() {
        return buggify;
    }

    Oracles oracles() {
        return oracles;
    }

    StepNetwork network() {
        return network;
    }

    Service service() {
        return service;
    }

    // ---- the view of the oracles

    @Override
    public World world() {
        return world;
    }

    @Override
    public Knobs knobs() {
        return settings.knobs();
    }

    @Override
    public List<Integer> nodes() {
        return ids;
    }

    @Override
    public long clusterId() {
        return CLUSTER_ID;
    }

    @Override
    public long incarnation(int node) {
        return node(node).identity().incarnation();
    }

    @Override
    public SimDisk disk(int node) {
        return node(node).disk.medium();
    }

    @Override
    public @Nullable RaftNode raft(int node) {
        return node(node).raft();
    }

    @Override
    public boolean runsStore() {
        return service instanceof StoreService;
    }

    @Override
    public @Nullable KvServer server(int node) {
        return service instanceof StoreService store ? store.server(node) : null;
    }

    @Override
    public boolean isLost(int node) {
        return node(node).wasReplaced();
    }

    @Override
    public boolean isDamaged() {
        return nodes.stream().anyMatch(StepNode::isCorrupted);
    }

    @Override
    public boolean isBlocked(int from, int to) {
        return network.isBlocked(from, to);
    }
}
