package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.Fault.Direction;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Builds partitions of particular shapes from an ordered list of at least two nodes. */
final class PartitionShapes {
    private PartitionShapes() {}

    static <T> List<T> shuffled(List<T> items, Draws draws) {
        List<T> order = new ArrayList<>(items);
        for (int i = order.size() - 1; i > 0; i--) {
            Collections.swap(order, i, draws.nextInt(i + 1));
        }
        return order;
    }

    /** Separates the first {@code count} nodes from the others. */
    static Fault apart(List<Integer> order, int count, long nanos) {
        return new Fault.Partition(List.of(order.subList(0, count), order.subList(count, order.size())), nanos);
    }

    /**
     * Each node receives messages from a different majority that includes itself (Jepsen's majorities ring). With two nodes, a majority would
     * include both nodes, so the fault separates them instead.
     */
    static Fault ring(List<Integer> order, long nanos) {
        int size = order.size();
        int majority = size / 2 + 1;
        List<Direction> cut = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            for (int ahead = 1; ahead < size; ahead++) {
                boolean isHeard = ahead <= majority / 2 || size - ahead <= (majority - 1) / 2;
                if (!isHeard || size == 2) {
                    cut.add(new Direction(order.get((i + ahead) % size), order.get(i)));
                }
            }
        }
        return new Fault.Cut(cut, nanos);
    }

    /** Separates the nodes into two halves, both of which can still reach the first node. If there are only two nodes, it separates them. */
    static Fault bridge(List<Integer> order, long nanos) {
        int first = order.size() == 2 ? 0 : 1;
        int middle = (order.size() + first) / 2;
        List<Direction> cut = new ArrayList<>();
        for (int one : order.subList(first, middle)) {
            for (int other : order.subList(middle, order.size())) {
                cut.add(new Direction(one, other));
                cut.add(new Direction(other, one));
            }
        }
        return new Fault.Cut(cut, nanos);
    }

    /** Drops the messages from the first half to the second. */
    static Fault unheard(List<Integer> order, long nanos) {
        int middle = order.size() / 2;
        List<Direction> cut = new ArrayList<>();
        for (int mute : order.subList(0, middle)) {
            order.subList(middle, order.size()).forEach(other -> cut.add(new Direction(mute, other)));
        }
        return new Fault.Cut(cut, nanos);
    }
}
