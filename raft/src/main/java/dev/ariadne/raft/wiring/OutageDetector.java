package dev.ariadne.raft.wiring;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Detects outages for the operational log. It reports a member that has not responded to this leader for two election
 * timeouts, and reports again when the member recovers. It also reports when this node has had no leader for four
 * election timeouts. Only the node loop may use this class.
 */
public final class OutageDetector {
    /** Receives the reports. */
    public interface Listener {
        /** @param trouble why the member is unreachable, including its ID and address; null if it is connected */
        void doesNotAnswer(NodeId member, @Nullable String trouble);

        void answersAgain(NodeId member, long seconds);

        /** @param reasons one explanation for each unreachable voter */
        void hasNoLeader(long seconds, List<String> reasons);
    }

    /** The interval between repeated reports that there is no leader. */
    private static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Listener log;
    private final Function<NodeId, @Nullable String> troubles;
    private final long pauseNanos;
    private final long patienceNanos;

    /** The time of the last check. */
    private long looked;

    /** On a leader, maps each unresponsive member to the time since which it has not responded. */
    private final Map<NodeId, Long> silentSince = new TreeMap<>();

    /** The members that have been reported as not responding. */
    private final List<NodeId> told = new ArrayList<>();

    /** The time since which there has been no leader, or a negative value while there is one. */
    private long leaderlessSince = -1;

    private long leaderlessTold = -1;

    /** The time of each peer's last response. It is updated only while there is no leader. */
    private final Map<NodeId, Long> responded = new TreeMap<>();

    /**
     * @param troubles returns why a member is unreachable, or null if it is connected or no connection was attempted
     */
    public OutageDetector(Listener log, RaftNodeConfig raft, Function<NodeId, @Nullable String> troubles) {
        this.log = log;
        this.troubles = troubles;
        pauseNanos = raft.tickNanos();
        patienceNanos = 2L * raft.electionTicks() * raft.tickNanos();
    }

    /** Returns whether it is time to call {@link #look} again. */
    public boolean isDue(long now) {
        return now - looked >= pauseNanos;
    }

    public void heard(long now, Message message) {
        if (leaderlessSince >= 0 && message.isResponse()) {
            responded.put(message.from(), now);
        }
    }

    public void look(long now, Status status) {
        if (now - looked > patienceNanos) { // this node was paused, so its observations are out of date
            silentSince.clear();
            leaderlessSince = -1;
        }
        looked = now;
        if (status.role() == Role.LEADER) {
            status.progress().forEach((member, progress) -> {
                if (!member.equals(status.id())) {
                    lookAt(member, progress, now);
                }
            });
            told.retainAll(status.progress().keySet());
            silentSince.keySet().retainAll(status.progress().keySet());
        } else {
            told.clear();
            silentSince.clear();
        }
        lookForLeader(now, status);
    }

    private void lookAt(NodeId member, ProgressView progress, long now) {
        if (progress.active()) {
            Long since = silentSince.remove(member);
            if (told.remove(member) && since != null) {
                log.answersAgain(member, seconds(now - since));
            }
            return;
        }
        long since = silentSince.computeIfAbsent(member, first -> now);
        if (now - since >= patienceNanos && !told.contains(member)) {
            told.add(member);
            log.doesNotAnswer(member, troubles.apply(member));
        }
    }

    private void lookForLeader(long now, Status status) {
        if (status.leader() != null || !status.configuration().members().contains(status.id())) {
            leaderlessSince = -1;
            leaderlessTold = -1;
            return;
        }
        if (leaderlessSince < 0) {
            leaderlessSince = now;
        }
        boolean isNews = leaderlessTold < 0 || now - leaderlessTold >= REMINDER_NANOS;
        if (now - leaderlessSince >= 2 * patienceNanos
                && isNews) { // longer than most elections and than a staggered cluster start
            leaderlessTold = now;
            List<String> reasons = new ArrayList<>();
            for (NodeId voter : status.configuration().quorum().voters()) {
                String trouble = voter.equals(status.id()) ? null : trouble(voter, now);
                if (trouble != null) {
                    reasons.add(trouble);
                }
            }
            log.hasNoLeader(seconds(now - leaderlessSince), reasons);
        }
    }

    /** Returns why a voter is unreachable, or null if it has responded recently. An open connection proves nothing. */
    private @Nullable String trouble(NodeId voter, long now) {
        String trouble = troubles.apply(voter);
        Long last = responded.get(voter);
        boolean isSilent = last == null || now - last > patienceNanos;
        return trouble == null && isSilent ? "no response from node " + voter : trouble;
    }

    private static long seconds(long nanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nanos);
    }
}
