package dev.ariadne.raft.wiring;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.RaftNodeConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Measures how long a leader waits for its own disk and for each follower. To keep the cost low, it times at most one
 * entry per tick. Only the node loop may use this class.
 */
public final class LeaderDelays {
    /** Times how long a growing number, such as a log index, takes to reach a target. */
    private static final class Timer {
        private static final long IDLE = Long.MAX_VALUE;

        private long target = IDLE;
        private long since;
        private long latestNanos;

        boolean isIdle() {
            return target == IDLE;
        }

        void startIfIdle(long now, long newTarget) {
            if (isIdle()) {
                target = newTarget;
                since = now;
            }
        }

        void reach(LongSupplier clock, long value) {
            if (value >= target) {
                target = IDLE;
                latestNanos = clock.getAsLong() - since;
            }
        }

        /** Returns the latest result, or the age of the running measurement if that is greater. */
        long nanos(long now) {
            return isIdle() ? latestNanos : Math.max(latestNanos, now - since);
        }
    }

    private record Follower(Timer heartbeat, Timer entry) {}

    /**
     * The times after which an entry was committed, and after which it was also durable on the leader.
     *
     * @param isComplete false if the leader is still waiting, in which case the times will grow
     */
    record Write(long commitNanos, long durableNanos, boolean isComplete) {}

    private final LongSupplier clock;
    private final long electionNanos;
    private final Map<NodeId, Follower> followers = new TreeMap<>();
    private Timer commit = new Timer();
    private Timer durable = new Timer();

    /** Whether {@link #takeWrite} has yet to return the complete result for the timed entry. */
    private boolean isTiming;

    private long term;
    private long lastIndex;

    public LeaderDelays(LongSupplier clock, RaftNodeConfig config) {
        this.clock = clock;
        electionNanos = config.electionTicks() * config.tickNanos();
    }

    public void sent(Message message) {
        if (message instanceof Message.Heartbeat heartbeat) {
            enter(message.term());
            Timer timer = followers
                    .computeIfAbsent(message.to(), id -> new Follower(new Timer(), new Timer()))
                    .heartbeat();
            if (timer.isIdle()) {
                timer.startIfIdle(clock.getAsLong(), heartbeat.sent());
            }
        }
    }

    public void received(Message message) {
        Follower follower = message.term() == term ? followers.get(message.from()) : null;
        if (follower != null && message instanceof Message.HeartbeatResponse response) {
            follower.heartbeat().reach(clock, response.sent());
        } else if (follower != null && message instanceof Message.AppendEntriesResponse ack && ack.accepted()) {
            follower.entry().reach(clock, ack.index());
        }
    }

    /** Updates the measurements after a turn of the leader's loop. */
    public void flushed(RaftNode leader) {
        enter(leader.term());
        commit.reach(clock, leader.commit());
        durable.reach(clock, leader.durableCommit());
        if (!isTiming && leader.lastIndex() > lastIndex) {
            isTiming = true;
            long now = clock.getAsLong();
            commit = new Timer();
            durable = new Timer();
            commit.startIfIdle(now, leader.lastIndex());
            durable.startIfIdle(now, leader.lastIndex());
            followers.values().forEach(follower -> follower.entry().startIfIdle(now, leader.lastIndex()));
        }
        lastIndex = leader.lastIndex();
    }

    private void enter(long newTerm) {
        if (newTerm != term) {
            term = newTerm;
            followers.clear();
            isTiming = false;
        }
    }

    /** Returns the times of the timed entry, if there is one. After a complete result, the next new entry is timed. */
    Optional<Write> takeWrite(long now) {
        if (!isTiming) {
            return Optional.empty();
        }
        isTiming = !durable.isIdle();
        return Optional.of(new Write(commit.nanos(now), durable.nanos(now), !isTiming));
    }

    /** Returns the time that a quorum needs to respond to a heartbeat. It does not depend on any disk. */
    long heartbeatNanos(long now, RaftNode leader) {
        long slowest = Long.MAX_VALUE / 2; // the quorum rule selects high numbers, so the times are inverted
        return slowest
                - leader.configuration().quorum().committedIndex(voter -> {
                    Follower follower = followers.get(voter);
                    return slowest
                            - (follower == null ? 0 : follower.heartbeat().nanos(now));
                });
    }

    /** Returns the responding voter that can take over soonest: one that has all committed entries, and is fast. */
    public Optional<NodeId> successor(long now, RaftNode leader) {
        Map<NodeId, ProgressView> progress = leader.status().progress();
        return progress.entrySet().stream()
                .filter(peer -> !peer.getKey().equals(leader.id())
                        && leader.configuration().voters().contains(peer.getKey())
                        && (peer.getValue().active() || responds(now, peer.getKey())))
                .min(Comparator.comparingLong((Map.Entry<NodeId, ProgressView> peer) ->
                                Math.max(0, leader.commit() - peer.getValue().match()))
                        .thenComparingLong(peer -> nanos(now, peer.getKey())))
                .map(Map.Entry::getKey);
    }

    /** Returns the followers that respond to heartbeats, but have been storing an entry for more than the given time. */
    List<NodeId> stalled(long now, long nanos) {
        List<NodeId> stalled = new ArrayList<>();
        followers.forEach((id, follower) -> {
            Timer entry = follower.entry();
            if (responds(now, id)
                    && !entry.isIdle()
                    && now - entry.since > nanos + follower.heartbeat().nanos(now)) {
                stalled.add(id);
            }
        });
        return stalled;
    }

    private boolean responds(long now, NodeId id) {
        Follower follower = followers.get(id);
        return follower != null && follower.heartbeat().nanos(now) < electionNanos;
    }

    private long nanos(long now, NodeId id) {
        Follower follower = followers.get(id);
        return follower == null
                ? 0
                : follower.heartbeat().nanos(now) + follower.entry().nanos(now);
    }
}
