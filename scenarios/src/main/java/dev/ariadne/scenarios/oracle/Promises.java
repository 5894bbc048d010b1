package dev.ariadne.scenarios.oracle;

import com.google.common.collect.ImmutableMap;
import java.util.Map;

/** Describes each oracle's invariant in one sentence, for failure reports. */
public final class Promises {
    private static final ImmutableMap<String, String> SENTENCES = ImmutableMap.ofEntries(
            Map.entry("AckStays", "An acknowledged entry stays on the node's disk until a later leader replaces it."),
            Map.entry(
                    "Acknowledged",
                    "An acknowledged write takes effect exactly once, and a rejected write never does."),
            Map.entry("AcknowledgedTold", "A follower acknowledges only entries that its leader has sent or matched."),
            Map.entry(
                    "Administration",
                    "An administrative request does what its response says, and ends no working quorum unless it is forced."),
            Map.entry("Agreement", "After all faults end, all servers converge to the same state."),
            Map.entry("Answered", "Every response to a client reflects committed entries and matches the model."),
            Map.entry("Answers", "After all faults end, clients get responses."),
            Map.entry(
                    "AutomaticHandover",
                    "Among equally sick nodes, the automatic handover makes the service no worse."),
            Map.entry(
                    "Backpressure",
                    "A leader rejects a command as busy only if its queue or its limit of uncommitted bytes is exhausted."),
            Map.entry("Backup", "A backup holds the state at its revision and can be restored."),
            Map.entry("CatchUp", "A follower catches up in three times the time that its link needs for the data."),
            Map.entry("CheckQuorum", "A leader steps down if no quorum responds for two election timeouts."),
            Map.entry("Chunks", "A follower reports only the snapshot bytes that it has received."),
            Map.entry("ClientIsolation", "No client can make the requests of another client fail permanently."),
            Map.entry("CommitMonotonic", "A node's commit index never decreases."),
            Map.entry("CommitTold", "A follower commits only entries that its leader reported as committed."),
            Map.entry("CommittedStays", "A committed entry is never removed or replaced on any node."),
            Map.entry("Deadline", "An operation of a Java client ends when its timeout expires."),
            Map.entry("Durability", "Data that is visible on all servers survives when all servers are killed."),
            Map.entry(
                    "DurableCommit", "A leader commits only at an entry of its own term that is durable on a quorum."),
            Map.entry("DurablePromise", "A vote or an acknowledgement is on the disk before it leaves the node."),
            Map.entry("Elected", "A leader has the votes of a quorum."),
            Map.entry("ElectionSafety", "A term has at most one leader, and no other node acts as its leader."),
            Map.entry(
                    "Eligible",
                    "A node campaigns only as the member's own incarnation, and only with a writable disk."),
            Map.entry(
                    "FreshRead",
                    "A read sees every entry that was committed on any node before the read was requested."),
            Map.entry(
                    "Handover",
                    "A leader transfers leadership only to a voter that has its whole log, and appends nothing meanwhile."),
            Map.entry("Identifiers", "No revision or session ID is issued twice, even after restores."),
            Map.entry("LeaderAppendOnly", "A leader only appends to its log and never overwrites entries."),
            Map.entry("LeaderCompleteness", "A new leader has all entries committed in earlier terms."),
            Map.entry("LeaderVotes", "Only a voter of the current configuration becomes leader."),
            Map.entry("Linearizability", "Some order of the clients' operations explains all of their results."),
            Map.entry("Liveness", "A healthy quorum serves clients, and all healthy nodes agree in the end."),
            Map.entry("Log", "A disk holds every transaction that precedes its last one."),
            Map.entry("LogKept", "After its tail is overwritten, a log returns the new entries."),
            Map.entry(
                    "LogMatching",
                    "Logs have no gaps, and entries with the same index and term have the same predecessors."),
            Map.entry("Match", "The entries up to a follower's match index are durable on that follower."),
            Map.entry("Membership", "A node's configuration is the result of the changes that it has applied."),
            Map.entry(
                    "NewCluster",
                    "Any majority of the disks is enough to start a new cluster with all committed entries."),
            Map.entry("NewestSnapshot", "A restart uses the newest snapshot on the disk."),
            Map.entry("NextStep", "The rejection of an administrative request names a next step."),
            Map.entry("NoCrash", "A node stops only because of a disk fault."),
            Map.entry("OneChange", "A membership change begins only after the previous change is applied."),
            Map.entry("OneVote", "A node votes at most once per term, even across restarts."),
            Map.entry("Overlap", "Any two quorums of consecutive configurations share a voter."),
            Map.entry("Patience", "A node that has granted a vote waits before it campaigns itself."),
            Map.entry("PlannedHandover", "A planned change of the leader stops writes for at most 0.3 s."),
            Map.entry("PreVote", "A pre-vote changes no term and never deposes a live leader."),
            Map.entry("ReadNames", "A node never uses the same ReadIndex context twice."),
            Map.entry("ReadQuorum", "A read is served only after a quorum has confirmed the leader."),
            Map.entry("Readiness", "A node whose disk hangs does not report that it is ready."),
            Map.entry("Recipe", "The commands of the manual's recipes succeed."),
            Map.entry("Recovery", "A disk is recoverable after any power failure."),
            Map.entry("Reply", "Every response matches its request."),
            Map.entry("Resources", "An idle cluster has no waiting requests and no lagging followers."),
            Map.entry("Responds", "A node responds exactly once to every request, unless it crashes first."),
            Map.entry("Revisions", "The revisions in all responses describe one sequence of changes."),
            Map.entry("Signals", "A node's readiness, status, metrics, watches and log agree with its real state."),
            Map.entry("Simulator", "The simulator throws no exception during a run."),
            Map.entry("Snapshot", "A snapshot holds the state at its last entry and is identical on every node."),
            Map.entry("SplitBrain", "A node with a wrong directory does not serve once a member can reach it."),
            Map.entry("Stability", "A healthy, idle cluster keeps its leader and its term."),
            Map.entry("StableLeader", "Slow nodes and large commands cause no series of elections."),
            Map.entry("Starts", "A server can restart from the files that it wrote."),
            Map.entry(
                    "StateMachineSafety",
                    "A node applies only committed entries, in order, and each request takes effect once."),
            Map.entry("TermMonotonic", "A node's term never decreases."),
            Map.entry("Termination", "Every run terminates."),
            Map.entry("Throughput", "A sick minority halves the throughput for at most 10 s."),
            Map.entry(
                    "Transactions",
                    "A transaction has the same effect everywhere, and follows all transactions known when it was requested."),
            Map.entry("Uncaught", "No thread of a server ends with an exception or a failed assertion."));

    private Promises() {}

    /** Returns the oracle's description, or an empty string if it has none, as with assertions defined by tests. */
    public static String of(String oracle) {
        return SENTENCES.getOrDefault(oracle, "");
    }
}
