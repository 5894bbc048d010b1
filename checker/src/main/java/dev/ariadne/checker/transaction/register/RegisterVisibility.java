package dev.ariadne.checker.transaction.register;

import dev.ariadne.checker.transaction.graph.Dependencies;
import dev.ariadne.checker.transaction.graph.Dependency;
import dev.ariadne.checker.transaction.graph.EdgeList;
import dev.ariadne.checker.transaction.graph.Graph.Time;
import dev.ariadne.checker.transaction.graph.Scope;
import dev.ariadne.checker.transaction.history.Ints;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.Decision;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Checks read atomic and causal consistency of registers (Biswas and Enea 2019). If a write of a key is visible to a
 * transaction that read a different write, the visible write must precede the one that was read. A level holds if these
 * edges and the read-from edges have no cycle.
 */
final class RegisterVisibility {
    /** The maximum number of bits in the visibility matrix. */
    private static final long BITS_MAX = 4_000_000_000L;

    private final TransactionHistory history;
    private final WriterIndex writers;
    private final ExternalSteps external;
    private final boolean[] effective;

    RegisterVisibility(TransactionHistory history, WriterIndex writers, ExternalSteps external, boolean[] effective) {
        this.history = history;
        this.writers = writers;
        this.external = external;
        this.effective = effective;
    }

    /** Checks that if a transaction sees one write of another transaction, it sees all of that transaction's writes. */
    Decision atomic() {
        EdgeList edges = new EdgeList(Scope.all(history), history.steps());
        for (int reader = 0; reader < history.size(); reader++) {
            for (int step = history.firstStep(reader); step < history.stepsEnd(reader); step++) {
                int seen = source(step);
                if (seen < 0) {
                    continue;
                }
                edges.add(seen, reader, Dependency.WR);
                if (seen != reader && !order(reader, seen, edges)) {
                    return Decision.BROKEN;
                }
            }
        }
        return Decision.of(new Dependencies(edges).acyclic(Time.NONE));
    }

    /** Returns the transaction from which a step read, or -1. */
    private int source(int step) {
        int write = history.isRead(step) && external.outerRead(step) ? writers.of(step) : WriterIndex.UNKNOWN;
        return write < 0 || !effective[history.transactionOf(step)] ? -1 : history.transactionOf(write);
    }

    /**
     * Orders the writes of a visible transaction before the writes that the reader saw instead. Returns false if the
     * reader saw the initial state instead.
     */
    private boolean order(int reader, int seen, EdgeList edges) {
        for (int write = history.firstStep(seen); write < history.stepsEnd(seen); write++) {
            if (history.isRead(write)) {
                continue;
            }
            for (int step = history.firstStep(reader); step < history.stepsEnd(reader); step++) {
                if (history.isRead(step) && history.key(step) == history.key(write) && external.outerRead(step)) {
                    if (writers.of(step) == WriterIndex.INITIAL) {
                        return false;
                    }
                    if (source(step) >= 0) {
                        edges.add(seen, source(step), Dependency.WW);
                    }
                }
            }
        }
        return true;
    }

    /** Checks that each transaction sees its whole causal past, through reads and process order. */
    Decision causal() {
        int size = history.size();
        EdgeList edges = new EdgeList(Scope.all(history), 2 * history.steps());
        int[] previous = new int[size];
        int[] last = new int[history.processCount()];
        for (int i = 0; i < size; i++) {
            previous[i] = -1;
            if (history.ok(i)) {
                previous[i] = last[history.process(i)] - 1;
                last[history.process(i)] = i + 1;
                if (previous[i] >= 0) {
                    edges.add(previous[i], i, Dependency.WR);
                }
            }
            for (int step = history.firstStep(i); step < history.stepsEnd(i); step++) {
                if (source(step) >= 0) {
                    edges.add(source(step), i, Dependency.WR);
                }
            }
        }
        if (!new Dependencies(edges).acyclic(Time.NONE)) {
            return Decision.BROKEN;
        }
        if ((long) size * size > BITS_MAX) {
            return Decision.UNKNOWN;
        }
        BitSet[] pasts = new BitSet[size];
        int[][] writersByKey = writersByKey();
        for (int i = 0; i < size; i++) {
            if (effective[i]) {
                past(i, previous, pasts);
                for (int step = history.firstStep(i); step < history.stepsEnd(i); step++) {
                    if (history.isRead(step)
                            && external.outerRead(step)
                            && !orderPast(step, writersByKey[history.key(step)], pasts, edges)) {
                        return Decision.BROKEN;
                    }
                }
            }
        }
        return Decision.of(new Dependencies(edges).acyclic(Time.NONE));
    }

    /** Returns the transactions that write each key. */
    private int[][] writersByKey() {
        Ints[] byKey = new Ints[history.keyCount()];
        Arrays.setAll(byKey, key -> new Ints(0));
        for (int step = 0; step < history.steps(); step++) {
            if (!history.isRead(step)) {
                byKey[history.key(step)].add(history.transactionOf(step));
            }
        }
        return Arrays.stream(byKey).map(Ints::toArray).toArray(int[][]::new);
    }

    /**
     * Like {@link #order}, for one read and the writers of its key in the reader's causal past. A writer in the past of
     * the read's source needs no edge, because a path already leads there.
     */
    private boolean orderPast(int read, int[] writersOfKey, BitSet[] pasts, EdgeList edges) {
        BitSet past = pasts[history.transactionOf(read)];
        int source = source(read);
        if (source < 0) {
            return writers.of(read) != WriterIndex.INITIAL
                    || Arrays.stream(writersOfKey).noneMatch(past::get);
        }
        BitSet unordered = (BitSet) past.clone();
        unordered.andNot(pasts[source]);
        int first = unordered.nextSetBit(0);
        int end = unordered.length();
        for (int writer : writersOfKey) {
            if (writer >= first && writer < end && unordered.get(writer)) {
                edges.add(writer, source, Dependency.WW);
            }
        }
        return true;
    }

    /** Computes a transaction's causal past. */
    private void past(int transaction, int[] previous, BitSet[] pasts) {
        java.util.ArrayDeque<Integer> open = new java.util.ArrayDeque<>();
        open.push(transaction);
        while (!open.isEmpty()) {
            int top = open.peek();
            if (pasts[top] != null) {
                open.pop();
                continue;
            }
            boolean ready = true;
            BitSet past = new BitSet();
            for (int step = history.firstStep(top) - 1; step < history.stepsEnd(top); step++) {
                int before = step < history.firstStep(top) ? previous[top] : source(step);
                if (before >= 0 && pasts[before] == null) {
                    open.push(before);
                    ready = false;
                } else if (before >= 0 && ready) {
                    past.or(pasts[before]);
                    past.set(before);
                }
            }
            if (ready) {
                pasts[top] = past;
                open.pop();
            }
        }
    }
}
