package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.network.LinkQuality;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/** One line of a plan: a fault, and how long it lasts. Nodes are process ids, and times are nanoseconds. */
public sealed interface Fault {
    /** Returns the nodes that this line names. A fault that names a role, or hits all nodes, names none. */
    @Internal
    default List<Integer> nodes() {
        return FaultForm.find(this, FaultForm.NODE_KEYS)
                .flatMap(Fault::nodesIn)
                .distinct()
                .toList();
    }

    /** Returns how long the fault lasts, or how long its victim is down. An instant fault, such as a reset, has no duration. */
    @Internal
    default OptionalLong duration() {
        return FaultForm.find(this, FaultForm.DURATION_KEYS)
                .mapToLong(Long.class::cast)
                .findFirst();
    }

    /** Crashes a node, and restarts it {@code downNanos} later. */
    record Crash(int node, dev.ariadne.sim.disk.Crash kind, long downNanos) implements Fault {
        public Crash {
            checkNode(node);
            checkNanos(downNanos);
        }
    }

    /**
     * Crashes a node inside its {@code count}-th disk call of the given kind, counted from the start of the fault, and restarts it
     * {@code downNanos} later. {@code perMille} is the position of the crash within the call, in thousandths of its duration. A value
     * above 1000 lies after the end of the call. The fault has no effect if the process stops first.
     */
    record CrashInCall(
            int node, DiskCall call, int count, int perMille, dev.ariadne.sim.disk.Crash kind, long downNanos)
            implements Fault {
        public CrashInCall {
            checkNode(node);
            checkNanos(downNanos);
            checkArgument(count >= 1, "count must be at least 1, is %s", count);
            checkArgument(perMille >= 0, "permille must not be negative, is %s", perMille);
        }
    }

    /** Like a {@link CrashInCall}, for the node's next disk call with the given name, such as {@code rename}. It keeps waiting if the process stops first. */
    record CrashInOperation(int node, String operation, int perMille, dev.ariadne.sim.disk.Crash kind, long downNanos)
            implements Fault {
        public CrashInOperation {
            checkNode(node);
            Plan.checkWord(operation);
            checkArgument(perMille >= 0, "permille must not be negative, is %s", perMille);
            checkNanos(downNanos);
        }
    }

    /**
     * Stops a node gracefully, and restarts it {@code downNanos} later. The process is killed if it is still running at that time, or if it
     * cannot stop gracefully.
     */
    record Stop(int node, long downNanos) implements Fault {
        public Stop {
            checkNode(node);
            checkNanos(downNanos);
        }
    }

    /** A {@link Stop} of the node that the {@linkplain Targets target} names when the fault begins. It has no effect if there is no such node. */
    record StopTarget(String target, long downNanos) implements Fault {
        public StopTarget {
            Plan.checkWord(target);
            checkNanos(downNanos);
        }
    }

    /** Kills a node, and restarts it under a new IP address {@code downNanos} later. */
    record NewAddress(int node, long downNanos) implements Fault {
        public NewAddress {
            checkNode(node);
            checkNanos(downNanos);
        }
    }

    /** Starts a node if it is down. */
    record Restart(int node) implements Fault {
        public Restart {
            checkNode(node);
        }
    }

    record Pause(int node, long nanos) implements Fault {
        public Pause {
            checkNode(node);
            checkNanos(nanos);
        }
    }

    /** Drops all messages between the sides. */
    record Partition(List<List<Integer>> sides, long nanos) implements Fault {
        public Partition {
            sides = sides.stream().map(List::copyOf).toList();
            checkArgument(sides.size() >= 2, "a partition has two sides or more, not %s", sides.size());
            List<Integer> all = sides.stream().flatMap(List::stream).toList();
            all.forEach(Fault::checkNode);
            checkArgument(
                    all.stream().distinct().count() == all.size(), "a node is on two sides of the partition %s", sides);
            checkArgument(sides.stream().noneMatch(List::isEmpty), "a side of the partition %s is empty", sides);
            checkNanos(nanos);
        }
    }

    /** Drops the messages in one direction. */
    record CutLink(int from, int to, long nanos) implements Fault {
        public CutLink {
            checkNode(from);
            checkNode(to);
            checkNanos(nanos);
        }
    }

