package dev.ariadne.scenarios.replica;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.ReplicatedState;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** Counts commands. The command "throw" throws an exception. */
final class Tally implements ReplicatedState<Integer> {
    static final Bytes ONE = Bytes.utf8("1");

    private int count;

    /** The log index of the last command that this instance applied. It is not part of snapshots. */
    private long lastIndex;

    int count() {
        return count;
    }

    long lastIndex() {
        return lastIndex;
    }

    @Override
    public Integer apply(long index, Bytes command) {
        lastIndex = index;
        return apply(command);
    }

    @Override
    public Integer apply(Bytes command) {
        if (command.equals(Bytes.utf8("throw"))) {
            throw new NoSuchElementException();
        }
        return ++count;
    }

    @Override
    public Iterable<Bytes> snapshot() {
        return List.of(Bytes.utf8(Integer.toString(count)));
    }

    @Override
    public void restore(Iterator<Bytes> pieces) {
        count = Integer.parseInt(pieces.next().toUtf8());
    }
}
