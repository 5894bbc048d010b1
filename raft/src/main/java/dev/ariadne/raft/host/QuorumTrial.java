package dev.ariadne.raft.host;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.JointConfig;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.membership.VoteResult;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Measures, at the request of a slow leader, whether a follower would reach a quorum faster. The leader's own
 * measurements do not show whether only the leader is slow or the whole cluster is.
 *
 * <p>The follower sends an <em>echo</em> request with a payload to the voters other than the leader. A voter responds
 * after one turn of its node loop. Both requests follow a {@link Roster} request, and both responses are one byte. A
 * peer that runs an older version closes the connection instead, which counts as a failed trial.
 *
 * @param bytes the size of the payload
 * @param limitNanos the time within which a voter must respond to the echo request
 * @param delayNanos the time that the leader needs to reach a quorum
 */
@Internal
public record QuorumTrial(NodeId leader, int bytes, long limitNanos, long delayNanos) {
    /** The largest payload. It is large enough to reveal a link's bandwidth, and small enough not to disturb it. */
    public static final int BYTES_MAX = 64 << 10;

    static final int OPENING = 'A' << 24 | 'T' << 16 | 1;
    static final int ECHO = 'A' << 24 | 'E' << 16 | 1;

    private static final int PASSED = 1;

    /** The timeout of an echo request is the trial's limit plus this allowance for the connection and its handshake. */
    private static final int CONNECT_MILLIS = 250;

    /** Asks the follower at an address to run this trial, and returns whether it passed. */
    public boolean runAt(Address follower, Wire wire) {
        byte[] request = new ByteWriter()
                .int32(OPENING)
                .int64(leader.value())
                .int32(bytes)
                .int64(limitNanos)
                .int64(delayNanos)
                .toByteArray();
        try {
            return Roster.ask(follower, wire, PeerLink.HELLO_MILLIS_MAX, (roster, talk) -> passes(talk, request));
        } catch (IOException unreachable) {
            return false;
        }
    }

    private static boolean passes(Socket talk, byte[] request) throws IOException {
        talk.getOutputStream().write(request);
        return talk.getInputStream().read() == PASSED;
    }

    /** Runs this trial on a follower, and returns whether a quorum without the leader has responded in time. */
    public boolean run(NodeId self, Snapshot membership, Wire wire) {
        JointConfig quorum = membership.configuration().quorum();
        Map<NodeId, Boolean> fast = new TreeMap<>(Map.of(self, true));
        fast.put(leader, false);
        BlockingQueue<Map.Entry<NodeId, Boolean>> results = new LinkedBlockingQueue<>();
        for (NodeId voter : quorum.voters()) {
            if (!fast.containsKey(voter)) {
                startEcho(membership.addresses().get(voter), wire, isFast -> results.add(Map.entry(voter, isFast)));
            }
        }
        while (quorum.vote(fast) == VoteResult.PENDING) {
            Map.Entry<NodeId, Boolean> result = Uninterruptibles.takeUninterruptibly(results);
            fast.put(result.getKey(), result.getValue());
        }
        return quorum.vote(fast) == VoteResult.WON;
    }

    /** Each request has its own thread, so that a slow voter does not delay the others. */
    private void startEcho(@Nullable Contact voter, Wire wire, Consumer<Boolean> result) {
        Thread thread = new Thread(
                () -> result.accept(voter != null && Address.isOne(voter.address()) && isFast(voter, wire)), "echo");
        thread.setDaemon(true);
        thread.start();
    }

    private boolean isFast(Contact voter, Wire wire) {
        byte[] request = new byte[2 * Integer.BYTES + bytes];
        System.arraycopy(new ByteWriter().int32(ECHO).int32(bytes).toByteArray(), 0, request, 0, 2 * Integer.BYTES);
        int millisMax = (int) Math.min(TimeUnit.NANOSECONDS.toMillis(limitNanos), PeerLink.HELLO_MILLIS_MAX);
        try {
            return Roster.ask(Address.parse(voter.address()), wire, CONNECT_MILLIS + millisMax, (roster, talk) -> {
                talk.setTcpNoDelay(true);
                long start = System.nanoTime();
                return passes(talk, request) && System.nanoTime() - start <= limitNanos;
            });
        } catch (IOException unreachable) {
            return false;
        }
    }

    /** Reads the part of a trial request that follows the opening, and responds if the request is valid. */
    static void answer(DataInputStream in, OutputStream out, Receiver receiver) throws IOException {
        long leader = in.readLong();
        int bytes = in.readInt();
        long limitNanos = in.readLong();
        long delayNanos = in.readLong();
        if (leader > 0 && bytes >= 0 && bytes <= BYTES_MAX && limitNanos > 0 && delayNanos > 0) {
            boolean passed = receiver.runTrial(new QuorumTrial(NodeId.of(leader), bytes, limitNanos, delayNanos));
            out.write(passed ? PASSED : 0);
        }
    }

    /** Like {@link #answer}, for an echo request. */
    static void echo(DataInputStream in, OutputStream out, Receiver receiver) throws IOException {
        int bytes = in.readInt();
        if (bytes >= 0 && bytes <= BYTES_MAX) {
            in.readFully(new byte[bytes]);
            out.write(receiver.membership() != null ? PASSED : 0);
        }
    }
}