    /** Drops the messages in the given directions, for example to form a ring, a bridge or a one-way partition. */
    record Cut(List<Direction> links, long nanos) implements Fault {
        public Cut {
            links = List.copyOf(links);
            checkArgument(!links.isEmpty(), "nothing is cut");
            checkNanos(nanos);
        }
    }

    /** Isolates the node that the {@linkplain Targets target} names when the fault begins. It has no effect if there is no such node. */
    record Isolate(String target, long nanos) implements Fault {
        public Isolate {
            Plan.checkWord(target);
            checkNanos(nanos);
        }
    }

    /**
     * Holds back the messages to the node that the {@linkplain Targets target} names, and shortly afterwards also the messages from that
     * node. All held messages are delivered after another node has taken over the target role. The fault has no effect if the target names no
     * node.
     *
     * @param heardNanos how long messages from the node still arrive
     * @param thenNanos how long the fault lasts after another node has taken over the role
     * @param nanos how long the fault lasts if no other node takes over the role
     */
    record Hang(String target, long heardNanos, long thenNanos, long nanos) implements Fault {
        public Hang {
            Plan.checkWord(target);
            checkNanos(heardNanos);
            checkNanos(thenNanos);
            checkNanos(nanos);
        }
    }

    /** Holds back the messages that arrive in the given directions, and delivers them in order when the fault ends. */
    record Clog(List<Direction> links, long nanos) implements Fault {
        public Clog {
            links = List.copyOf(links);
            checkArgument(!links.isEmpty(), "nothing is clogged");
            checkNanos(nanos);
        }
    }

    /**
     * Holds the next message from one node to another, and delivers it when the fault ends. On TCP, the later data of the same connection waits
     * behind it. Other connections work, so a request that the sender has abandoned can arrive after its retry.
     */
    record LateDelivery(int from, int to, long nanos) implements Fault {
        public LateDelivery {
            checkNode(from);
            checkNode(to);
            checkNanos(nanos);
        }
    }

    /**
     * A fault that hits single messages. It hits the first {@link #count} messages with the {@link #label} that arrive from one of the senders at
     * one of the receivers while it lasts.
     */
    sealed interface OfMessages {
        /** The label that matches all messages. */
        String ANY_LABEL = "*";

        List<Integer> from();

        List<Integer> to();

        /** Returns the first word of the messages' label, or {@link #ANY_LABEL}. */
        String label();

        /** Returns the number of messages, or 0 for no limit. */
        int count();

        long nanos();
    }

    record Drop(List<Integer> from, List<Integer> to, String label, int count, long nanos)
            implements Fault, OfMessages {
        public Drop {
            from = List.copyOf(from);
            to = List.copyOf(to);
            checkMessages(from, to, label, count, nanos);
        }
    }

    /** Holds messages back, and delivers them when the fault ends. Other messages overtake them. */
    record Delay(List<Integer> from, List<Integer> to, String label, int count, long nanos)
            implements Fault, OfMessages {
        public Delay {
            from = List.copyOf(from);
            to = List.copyOf(to);
            checkMessages(from, to, label, count, nanos);
        }
    }

    /** Delivers messages, and delivers them again when the fault ends. */
    record Duplicate(List<Integer> from, List<Integer> to, String label, int count, long nanos)
            implements Fault, OfMessages {
        public Duplicate {
            from = List.copyOf(from);
            to = List.copyOf(to);
            checkMessages(from, to, label, count, nanos);
        }
    }

    /** Delivers the messages that each {@link Delay} and {@link Duplicate} has held for a node so far, and starts its delayed jobs. The message faults continue. */
    record Release(int node) implements Fault {
        public Release {
            checkNode(node);
        }
    }

    /** Ends a node's pause or the downtime after its crash, and the cuts, clogs and {@linkplain OfMessages message faults} of its links. */
    record Recover(int node) implements Fault {
        public Recover {
            checkNode(node);
        }
    }

    /** Keeps the next batch of jobs of an event-driven program from starting until the fault ends. */
    record DelayJob(int node, long nanos) implements Fault {
        public DelayJob {
            checkNode(node);
            checkNanos(nanos);
        }
    }

