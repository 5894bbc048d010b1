package counter;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.ReplicatedState;
import java.util.Iterator;
import java.util.List;

/** The state machine. Its only command increments the value, and returns the new value. */
class Counter implements ReplicatedState<Long> {
    static final Bytes INCREMENT = Bytes.utf8("+");

    private long value;

    long value() {
        return value;
    }

    @Override
    public Long apply(Bytes command) {
        return ++value;
    }

    @Override
    public Iterable<Bytes> snapshot() {
        return List.of(Bytes.utf8(Long.toString(value)));
    }

    @Override
    public void restore(Iterator<Bytes> pieces) {
        value = Long.parseLong(pieces.next().toUtf8());
    }
}
