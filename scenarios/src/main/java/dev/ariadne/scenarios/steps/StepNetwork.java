package dev.ariadne.scenarios.steps;

import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The encoded messages in flight between nodes and clients. A message moves only if a step delivers it. */
final class StepNetwork {

    /** The receiving end of a message. */
    @FunctionalInterface
    interface Receiver {
        void receive(byte[] bytes) throws CodecException;
    }

    /**
     * A message.
     *
     * @param content the decoded message, for the trace
     * @param cause the event of the trace in which it was sent
     */
    private record Packet(int from, int to, Object content, Bytes bytes, Receiver receiver, int cause) {
        String kind() {
            return content.getClass().getSimpleName();
        }
    }

    private final World world;
    private final Counts counts;
    private final int size;
    private final List<Packet> inFlight = new ArrayList<>();

    /** For each receiver, all messages of Raft that other nodes have sent to it, by kind and oldest first. */
    private final Map<Integer, SortedMap<String, List<Packet>>> history = new TreeMap<>();

    /** For each one-way link between nodes, the number of faults that drop its messages. */
    private final int[][] drops;

    private final int[][] delays;
    private final Map<Integer, List<String>> delayedKinds = new TreeMap<>();

    StepNetwork(World world, Counts counts, int size) {
        this.world = world;
        this.counts = counts;
        this.size = size;
        drops = new int[size + 1][size + 1];
        delays = new int[size + 1][size + 1];
    }

    void send(int from, int to, Object content, byte[] bytes, Receiver receiver) {
        Packet packet = new Packet(
                from, to, content, Bytes.wrap(bytes), receiver, world.trace().cause());
        record(EventKind.SEND, packet);
        if (content instanceof Message) {
            sentTo(to).computeIfAbsent(packet.kind(), kind -> new ArrayList<>()).add(packet);
        }
        if (!dropIfCut(packet)) {
            inFlight.add(packet);
        }
    }

    /** Sends a message that has no encoding here, so that corruption does not affect it. */
    void send(int from, int to, Object content, Runnable onArrival) {
        send(from, to, content, new byte[1], bytes -> onArrival.run());
    }

    private SortedMap<String, List<Packet>> sentTo(int node) {
        return history.computeIfAbsent(node, any -> new TreeMap<>());
    }

    private boolean isBetweenNodes(Packet packet) {
        return packet.from() <= size && packet.to() <= size;
    }

    private boolean dropIfCut(Packet packet) {
        boolean isCut = isBetweenNodes(packet) && drops[packet.from()][packet.to()] > 0;
        if (isCut) {
            counts.add(Count.MESSAGES_CUT_OFF, 1);
            record(EventKind.CUT, packet);
        }
        return isCut;
    }

    private boolean isDelayed(Packet packet) {
        return isBetweenNodes(packet)
                && (delays[packet.from()][packet.to()] > 0
                        || delayedKinds.getOrDefault(packet.to(), List.of()).contains(packet.kind()));
    }

    /** Returns the number of messages in flight that no fault delays. */
    int deliverable() {
        int count = 0;
        for (Packet packet : inFlight) {
            count += isDelayed(packet) ? 0 : 1;
        }
        return count;
    }

    /** Delivers one of the deliverable messages. The oldest has the position 0. */
    void deliver(int position) {
        int index = -1;
        for (int left = position; left >= 0; ) {
            left -= isDelayed(inFlight.get(++index)) ? 0 : 1;
        }
        Packet packet = inFlight.remove(index);
        world.trace().continueFrom(packet.cause());
        arrive(packet);
    }

    private void arrive(Packet packet) {
        record(EventKind.ARRIVE, packet);
        counts.add(Count.MESSAGES_DELIVERED, 1);
        try {
            packet.receiver().receive(packet.bytes().toByteArray());
        } catch (CodecException e) {
            counts.add(Count.MESSAGES_DAMAGED, 1);
            world.trace().tell(world.now(), "damaged", packet.to(), packet.to(), String.valueOf(e.getMessage()));
        }
    }

    private void record(EventKind kind, Packet packet) {
        Trace trace = world.trace();
        String text = trace.isTold() ? packet.content().toString() : "";
        trace.recordUnhashed(
                world.now(),
                kind.label(),
                packet.from(),
                packet.to(),
                packet.bytes().hashCode(),
                text);
    }

    // ---- faults

    /** @param change 1 to begin the fault, or -1 to end it */
    void drop(List<Integer> from, List<Integer> to, int change) {
        add(drops, from, to, change);
        List<Packet> all = List.copyOf(inFlight);
        inFlight.clear();
        all.stream().filter(packet -> !dropIfCut(packet)).forEach(inFlight::add);
    }

    /** @param change 1 to begin the fault, or -1 to end it */
    void delay(List<Integer> from, List<Integer> to, int change) {
        add(delays, from, to, change);
    }

    private static void add(int[][] links, List<Integer> from, List<Integer> to, int change) {
        for (int sender : from) {
            for (int receiver : to) {
                links[sender][receiver] += change;
            }
        }
    }

    /** @param change 1 to begin the fault, or -1 to end it */
    void delay(String kind, int to, int change) {
        List<String> kinds = delayedKinds.computeIfAbsent(to, any -> new ArrayList<>());
        if (change > 0) {
            kinds.add(kind);
        } else {
            kinds.remove(kind);
        }
    }

    boolean isBlocked(int from, int to) {
        return drops[from][to] > 0 || delays[from][to] > 0;
    }

    /** Loses each message to or from the nodes with the given chance. */
    void lose(List<Integer> nodes, int percent, Draws draws) {
        for (Iterator<Packet> each = inFlight.iterator(); each.hasNext(); ) {
            Packet packet = each.next();
            if ((nodes.contains(packet.from()) || nodes.contains(packet.to())) && draws.nextInt(100) < percent) {
                each.remove();
                counts.add(Count.MESSAGES_LOST, 1);
                record(EventKind.LOSE, packet);
            }
        }
    }

    /** Changes one byte of each message in flight to the node. */
    void corrupt(int to, Draws draws) {
        inFlight.replaceAll(packet -> {
            if (packet.to() != to) {
                return packet;
            }
            byte[] bytes = packet.bytes().toByteArray();
            bytes[draws.nextInt(bytes.length)] ^= (byte) (1 + draws.nextInt(255));
            return new Packet(
                    packet.from(), to, packet.content(), Bytes.wrap(bytes), packet.receiver(), packet.cause());
        });
    }

    /** Returns the kinds of messages that other nodes have sent to the node. */
    List<String> kindsSentTo(int node) {
        return List.copyOf(sentTo(node).keySet());
    }

    int countSent(String kind, int to) {
        return sentTo(to).getOrDefault(kind, List.of()).size();
    }

    /** Delivers an earlier message of Raft, or the oldest of its kind if the age is too high. An HTTP connection never repeats a message. */
    void resend(String kind, int to, int age) {
        List<Packet> sent = sentTo(to).get(kind);
        if (sent != null) {
            counts.add(Count.MESSAGES_DUPLICATED, 1);
            arrive(sent.get(Math.max(0, sent.size() - age)));
        }
    }
}
