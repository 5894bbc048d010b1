package dev.ariadne.sim.stack;

import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Variation;
import dev.ariadne.sim.world.Variations;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies the {@linkplain Variation variations} of TCP to the connections between one machine and other hosts. */
final class VariedTcp {
    /** The segment sizes of Ethernet, of a tunnel with an MTU of 1,280 bytes, and of a peer that announces no size. */
    private static final int[] SEGMENT_BYTES = {1_448, 1_228, 536};

    /** A process splits this many large packets, and afterwards only a share of them. This keeps bulk transfers cheap. */
    private static final int CERTAIN_SPLITS = 256;

    private static final double LATER_SPLIT_PROBABILITY = 0.125;

    /** Most packets are small, and each split adds a packet and a read. A process therefore splits fewer of them. */
    private static final double SMALL_SPLIT_PROBABILITY = 0.25;

    private static final double LATER_SMALL_SPLIT_PROBABILITY = 0.03;

    /** Null for an event-driven program, which chooses its own {@link StackSettings}. */
    private final @Nullable Variations variations;

    private final Draws draws;
    private final int segmentBytes;
    private long largePackets;
    private long smallPackets;

    VariedTcp(Host host, boolean isMachine) {
        variations = isMachine && host instanceof ThreadedHost threaded
                ? threaded.world().variations()
                : null;
        draws = host.draws("stack.variations");
        segmentBytes = SEGMENT_BYTES[draws.nextInt(SEGMENT_BYTES.length)];
    }

    boolean uses(Variation variation) {
        return variations != null && variations.use(variation);
    }

    /** Returns the parts in which a packet travels. Two parts are realistic, because a receiver's network card merges adjacent segments. */
    List<Packet> split(Packet packet) {
        int length = packet.data().length;
        if (length < 2 || packet.is(Packet.UDP) || variations == null) {
            return List.of(packet);
        }
        boolean isSmall = length <= segmentBytes;
        Variation variation = isSmall ? Variation.SPLIT_WRITES : Variation.SMALL_SEGMENTS;
        if (!variations.use(variation) || !(isSmall ? splitsSmallPacket() : splitsLargePacket())) {
            return List.of(packet);
        }
        int cut = isSmall
                ? 1 + draws.nextInt(length - 1)
                : segmentBytes * (1 + draws.nextInt((length - 1) / segmentBytes));
        variations.recordExample(
                variation, length + " bytes were sent as " + cut + " and " + (length - cut) + " bytes");
        return List.of(packet.part(0, cut), packet.part(cut, length));
    }

    private boolean splitsLargePacket() {
        return ++largePackets <= CERTAIN_SPLITS || draws.chance(LATER_SPLIT_PROBABILITY);
    }

    /** A segment can end at any byte, because a proxy or a receive window that is almost full determines its size. */
    private boolean splitsSmallPacket() {
        return draws.chance(++smallPackets <= CERTAIN_SPLITS ? SMALL_SPLIT_PROBABILITY : LATER_SMALL_SPLIT_PROBABILITY);
    }

    /**
     * Decides whether a small write follows the previous one at once. Linux often acknowledges data without a delay, so Nagle's algorithm releases the
     * second write before the receiving program has read the first.
     */
    boolean sendsEarly() {
        return uses(Variation.MERGED_WRITES) && draws.chance(0.5);
    }
}
