package dev.ariadne.checker.transaction.order;

import dev.ariadne.checker.transaction.graph.Dependency;
import dev.ariadne.checker.transaction.graph.Graph.Time;
import dev.ariadne.checker.transaction.history.Ints;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.Decision;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of all transactions in which each read returns the latest preceding write.
 *
 * <p>The search starts with the order of completion and repairs it. If a write lies between another write and its
 * reader, the intervening write must move either before the other write or after the reader. If the dependencies forbid
 * one option, the other is forced. The search makes a choice only if both options are possible. When a choice leads to
 * a contradiction, the search undoes that choice and all later ones (backjumping). A contradiction that depends on no
 * choice proves that no order exists.
 */
public final class OrderSearch {
    /** A choice, with the number of edges before it and the alternative edge that was not taken. */
    private record Choice(int edges, int key, int from, int to) {}

    /** The result of a search. */
    public record Found(Decision decision, @Nullable Contradiction contradiction) {}

    /** A conflict on a key that needs a choice: a read, or the second of two overlapping writes. */
    private record Open(int key, int point, int source) {}

    /** The source of an {@link Open} that is an overlap and not a read. */
    private static final int OVERLAP = -2;

    private final TransactionHistory history;
    private final Accesses accesses;
    private final Snapshots snapshots;
    private final Points points;
    private final DynamicOrder order;
    private final long steps;

    /** For each key, the commit points of its writers. */
    private final Row[] writes;

    /** For each key, the points that read it. Each is paired with the point whose write it saw, or with -1. */
    private final Row[] reads;

    /** For each key, the range of positions that changed since it was last checked. */
    private final int[] low;

    private final int[] high;

    /** The keys of each point, starting at its {@link #keyStart}. */
    private final int[] keys;

    private final int[] keyStart;

    /** The keys that need to be checked again. */
    private final Deque<Integer> unchecked = new ArrayDeque<>();

    /** The conflicts that need a choice, unless another choice has resolved them. */
    private final Set<Open> open = new LinkedHashSet<>();

    /** These sets classify each edge as a time constraint, a read dependency or an antidependency. */
    private final BitSet timeEdges = new BitSet();

    private final BitSet readEdges = new BitSet();
    private final BitSet antidependencies = new BitSet();

    /** The explanation of the last contradiction, if one is known. */
    private @Nullable Contradiction contradiction;

    private final List<Choice> choices = new ArrayList<>();

    /** The choices on which each edge depends, or null for none. */
    private final List<@Nullable BitSet> causes = new ArrayList<>();

    private OrderSearch(TransactionHistory history, Accesses accesses, Snapshots snapshots, Time time, long steps) {
        this.history = history;
        this.accesses = accesses;
        this.snapshots = snapshots;
        this.steps = steps;
        this.points = new Points(history, accesses, snapshots != Snapshots.SERIALIZABLE, time);
        this.order = new DynamicOrder(points.byTime());
        int count = history.keyCount();
        this.low = new int[count];
        this.high = new int[count];
        Arrays.fill(high, -1);
        Ints[] written = new Ints[count];
        Ints[] read = new Ints[count];
        for (int key = 0; key < count; key++) {
            written[key] = new Ints(0);
            read[key] = new Ints(0);
        }
        Ints touched = new Ints(history.steps());
        this.keyStart = new int[points.size + 1];
        for (int point = 0; point < points.size; point++) {
            keyStart[point] = touched.size();
            int owner = points.transactions[point];
            for (int step = owner < 0 ? 0 : history.firstStep(owner);
                    owner >= 0 && step < history.stepsEnd(owner);
                    step++) {
                int key = history.key(step);
                touched.add(key);
                int write = accesses.source(step);
                if (accesses.lastWrite(step) && point == points.commits[owner]) {
                    written[key].add(point);
                    written[key].add(points.reads[owner]);
                } else if (write != Accesses.NONE && point == points.reads[owner]) {
                    read[key].add(point);
                    read[key].add(write < 0 ? -1 : points.commits[history.transactionOf(write)]);
                }
            }
        }
        this.keyStart[points.size] = touched.size();
        this.keys = touched.toArray();
        this.writes = new Row[count];
        this.reads = new Row[count];
        for (int key = 0; key < count; key++) {
            writes[key] = new Row(order, written[key]);
            reads[key] = new Row(order, read[key]);
        }
    }

    /**
     * Decides whether the transactions that took effect have an order. The decision is unknown if {@code steps} do not
     * suffice.
     */
    public static Found search(
            TransactionHistory history, Accesses accesses, Snapshots snapshots, Time time, long steps) {
        OrderSearch search = new OrderSearch(history, accesses, snapshots, time, steps);
        return new Found(search.search(), search.contradiction);
    }