    /** Permanently drops all packets of the next TCP connection on which one node sends data to another. Neither node is notified. */
    record BlackHole(int from, int to) implements Fault {
        public BlackHole {
            checkNode(from);
            checkNode(to);
        }
    }

    /**
     * Drops all packets of the next TCP connection on which one node sends data to another, so that TCP delivers the data late. The fault ends after
     * its duration, unless the sender has kept writing requests to the silent connection. It then becomes a {@link BlackHole}.
     */
    record StallConnection(int from, int to, long nanos) implements Fault {
        public StallConnection {
            checkNode(from);
            checkNode(to);
            checkNanos(nanos);
        }
    }

    /** Breaks the connection between two nodes. Messages in flight are lost, and both nodes are notified. */
    record Reset(int one, int other) implements Fault {
        public Reset {
            checkNode(one);
            checkNode(other);
        }
    }

    /** Overrides the quality of one direction of a link. A later fault of this kind replaces it. */
    record BadLink(int from, int to, LinkQuality quality, long nanos) implements Fault {
        public BadLink {
            checkNode(from);
            checkNode(to);
            checkNanos(nanos);
        }
    }

    /** Changes the quality of all links. A later fault of this kind replaces it. */
    record Network(LinkQuality quality, long nanos) implements Fault {
        public Network {
            checkNanos(nanos);
        }
    }

    /** Makes the first {@code times} disk calls of the given kind fail. */
    record FailDisk(int node, DiskCall call, int times, long nanos) implements Fault {
        public FailDisk {
            checkNode(node);
            checkArgument(call != DiskCall.META, "a META call does not fail");
            checkArgument(times >= 1, "times must be at least 1, is %s", times);
            checkNanos(nanos);
        }
    }

    /** Makes disk calls take {@code factor} times as long. If several such faults overlap, the largest factor applies. */
    record SlowDisk(int node, int factor, long nanos) implements Fault {
        public SlowDisk {
            checkNode(node);
            checkArgument(factor >= 1, "factor must be at least 1, is %s", factor);
            checkNanos(nanos);
        }
    }

    /** Blocks all disk calls until the fault ends. */
    record StallDisk(int node, long nanos) implements Fault {
        public StallDisk {
            checkNode(node);
            checkNanos(nanos);
        }
    }

    /** Limits the free space to the given number of bytes. Deleting files frees space. */
    record FillDisk(int node, long roomBytes, long nanos) implements Fault {
        public FillDisk {
            checkNode(node);
            checkArgument(roomBytes >= 0, "room must not be negative, is %s", roomBytes);
            checkNanos(nanos);
        }
    }

    /** The first {@code times} reads or writes transfer only some of their bytes. A write may also throw afterwards. */
    record ShortTransfers(int node, DiskCall call, int times, boolean thrown, long nanos) implements Fault {
        public ShortTransfers {
            checkNode(node);
            checkArgument(call == DiskCall.READ || call == DiskCall.WRITE, "a %s call transfers nothing", call);
            checkArgument(!thrown || call == DiskCall.WRITE, "a short read is not thrown");
            checkArgument(times >= 1, "times must be at least 1, is %s", times);
            checkNanos(nanos);
        }
    }

    /**
     * Changes one byte in each of the given number of synced sectors. A {@link FaultAtlas} may forbid this fault, and
     * also {@link MisdirectedWrite}, {@link MisdirectedReads} and {@link Wipe}.
     */
    record BitRot(int node, int sectors) implements Fault {
        public BitRot {
            checkNode(node);
            checkArgument(sectors >= 1, "sectors must be at least 1, is %s", sectors);
        }
    }

    /** Moves the contents of one synced sector over another. */
    record MisdirectedWrite(int node) implements Fault {
        public MisdirectedWrite {
            checkNode(node);
        }
    }

    /** The first {@code times} reads of a synced sector return the contents of another sector. */
    record MisdirectedReads(int node, int times, long nanos) implements Fault {
        public MisdirectedReads {
            checkNode(node);
            checkArgument(times >= 1, "times must be at least 1, is %s", times);
            checkNanos(nanos);
        }
    }

