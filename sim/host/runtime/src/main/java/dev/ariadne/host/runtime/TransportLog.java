package dev.ariadne.host.runtime;

import dev.ariadne.raft.host.Address;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/** Reports the network's problems to the operator. A problem can recur many times a second, so each kind of line has a minimum interval. */
final class TransportLog {
    static final int WARNING_SECONDS = 10;
    static final int DROP_REPORT_SECONDS = 60;

    private final String process;
    private final BiConsumer<Level, String> log;
    private final AtomicLong dropped = new AtomicLong();
    private final Set<Integer> reportedUnreachable = new TreeSet<>();
    private long reportedDrops;
    private int lastDropPeer;
    private String lastDropReason = "";

    /** The number of ticks so far. */
    private long second;

    // The earliest second for the next line of each kind.
    private final Map<Integer, Long> nextUnreachable = new TreeMap<>();
    private long nextRejection;
    private long nextDropReport;

    TransportLog(int id, BiConsumer<Level, String> log) {
        process = "process " + id;
        this.log = log;
    }

    /** Is called for each failed attempt to connect, so a suppressed line appears later if the peer stays unreachable. */
    void unreachable(int peer, Address address, String reason) {
        if (second >= nextUnreachable.getOrDefault(peer, 0L) && reportedUnreachable.add(peer)) {
            nextUnreachable.put(peer, second + WARNING_SECONDS);
            log.accept(Level.WARNING, process + " cannot reach process " + peer + " at " + address + ": " + reason);
        }
    }

    void reachable(int peer) {
        if (reportedUnreachable.remove(peer)) {
            log.accept(Level.INFO, process + " can reach process " + peer + " again");
        }
    }

    void rejected(String reason) {
        if (second >= nextRejection) {
            nextRejection = second + WARNING_SECONDS;
            log.accept(Level.WARNING, process + " cannot use a connection: " + reason);
        }
    }

    /** @param peer the destination of the messages, or the sender of incoming ones */
    void dropped(int count, int peer, String reason) {
        dropped.addAndGet(count);
        lastDropPeer = peer;
        lastDropReason = reason;
    }

    /** Any thread may call this method. */
    long droppedMessages() {
        return dropped.get();
    }

    /** Is called once a second. */
    void tick() {
        second++;
        if (dropped.get() > reportedDrops && second >= nextDropReport) {
            reportedDrops = dropped.get();
            nextDropReport = second + DROP_REPORT_SECONDS;
            log.accept(
                    Level.WARNING,
                    process + " has dropped " + reportedDrops + (reportedDrops == 1 ? " message" : " messages")
                            + " since its start, most recently with process " + lastDropPeer + ", because "
                            + lastDropReason);
        }
    }
}
