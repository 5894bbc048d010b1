package dev.ariadne.scenarios.steps;

import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Outbox;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.StateMachine;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.scenarios.cluster.BridgedDisk;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One node of a {@link StepCluster}. Its disk and its clock outlive its processes. */
final class StepNode {

    final int id;
    final StepDisk disk;

    /** The node's monotonic time, in nanoseconds. */
    long clock;

    int driftPercent;

    /** The number of active faults that prevent a restart. */
    int restartBlocks;

    /** Whether an injected I/O error may stop the node. */
    boolean mayMeetError;

    private final StepCluster cluster;
    private final World world;
    private Service.@Nullable Server server;
    private long incarnation = 1;
    private int starts;
    private boolean isCorrupted;

    /** Whether recovery has rejected the corrupted disk, so that further starts are pointless. */
    private boolean isRejected;

    /** The event of the trace in which the last process ended. */
    private int endCause;

    StepNode(StepCluster cluster, int id) {
        this.cluster = cluster;
        this.id = id;
        world = cluster.world();
        disk = new StepDisk(world, id);
    }

    Identity identity() {
        return new Identity(StepCluster.CLUSTER_ID, NodeId.of(id), incarnation);
    }

    /** Returns null while the node is down. */
    @Nullable
    RaftNode raft() {
        return server == null ? null : server.raft();
    }

    boolean isUp() {
        return server != null;
    }

    boolean isLeader() {
        return server != null && server.raft().isLeader();
    }

    /** Returns 0 while the node is down. */
    long term() {
        return server == null ? 0 : server.raft().term();
    }

    boolean isCorrupted() {
        return isCorrupted;
    }

    boolean wasReplaced() {
        return incarnation > 1;
    }

    /** Returns whether the node still has all data that it ever made durable. */
    boolean isIntact() {
        return !isCorrupted && !wasReplaced();
    }

    // ---- lifecycle

    void format(AddressBook members) {
        try {
            Bootstrap.format(new BridgedDisk(disk.medium()), identity(), members);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean mayStart() {
        return server == null && restartBlocks == 0 && !isRejected && !disk.isFull();
    }

    void start() {
        starts++;
        world.trace().continueFrom(endCause);
        record(EventKind.START, "", false);
        disk.attach();
        guarded(() -> disk.use(
                EventKind.BOOT, Event.BOOTED, () -> server = cluster.service().boot(this)));
        input(started -> {});
    }

    /** Recovers the Raft node of a starting process. */
    RaftNode recover(StateMachine machine, Outbox outbox, Consumer<RaftEvent> events) throws IOException {
        return new RaftNode(
                cluster.knobs().node(id),
                clock,
                new BridgedDisk(disk.medium()),
                disk,
                outbox,
                machine,
                draws("raft"),
                events.andThen(event -> cluster.happened(this, event)),
                this::buggify);
    }

    /** Returns a random stream of the current process. */
    Draws draws(String label) {
        return world.draws(label, id, starts);
    }

    /** The point that delays the notifications about durable entries fires either always or never, as in {@code KvCluster}. */
    boolean buggify(String point) {
        return point.equals("raft.hold-ticket")
                ? cluster.knobs().get(Knob.LATE_TICKETS) == 1
                : cluster.knobs().get(Knob.BUGGIFY) == 1 && cluster.buggify().fires(point, id, starts, "", world.now());
    }

    /** Crashes the node if it is running. */
    void crash(Crash kind) {
        if (server != null) {
            crashProcess(kind);
        }
    }

    private void crashProcess(Crash kind) {
        end(EventKind.CRASH, kind, kind.name());
        cluster.oracles().crashed(id, kind);
    }

    private void end(EventKind event, Crash kind, String reason) {
        server = null;
        disk.crash(kind, world.draws("steps.crash", id, world.now()));
        record(event, reason, kind == Crash.POWER_FAILURE);
        endCause = world.trace().cause();
        disk.medium().lostLast().forEach(what -> world.trace().tell(world.now(), EventKind.LOST, id, id, what));
        cluster.service().stopped(this);
    }

    private void record(EventKind kind, String reason, boolean isPowerLoss) {
        world.trace().recordLifecycle(world.now(), kind, id, 0, new Event.Lifecycle(starts, reason, isPowerLoss));
    }

    /** Gives the node an empty disk with a new incarnation. */
    void replaceDisk() {
        crash(Crash.PROCESS_KILL);
        cluster.oracles().wiping(id);
        disk.medium().replace();
        incarnation++;
        isCorrupted = false;
        isRejected = false;
        format(AddressBook.EMPTY);
    }

    /** Records that a fault may have corrupted the disk. */
    void noteCorruption() {
        isCorrupted |= !disk.medium().damage().isEmpty();
    }

    // ---- inputs

    /** Gives the node an input and flushes it, unless the node is down. */
    void input(Consumer<Service.Server> input) {
        Service.Server running = server;
        if (running != null) {
            guarded(() -> {
                input.accept(running);
                running.flush();
                if (running.raft().failureCause() instanceof RuntimeException bug) {
                    throw bug; // no disk fault excuses an exception from the state machine
                }
                String failure = running.raft().failure();
                if (failure != null) {
                    end(EventKind.HALT, Crash.PROCESS_KILL, failure);
                    cluster.oracles().stopped(id, failure);
                }
            });
        }
    }

    /** Runs the node's code, and ends the process if that code throws. */
    private void guarded(StepDisk.Work code) {
        try {
            code.run();
        } catch (StepDisk.CrashInCall crash) {
            crashProcess(crash.kind);
        } catch (IOException e) {
            isRejected = isCorrupted;
            disk.medium().faults().clear(); // a crash in the same instant as a failed call would rearm its fault
            end(EventKind.BOOT_FAIL, Crash.PROCESS_KILL, String.valueOf(e.getMessage()));
            cluster.oracles().stopped(id, String.valueOf(e.getMessage()));
        } catch (RuntimeException | AssertionError e) {
            end(EventKind.FAIL, Crash.PROCESS_KILL, e.toString());
            cluster.oracles().broke(id, e);
        }
    }

    /** Runs the ticks that are due. */
    void wake() {
        input(running -> {
            running.wake(clock);
            if (cluster.settings().reportsProgress()) {
                running.raft().promise();
            }
        });
    }

    boolean hasDiskWork() {
        return disk.hasJobs() || disk.hasResult();
    }

    /** @param prefersJobs whether queued jobs run before a waiting result is delivered */
    void doDiskWork(boolean prefersJobs) {
        if (disk.hasJobs() && (prefersJobs || !disk.hasResult())) {
            guarded(disk::runJobs);
        } else {
            Runnable delivery = disk.takeResult();
            input(running -> delivery.run());
        }
    }

    /** Sends a message of this node. The real transport performs the same checks of identities when a connection opens. */
    void send(Message message) {
        cluster.oracles().sending(id, message);
        StepNode peer = cluster.node((int) message.to().value());
        Identity sender = identity();
        Identity receiver = peer.identity();
        if (Objects.requireNonNull(raft()).maySend(receiver, message)) {
            byte[] frame = MessageCodec.encode(StepCluster.CLUSTER_ID, message);
            cluster.network().send(id, peer.id, message, frame, bytes -> peer.receive(sender, receiver, bytes));
        }
    }

    private void receive(Identity sender, Identity receiver, byte[] frame) throws CodecException {
        Message message = MessageCodec.decode(StepCluster.CLUSTER_ID, frame);
        if (server != null && receiver.equals(identity()) && server.raft().mayReceive(sender, message)) {
            cluster.oracles().receiving(id, message);
            input(running -> running.receive(clock, message));
        }
    }
}