    /** Cuts a node's power, erases its disk, and restarts it {@code downNanos} later. */
    record Wipe(int node, long downNanos) implements Fault {
        public Wipe {
            checkNode(node);
            checkNanos(downNanos);
        }
    }

    /**
     * Makes actors take {@code factor} times as long to start a job, and makes each event occupy the process for {@code eventNanos}. A later
     * fault of this kind replaces it.
     */
    record SlowCpu(int node, int factor, long eventNanos, long nanos) implements Fault {
        public SlowCpu {
            checkNode(node);
            checkArgument(factor >= 1, "factor must be at least 1, is %s", factor);
            checkNanos(eventNanos);
            checkNanos(nanos);
        }
    }

    /** Cuts the power of all nodes at once, and restarts them {@code downNanos} later. */
    record PowerLoss(long downNanos) implements Fault {
        public PowerLoss {
            checkNanos(downNanos);
        }
    }

    /** Kills one node at a time. Each restarts after {@code downNanos}, and the next is killed {@code gapNanos} after that. */
    record RollingRestart(long downNanos, long gapNanos) implements Fault {
        public RollingRestart {
            checkNanos(downNanos);
            checkNanos(gapNanos);
        }
    }

    /**
     * Crashes a node, and crashes it again at position {@code perMille} of the {@code count}-th disk call of its next boot. A restart follows
     * each crash after {@code downNanos}. The second crash is skipped if the boot makes fewer calls.
     */
    record CrashInRecovery(int node, int count, int perMille, dev.ariadne.sim.disk.Crash kind, long downNanos)
            implements Fault {
        public CrashInRecovery {
            checkNode(node);
            checkArgument(count >= 1, "count must be at least 1, is %s", count);
            checkArgument(perMille >= 0, "permille must not be negative, is %s", perMille);
            checkNanos(downNanos);
        }
    }

    /** Makes the node's clock run fast by the given parts per million. The value −1,000,000 freezes it. */
    record Drift(int node, long ppm, long nanos) implements Fault {
        public Drift {
            checkNode(node);
            checkArgument(ppm >= -1_000_000 && ppm <= 1_000_000, "ppm must be in ±1000000, is %s", ppm);
            checkNanos(nanos);
        }
    }

    /** The local clock jumps forward. */
    record SkipClock(int node, long nanos) implements Fault {
        public SkipClock {
            checkNode(node);
            checkNanos(nanos);
        }
    }

    /** Moves the wall clock forward or back. The monotonic clock is not affected. */
    record SetClock(int node, long nanos) implements Fault {
        public SetClock {
            checkNode(node);
        }
    }

    /**
     * Moves the wall clocks of all machines forward by the same amount, so that a correct clock shows the given time since the epoch. The line has no
     * effect if that time has passed, or if the plan lacks the knob {@code vary.dates}.
     */
    record AdvanceDate(long epochNanos) implements Fault {
        public AdvanceDate {
            checkNanos(epochNanos);
        }
    }

    /** A fault that the test has defined with {@link Faults#plus}. */
    record Custom(String name, int node, long nanos) implements Fault {
        public Custom {
            Plan.checkWord(name);
            checkNode(node);
            checkNanos(nanos);
        }
    }

    /**
     * Injects another fault when a thread of a machine passes a code site for the {@code nth} time, counted from the time of this plan
     * line. The injected fault begins before the instruction at the site takes effect.
     */
    record AtSite(int node, String site, long nth, Fault fault) implements Fault {
        public AtSite {
            checkSite(node, site, nth);
            checkArgument(!Switches.isSwitch(fault), "a hold, wake-up, stale read or failed swap names its own site");
        }
    }

    /**
     * Suspends the thread that makes the machine's {@code nth} pass through a code site, counted from the start of the run. A duration of 0 only
     * lets other threads run first. The time of this line in a plan is always 0, as it is for a {@link WakeUp}.
     */
    record Hold(int node, String site, long nth, long nanos) implements Fault {
        public Hold {
            checkSite(node, site, nth);
            checkNanos(nanos);
        }
    }

    /** Causes a spurious wake-up in the machine's {@code nth} wait at a code site. */
    record WakeUp(int node, String site, long nth) implements Fault {
        public WakeUp {
            checkSite(node, site, nth);
        }
    }

