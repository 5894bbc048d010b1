package dev.ariadne.checker.transaction.order;

import dev.ariadne.checker.transaction.history.Ints;
import java.util.Arrays;

/**
 * Maintains a topological order of points while edges are added one at a time and removed in reverse order (Pearce and
 * Kelly 2006). If a new edge contradicts the order, only points between its ends move.
 */
final class DynamicOrder {
    private static final int NONE = -1;

    /** The position of each point. {@link #points} is the inverse. */
    private final int[] place;

    private final int[] points;

    /** The heads of each point's linked lists of outgoing and incoming edges. */
    private final int[] lastOut;

    private final int[] lastIn;
    private final Ints from = new Ints(64);
    private final Ints to = new Ints(64);
    private final Ints nextOut = new Ints(64);
    private final Ints nextIn = new Ints(64);

    /** The edge by which the last search reached each point. */
    private final int[] came;

    private final int[] marked;
    private int mark;
    private final Ints ahead = new Ints(16);
    private final Ints behind = new Ints(16);
    private long steps;

    /** The range of positions in which points moved when the last edge was added. */
    private int low;

    private int high = -1;

    /** Starts with the points in the given order. */
    DynamicOrder(int[] order) {
        points = order.clone();
        place = new int[order.length];
        for (int i = 0; i < order.length; i++) {
            place[order[i]] = i;
        }
        lastOut = new int[order.length];
        lastIn = new int[order.length];
        Arrays.fill(lastOut, NONE);
        Arrays.fill(lastIn, NONE);
        came = new int[order.length];
        marked = new int[order.length];
    }

    int place(int point) {
        return place[point];
    }

    int point(int at) {
        return points[at];
    }

    int edges() {
        return from.size();
    }

    /** Returns the number of edges examined so far. */
    long steps() {
        return steps;
    }

    /**
     * Adds an edge, unless it would close a cycle. In that case nothing changes, and {@link #way} returns the existing
     * path.
     *
     * @return false if the edge would close a cycle
     */
    boolean add(int first, int second) {
        if (first == second) {
            came[second] = NONE;
            return false;
        }
        if (place[first] > place[second]) {
            if (!findAhead(second, first)) {
                return false;
            }
            findBehind(first, place[second]);
            move();
        }
        int edge = from.size();
        from.add(first);
        to.add(second);
        nextOut.add(lastOut[first]);
        nextIn.add(lastIn[second]);
        lastOut[first] = edge;
        lastIn[second] = edge;
        return true;
    }

    /** Returns whether an edge would close a cycle. */
    boolean closes(int first, int second) {
        if (first == second) {
            came[second] = NONE;
            return true;
        }
        return place[first] > place[second] && !findAhead(second, first);
    }

    /** Removes the latest edges until {@code edges} remain. */
    void shrink(int edges) {
        for (int edge = from.size() - 1; edge >= edges; edge--) {
            lastOut[from.get(edge)] = nextOut.get(edge);
            lastIn[to.get(edge)] = nextIn.get(edge);
        }
        from.truncate(edges);
        to.truncate(edges);
        nextOut.truncate(edges);
        nextIn.truncate(edges);
    }

    /**
     * Returns the edges of the path from {@code second} to {@code first} that caused the last rejection, in reverse
     * order.
     */
    Ints way(int first, int second) {
        Ints way = new Ints(8);
        for (int point = first; point != second; point = from.get(came[point])) {
            way.add(came[point]);
        }
        return way;
    }

    int to(int edge) {
        return to.get(edge);
    }

    /**
     * Collects the points reachable from {@code start} that lie before {@code end}. Returns false if {@code end} is
     * reachable.
     */
    private boolean findAhead(int start, int end) {
        ahead.truncate(0);
        mark++;
        marked[start] = mark;
        ahead.add(start);
        int limit = place[end];
        for (int i = 0; i < ahead.size(); i++) {
            int point = ahead.get(i);
            for (int edge = lastOut[point]; edge >= 0; edge = nextOut.get(edge)) {
                steps++;
                int next = to.get(edge);
                if (next == end) {
                    came[end] = edge;
                    return false;
                }
                if (marked[next] != mark && place[next] < limit) {
                    marked[next] = mark;
                    came[next] = edge;
                    ahead.add(next);
                }
            }
        }
        return true;
    }

    private void findBehind(int end, int limit) {
        behind.truncate(0);
        marked[end] = mark;
        behind.add(end);
        for (int i = 0; i < behind.size(); i++) {
            for (int edge = lastIn[behind.get(i)]; edge >= 0; edge = nextIn.get(edge)) {
                steps++;
                int before = from.get(edge);
                if (marked[before] != mark && place[before] > limit) {
                    marked[before] = mark;
                    behind.add(before);
                }
            }
        }
    }

    /** Moves the new edge's predecessors in front of its successors, reusing their positions. */
    private void move() {
        int[] first = places(behind);
        int[] second = places(ahead);
        int[] moved = new int[first.length + second.length];
        for (int i = 0; i < moved.length; i++) {
            moved[i] = points[i < first.length ? first[i] : second[i - first.length]];
        }
        int[] all = Arrays.copyOf(first, moved.length);
        System.arraycopy(second, 0, all, first.length, second.length);
        Arrays.sort(all);
        for (int i = 0; i < all.length; i++) {
            points[all[i]] = moved[i];
            place[moved[i]] = all[i];
        }
        steps += all.length;
        low = all[0];
        high = all[all.length - 1];
    }

    private int[] places(Ints some) {
        int[] places = new int[some.size()];
        for (int i = 0; i < places.length; i++) {
            places[i] = place[some.get(i)];
        }
        Arrays.sort(places);
        return places;
    }

    /** Returns the first position that the last move changed. */
    int low() {
        return low;
    }

    /** Returns the last position that the last move changed. */
    int high() {
        return high;
    }

    /** Returns the points whose positions changed when the last edge was added. */
    Ints[] moved() {
        return new Ints[] {ahead, behind};
    }
}
