package dev.ariadne.scenarios.replica;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.ReplicatedState;
import dev.ariadne.raft.replica.ResultCodec;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** Counts commands. The command "throw" throws an exception. */
final class Tally implements ReplicatedState<Integer> {
    static final Bytes ONE = Bytes.utf8("1");

    /** A command whose result is negated. The codec does not keep negative results. */
    static final Bytes UNKEPT = Bytes.utf8("unkept");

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
        count++;
        return command.equals(UNKEPT) ? -count : count;
    }

    @Override
    public ResultCodec<Integer> resultCodec() {
        return new ResultCodec<>() {
            @Override
            public Bytes encode(Integer result) {
                return result < 0 ? null : Bytes.utf8(result.toString());
            }

            @Override
            public Integer decode(Bytes bytes) {
                return Integer.valueOf(bytes.toUtf8());
            }
        };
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