    /** Lets the read at the machine's {@code nth} pass through a code site return the oldest value that the memory model permits. A write there takes effect before the previous one. */
    record StaleRead(int node, String site, long nth) implements Fault {
        public StaleRead {
            checkSite(node, site, nth);
        }
    }

    /** Lets the weak compare-and-set at the machine's {@code nth} pass through a code site fail, although it finds its expected value. */
    record FailedSwap(int node, String site, long nth) implements Fault {
        public FailedSwap {
            checkSite(node, site, nth);
        }
    }

    /**
     * One restart of a rolling upgrade or rollback. It waits until the servers are ready.
     *
     * @param rollout the number of the rolling upgrade in the run, counted from 1
     * @param program the name of the program, which only reports use
     * @param gapNanos the minimum time from the moment when all servers are ready again until the next restart
     */
    record Deploy(int rollout, int node, String program, boolean isBack, long downNanos, long gapNanos)
            implements Fault {
        public Deploy {
            checkArgument(rollout >= 1, "rollout must be at least 1, but is %s", rollout);
            checkNode(node);
            Plan.checkWord(program);
            checkNanos(downNanos);
            checkNanos(gapNanos);
        }
    }

    /**
     * Injects another fault when a starting server's process first completes a file change or a request, such as {@code sync:/data/schema}, for the
     * nth time. Despite its name, this line is unrelated to the steps of the sweep, for which an {@link AtSite} line waits.
     */
    record AtStep(int node, String step, long nth, Fault fault) implements Fault {
        public AtStep {
            checkSite(node, step, nth);
            checkArgument(
                    !Switches.isSwitch(fault) && !(fault instanceof AtStep) && !(fault instanceof Deploy),
                    "at-step cannot inject a hold, wake-up, at-step or deploy line");
        }
    }

    /**
     * Injects another fault when an event-driven program next finishes a handler of the given shape, counted from the time of this plan line. A shape
     * such as {@code receive:PUT>job,ACK} names the event, followed by the labels that the handler has sent, and {@code job} if it has submitted one.
     */
    record AtHandler(int node, String handler, Fault fault) implements Fault {
        public AtHandler {
            checkNode(node);
            checkArgument(
                    HandlerShape.isValid(handler),
                    "handler must be a shape such as timer>PING or receive:PUT>job,ACK, but is '%s'",
                    handler);
            checkArgument(
                    FaultVariants.isMovable(fault) && !(fault instanceof AtSite) && !(fault instanceof AtHandler),
                    "at-handler cannot inject a line that waits for a site, a step, a handler or a rollout");
        }
    }

    /** One direction between two nodes. */
    record Direction(int from, int to) {
        public Direction {
            checkNode(from);
            checkNode(to);
        }
    }

    private static Stream<Integer> nodesIn(Object component) {
        if (component instanceof List<?> list) {
            return list.stream().flatMap(Fault::nodesIn);
        }
        return component instanceof Direction link ? Stream.of(link.from(), link.to()) : Stream.of((Integer) component);
    }

    private static void checkNode(int node) {
        checkArgument(node >= 0, "a node must not be negative, is %s", node);
    }

    private static void checkMessages(List<Integer> from, List<Integer> to, String label, int count, long nanos) {
        checkArgument(!from.isEmpty() && !to.isEmpty(), "from and to must each name a node");
        from.forEach(Fault::checkNode);
        to.forEach(Fault::checkNode);
        checkArgument(
                label.equals(OfMessages.ANY_LABEL) || label.equals(HandlerShape.wordOf(label)),
                "label must be * or the first word of a message's label, but is '%s'",
                label);
        checkArgument(count >= 0, "count must not be negative, but is %s", count);
        checkNanos(nanos);
    }

    private static void checkSite(int node, String site, long nth) {
        checkNode(node);
        checkArgument(
                !site.isEmpty() && site.chars().noneMatch(Character::isWhitespace),
                "site must be a name such as com.acme.Client.send:42, but is '%s'",
                site);
        checkArgument(nth >= 1, "nth must be at least 1, but is %s", nth);
    }

    private static void checkNanos(long nanos) {
        checkArgument(nanos >= 0, "a duration must not be negative, is %s", nanos);
    }
}
