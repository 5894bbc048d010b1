package dev.ariadne.kvstore.server;

import dev.ariadne.kvstore.command.Command.InSession;
import dev.ariadne.kvstore.command.KvOperation.CompareAndSet;
import dev.ariadne.kvstore.command.KvOperation.IfRevision;
import dev.ariadne.kvstore.command.KvOperation.IfRevisionIn;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Update;
import dev.ariadne.kvstore.command.KvReply.Reason;
import dev.ariadne.kvstore.machine.Footprint;
import dev.ariadne.kvstore.machine.KvMachine;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.node.RaftNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the leader may propose an update without exceeding the quota. The state machine applies every
 * committed entry regardless of its own quota, so replicas with different quotas cannot diverge.
 *
 * <p>A failed compare-and-set leaves the value that it found in its session. A client cannot delete these results, so
 * they have a separate limit, a quarter of the quota.
 */
final class QuotaGuard {
    private static final long QUARTER_BYTES_MIN = 4 << 20;

    /**
     * A write that is proposed but not applied yet.
     *
     * @param pairBytes the size of the pair that it writes
     * @param mismatchBytes the size of the result of a later compare-and-set that fails on its value
     * @param resultBytes the maximum size of its own result
     */
    private record Reservation(
            EntryId entry, long session, Bytes key, long pairBytes, long mismatchBytes, long resultBytes) {}

    private final RaftNode node;
    private final KvMachine machine;
    private final MemberQuotas quotas;

    /** The reservations in log order. The next two fields are their totals. */
    private final Deque<Reservation> pending = new ArrayDeque<>();

    private long pendingPairBytes;
    private long pendingResultBytes;

    QuotaGuard(RaftNode node, KvMachine machine, MemberQuotas quotas) {
        this.node = node;
        this.machine = machine;
        this.quotas = quotas;
    }

    /**
     * Returns the reason to reject a command, or null if there is none. The reason is {@code BUSY} if the decision
     * depends on entries that are not applied yet.
     */
    @Nullable
    Reason check(InSession command) {
        long quota = quotas.smallest().bytes();
        Update update = command.update();
        Bytes value = written(update);
        if (value == null || quota == ServerConfig.NO_QUOTA || !node.isLeader()) {
            return null;
        } else if (node.termAt(node.applied()) != node.term()) {
            return Reason.BUSY; // the entries of earlier leaders have no reservations
        }
        release();
        long quarter = Math.max(QUARTER_BYTES_MIN, quota / 4);
        if (pendingPairBytes >= quarter) {
            return Reason.BUSY; // the member with the smallest heap must hold the pending entries too
        }
        Reason reason = checkPair(update.key(), Footprint.ofPair(update.key(), value), quota);
        if (reason == null && update instanceof CompareAndSet cas) {
            reason = checkResult(cas, quarter);
        }
        // A retry must get the result of its earlier attempt, whether that attempt is applied or still pending.
        if (reason == null || !machine.wouldExecute(command)) {
            return null;
        }
        return pending.stream().anyMatch(write -> write.session == command.session()) ? Reason.BUSY : reason;
    }

    private @Nullable Reason checkPair(Bytes key, long pairBytes, long quota) {
        long free = quota - machine.pairBytes();
        if (pendingPairBytes + pairBytes <= free) {
            return null;
        }
        long growth = growth(key, pairBytes);
        if (growth == 0) {
            return null;
        } else if (growth > free) {
            return Reason.STORE_FULL;
        }
        long pendingGrowth = pending.stream()
                .mapToLong(write -> growth(write.key, write.pairBytes))
                .sum();
        return pendingGrowth + growth <= free ? null : Reason.BUSY;
    }

    private long growth(Bytes key, long pairBytes) {
        return Math.max(0, pairBytes - Footprint.ofPair(key, machine.value(key)));
    }

    private @Nullable Reason checkResult(CompareAndSet cas, long limit) {
        long bytes = resultBytes(cas);
        if (bytes == 0 || machine.resultBytes() + pendingResultBytes + bytes <= limit) {
            return null;
        }
        Bytes actual = machine.value(cas.key());
        return actual == null || Objects.equals(actual, cas.expected()) ? Reason.BUSY : Reason.VALUE_DIFFERS;
    }

    /** Returns the maximum size of the result of a compare-and-set that is proposed now. */
    private long resultBytes(CompareAndSet cas) {
        Bytes actual = machine.value(cas.key());
        long bytes = Objects.equals(actual, cas.expected()) ? 0 : Footprint.ofMismatch(actual);
        for (Reservation write : pending) {
            if (write.mismatchBytes > bytes && write.key.equals(cas.key())) {
                bytes = write.mismatchBytes;
            }
        }
        return bytes;
    }

    /** Reserves space for a command that the leader has appended to its log. */
    void reserve(EntryId entry, InSession command) {
        release();
        Update update = command.update();
        Bytes value = written(update);
        if (value != null) {
            long pairBytes = Footprint.ofPair(update.key(), value);
            long resultBytes = update instanceof CompareAndSet cas ? resultBytes(cas) : 0;
            pending.add(new Reservation(
                    entry, command.session(), update.key(), pairBytes, Footprint.ofMismatch(value), resultBytes));
            pendingPairBytes += pairBytes;
            pendingResultBytes += resultBytes;
        }
    }

    /** Releases the reservations of applied entries and of earlier terms. */
    private void release() {
        while (!pending.isEmpty()) {
            Reservation oldest = pending.getFirst();
            if (oldest.entry.index() > node.applied() && oldest.entry.term() == node.term()) {
                return;
            }
            pending.removeFirst();
            pendingPairBytes -= oldest.pairBytes;
            pendingResultBytes -= oldest.resultBytes;
        }
    }

    /** Returns the value that an update writes, or null if the update is a delete. */
    private static @Nullable Bytes written(Update update) {
        if (update instanceof Put put) {
            return put.value();
        } else if (update instanceof CompareAndSet cas) {
            return cas.value();
        } else if (update instanceof IfRevisionIn conditional) {
            return written(conditional.then());
        }
        return update instanceof IfRevision conditional ? written(conditional.then()) : null;
    }
}