    private Decision search() {
        points.addEdges(order);
        int timed = order.edges();
        for (Row row : reads) {
            for (int i = 0; i < row.size(); i++) {
                if (row.partner(i) >= 0 && !order.add(row.partner(i), row.point(i))) {
                    return Decision.BROKEN;
                }
            }
        }
        readEdges.set(timed, order.edges());
        timeEdges.set(0, timed);
        boolean[] contradicts = new boolean[1];
        accesses.orders((first, second) -> {
            if (first != second && !order.add(points.commits[first], points.commits[second])) {
                contradicts[0] = true;
            }
        });
        if (contradicts[0]) {
            return Decision.BROKEN;
        }
        while (causes.size() < order.edges()) {
            causes.add(null);
        }
        for (int key = 0; key < writes.length; key++) {
            check(key, 0, points.size - 1);
        }
        while (order.steps() < steps) {
            Integer key = unchecked.poll();
            if (key != null && !mend(key)) {
                return Decision.BROKEN;
            } else if (key == null && open.isEmpty()) {
                return Decision.HOLDS;
            } else if (key == null && !settle(open.iterator().next())) {
                return Decision.BROKEN;
            }
        }
        return Decision.UNKNOWN;
    }

    /** Applies the forced repairs for a key. Returns false if no order exists. */
    private boolean mend(int key) {
        int from = low[key];
        int to = high[key];
        high[key] = -1;
        sort(key, from, to);
        Row readers = reads[key];
        for (int i = readers.countBefore(from); i < readers.size(); i++) {
            int reader = readers.point(i);
            int last = writes[key].lastBefore(order.place(reader));
            if (last >= 0 && order.place(last) > to) {
                break; // nothing has changed beyond this point
            }
            if (!mend(new Open(key, reader, readers.partner(i)))) {
                return false;
            }
        }
        if (snapshots == Snapshots.SNAPSHOT_ISOLATION) {
            for (int i = Math.max(1, writes[key].countBefore(from)); i < writes[key].size(); i++) {
                if (order.place(writes[key].point(i - 1)) > to) {
                    break;
                }
                if (!mend(new Open(key, writes[key].point(i), OVERLAP))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Makes a choice that resolves a conflict, unless the conflict has already been resolved. */
    private boolean settle(Open wrong) {
        int changed = mend(wrong, true);
        if (changed == 0) {
            open.remove(wrong);
        }
        return changed >= 0;
    }

    /** Sorts a key's rows again after points moved within a range of positions. */
    private void sort(int key, int from, int to) {
        writes[key].moved(from, to);
        reads[key].moved(from, to);
    }

    /** Applies the forced repairs for one conflict. Returns false if no order exists. */
    private boolean mend(Open place) {
        int changed = mend(place, false);
        while (changed > 0) {
            changed = mend(place, false);
        }
        return changed == 0;
    }

    private int mend(Open place, boolean choose) {
        int changed = place.source == OVERLAP ? mendOverlap(place, choose) : mendRead(place, choose);
        if (changed > 0) {
            sort(place.key, order.low(), order.high());
        }
        return changed;
    }

    /**
     * Repairs the order for one read. Returns 1 if the order changed, and -1 if no valid order exists. Returns 0 if
     * there is no conflict, or if a choice is needed but {@code choose} is false.
     */
    private int mendRead(Open place, boolean choose) {
        int key = place.key;
        int reader = place.point;
        int source = place.source;
        Row row = writes[key];
        if (row.lastBefore(order.place(reader)) == source) {
            return 0;
        }
        // The first intervening write must move either after the reader or before the write that the reader saw.
        int between = row.point(source < 0 ? 0 : row.countBefore(order.place(source) + 1));
        int changed = source < 0
                ? force(key, reader, between, new BitSet())
                : decide(place, reader, between, between, source, choose);
        if (changed < 0) {
            contradiction = contradiction(key, reader, source, between);
        }
        return changed;
    }

    /** Like {@link #mendRead}, for a transaction that may have begun before the key's previous writer committed. */
    private int mendOverlap(Open place, boolean choose) {
        int second = place.point;
        int first = writes[place.key].lastBefore(order.place(second));
        int begin = points.reads[points.transactions[second]];
        if (first < 0 || order.place(begin) > order.place(first)) {
            return 0;
        }
        int other = points.reads[points.transactions[first]];
        return decide(place, first, begin, second, other, choose);
    }

    /**
     * Explains why a write must lie between a read and the write that it saw. Returns null if that follows only from
     * the search's own choices.
     */
    private @Nullable Contradiction contradiction(int key, int reader, int source, int last) {
        if (!order.closes(reader, last)) {
            return null;
        }
        List<Integer> way = new ArrayList<>();
        List<Dependency> dependencies = new ArrayList<>();
        follow(order.way(reader, last), last, way, dependencies);
        List<Integer> before = new ArrayList<>();
        if (source >= 0) {
            if (!order.closes(last, source)) {
                return null;
            }
            follow(order.way(last, source), source, before, new ArrayList<>());
        }
        int writer = source < 0 ? -1 : points.transactions[source];
        return new Contradiction(key, points.transactions[reader], writer, way, dependencies, before);
    }

    /** Collects the transactions on a path whose edges are given in reverse order. */
    private void follow(Ints way, int start, List<Integer> transactions, List<Dependency> dependencies) {
        transactions.add(points.transactions[start]);
        boolean time = false;
        for (int i = way.size() - 1; i >= 0; i--) {
            int edge = way.get(i);
            int owner = points.transactions[order.to(edge)];
            if (owner < 0) {
                time = true;
            } else if (owner != transactions.get(transactions.size() - 1)) {
                transactions.add(owner);
                dependencies.add(time ? Dependency.REALTIME : kind(edge));
                time = false;
            }
        }
    }

    private Dependency kind(int edge) {
        if (timeEdges.get(edge)) {
            return Dependency.PROCESS;
        }
        return readEdges.get(edge) ? Dependency.WR : antidependencies.get(edge) ? Dependency.RW : Dependency.WW;
    }

    /**
     * Adds one of two edges. Returns 1 on success, and -1 if no valid order exists. Returns 0 if both edges are
     * possible but choosing is not allowed.
     */
    private int decide(Open wrong, int from, int to, int otherFrom, int otherTo, boolean choose) {
        BitSet barred = cause(from, to);
        BitSet otherBarred = cause(otherFrom, otherTo);
        if (barred != null && otherBarred != null) {
            barred.or(otherBarred);
            return back(barred) ? 1 : -1;
        }
        if (barred != null) {
            return force(wrong.key, otherFrom, otherTo, barred);
        }
        if (otherBarred != null) {
            return force(wrong.key, from, to, otherBarred);
        }
        if (!choose) {
            open.add(wrong);
            return 0;
        }
        // Prefer the edge that moves fewer points.
        boolean near = order.place(from) - order.place(to) <= order.place(otherFrom) - order.place(otherTo);
        choices.add(new Choice(order.edges(), wrong.key, near ? otherFrom : from, near ? otherTo : to));
        BitSet self = new BitSet();
        self.set(choices.size() - 1);
        add(wrong.key, near ? from : otherFrom, near ? to : otherTo, self);
        return 1;
    }

    /** Returns the choices that forbid an edge, or null if the edge is allowed. */
    private @Nullable BitSet cause(int from, int to) {
        if (!order.closes(from, to)) {
            return null;
        }
        BitSet all = new BitSet();
        if (from != to) {
            Ints way = order.way(from, to);
            for (int i = 0; i < way.size(); i++) {
                BitSet cause = causes.get(way.get(i));
                if (cause != null) {
                    all.or(cause);
                }
            }
        }
        return all;
    }

    private int force(int key, int from, int to, BitSet cause) {
        BitSet barred = cause(from, to);
        if (barred != null) {
            barred.or(cause);
            return back(barred) ? 1 : -1;
        }
        add(key, from, to, cause);
        return 1;
    }

    private boolean isWrite(int key, int point) {
        int owner = points.transactions[point];
        for (int step = history.firstStep(owner); step < history.stepsEnd(owner); step++) {
            if (history.key(step) == key && accesses.lastWrite(step)) {
                return point == points.commits[owner];
            }
        }
        return false;
    }

    private void add(int key, int from, int to, BitSet cause) {
        boolean moves = order.place(from) > order.place(to);
        boolean added = order.add(from, to);
        if (!added) {
            throw new AssertionError("an edge that is barred");
        }
        // An edge from a reader is an antidependency, and an edge between two writers is not.
        antidependencies.set(order.edges() - 1, !isWrite(key, from));
        causes.add(cause.isEmpty() ? null : cause);
        if (moves) {
            for (Ints moved : order.moved()) {
                for (int i = 0; i < moved.size(); i++) {
                    check(moved.get(i));
                }
            }
        }
    }

    /** Schedules a new check of everything that moving a point may have invalidated. */
    private void check(int point) {
        int owner = points.transactions[point];
        if (owner >= 0) {
            int last = Math.max(order.high(), order.place(points.commits[owner]));
            for (int at = keyStart[point]; at < keyStart[point + 1]; at++) {
                check(keys[at], order.low(), last);
            }
        }
    }

    private void check(int key, int from, int to) {
        if (high[key] < 0) {
            unchecked.add(key);
            low[key] = from;
            high[key] = to;
        } else {
            low[key] = Math.min(low[key], from);
            high[key] = Math.max(high[key], to);
        }
    }

    /** Undoes the latest of the given choices and takes its alternative. Returns false if no choice is left. */
    private boolean back(BitSet contradiction) {
        BitSet cause = contradiction;
        while (!cause.isEmpty()) {
            int last = cause.length() - 1;
            Choice choice = choices.get(last);
            order.shrink(choice.edges);
            causes.subList(choice.edges, causes.size()).clear();
            choices.subList(last, choices.size()).clear();
            cause.clear(last);
            BitSet barred = cause(choice.from, choice.to);
            if (barred == null) {
                add(choice.key, choice.from, choice.to, cause);
                return true;
            }
            barred.or(cause);
            cause = barred;
        }
        return false;
    }
}
