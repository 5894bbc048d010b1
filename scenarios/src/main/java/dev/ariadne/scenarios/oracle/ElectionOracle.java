package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.scenarios.cluster.Knob;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks terms, votes and elections.
 *
 * <ul>
 *   <li>ElectionSafety: each term has at most one leader over the whole run, and no other node sends leader messages in
 *       that term.
 *   <li>OneVote: a node votes for at most one candidate per term, and recovers its vote after a restart.
 *   <li>Elected: a leader has the votes of a quorum of its applied configuration. A joint configuration requires both
 *       majorities.
 *   <li>Eligible: a node does not start a campaign if its ID in the membership refers to another incarnation, or if it
 *       knows that its disk cannot store its vote.
 *   <li>TermMonotonic: the term of a running node never decreases. After a restart, a node's term is at least as high
 *       as every term in which it voted or acknowledged entries.
 *   <li>PreVote: no node adopts the term of a pre-vote request or of a granted pre-vote. With CheckQuorum, a leader
 *       never grants a pre-vote. A candidate campaigns only after a quorum has granted pre-votes for exactly that term.
 * </ul>
 */
final class ElectionOracle {
    private final GlobalView view;

    /** The leader of each term. */
    private final Map<Long, Integer> leaders = new TreeMap<>();

    /** Each node's votes by term. Kept across crashes. */
    private final Map<Integer, Map<Long, NodeId>> votes = new TreeMap<>();

    /** The highest term in which each node sent a vote or an acknowledgement. Kept across crashes. */
    private final Map<Integer, Long> promisedTerms = new TreeMap<>();

    /** The candidates for which votes were sent in each term, whether or not the votes arrived. */
    private final Map<Long, Set<NodeId>> votedFor = new TreeMap<>();

    /** The voters whose votes have arrived, by term and candidate. Includes nodes that were replaced after voting. */
    private final Map<Long, Map<NodeId, Set<NodeId>>> electors = new TreeMap<>();

    /** The voters whose granted pre-votes have arrived, by term and candidate. */
    private final Map<Long, Map<NodeId, Set<NodeId>>> preElectors = new TreeMap<>();

    /** The voters that have decided to grant a pre-vote, by term and candidate. */
    private final Map<Long, Map<NodeId, Set<NodeId>>> preVoteDecisions = new TreeMap<>();

    /** The term of the last granted pre-vote that each node received. */
    private final Map<Integer, Long> preVotes = new TreeMap<>();

    /** The nodes that may skip the pre-vote because their leader sent them TimeoutNow. */
    private final Set<Integer> handedOver = new TreeSet<>();

    ElectionOracle(GlobalView view) {
        this.view = view;
    }

    void up(int node, HardState recovered, Role role) {
        NodeView seen = view.node(node);
        seen.term = recovered.term();
        seen.role = role;
        long promised = promisedTerms.getOrDefault(node, 0L);
        view.require(
                seen.term >= promised,
                "TermMonotonic",
                node,
                "recovers term %s, but it voted or acknowledged entries in term %s",
                seen.term,
                promised);
        NodeId vote = votes(node).get(seen.term);
        view.require(
                vote == null || vote.equals(recovered.vote()),
                "OneVote",
                node,
                "recovers %s, but it voted for %s in that term",
                recovered,
                String.valueOf(vote));
    }

    /** Records that a node sent a vote or an acknowledgement in the given term. */
    void promising(int node, long term) {
        promisedTerms.merge(node, term, Math::max);
    }

    void down(int node) {
        view.node(node).term = 0;
    }

    /** Discards the node's votes. A new incarnation is not bound by the votes of the old one. */
    void wiping(int node) {
        votes(node).clear();
        promisedTerms.remove(node);
    }

    private Map<Long, NodeId> votes(int node) {
        return votes.computeIfAbsent(node, n -> new TreeMap<>());
    }

    void roleChanged(int node, RaftEvent.RoleChanged e) {
        NodeView seen = view.node(node);
        view.require(
                e.term() >= seen.term,
                "TermMonotonic",
                node,
                "moves back to term %s from term %s",
                e.term(),
                seen.term);
        seen.term = e.term();
        seen.role = e.role();
        if (e.role() == Role.CANDIDATE) {
            checkPreVoteQuorum(node, seen.configuration, e.term());
        }
        if (e.role() == Role.LEADER) {
            Integer other = leaders.putIfAbsent(e.term(), node);
            view.require(
                    other == null,
                    "ElectionSafety",
                    node,
                    "becomes leader of term %s, which node %s already led",
                    e.term(),
                    other);
            checkElected(node, seen.configuration, e.term());
            view.met(Situation.ELECTED_WHILE_JOINT, seen.configuration.isJoint());
            view.met(Situation.TWO_LEADERS, view.leaders() > 1);
        }
    }

    /** Called when a node starts a campaign. */
    void campaigns(int node) {
        RaftNode raft = view.cluster().raft(node);
        if (raft != null) {
            Contact member = raft.addresses().get(raft.id());
            long own = raft.identity().incarnation();
            view.require(
                    member == null || member.incarnation() == 0 || member.incarnation() == own,
                    "Eligible",
                    node,
                    "campaigns as incarnation %s, but the member is %s",
                    own,
                    String.valueOf(member));
            view.require(
                    !raft.isDiskFull() && !raft.isDiskHung(),
                    "Eligible",
                    node,
                    "campaigns although its disk is full or hung");
        }
    }

    private void checkPreVoteQuorum(int node, Configuration configuration, long term) {
        boolean skipsPreVote = handedOver.remove(node) || view.cluster().knobs().get(Knob.PRE_VOTE) == 0;
        if (!skipsPreVote) {
            NodeId candidate = NodeId.of(node);
            Set<NodeId> granted = electors(preElectors, term, candidate);
            granted.add(candidate);
            view.require(
                    Quorums.isMajority(configuration.voters(), granted::contains),
                    "PreVote",
                    node,
                    "campaigns in term %s, in which only %s of %s would vote for it",
                    term,
                    granted,
                    configuration.voters());
        }
    }

    /**
     * Counts the votes that the leader received, plus its own vote if that is durable. Does not use the Raft library's
     * quorum code, which is under test.
     */
    private void checkElected(int leader, Configuration configuration, long term) {
        NodeId candidate = NodeId.of(leader);
        Set<NodeId> cast = electors(electors, term, candidate);
        Image image = view.image(leader);
        if (image != null
                && image.hardState().term() == term
                && candidate.equals(image.hardState().vote())) {
            cast.add(candidate);
        }
        checkElectedByMajority(leader, term, cast, configuration.voters());
        if (configuration.isJoint()) {
            checkElectedByMajority(leader, term, cast, configuration.votersOutgoing());
        }
    }

    private void checkElectedByMajority(int leader, long term, Set<NodeId> cast, List<NodeId> voters) {
        int quorum = voters.size() / 2 + 1;
        view.require(
                voters.stream().filter(cast::contains).count() >= quorum,
                "Elected",
                leader,
                "leads term %s with the votes of %s, but needs %s of %s",
                term,
                cast,
                quorum,
                voters);
    }

    private static Set<NodeId> electors(Map<Long, Map<NodeId, Set<NodeId>>> all, long term, NodeId candidate) {
        return all.computeIfAbsent(term, t -> new TreeMap<>()).computeIfAbsent(candidate, c -> new TreeSet<>());
    }

    /** Called when a node sends a vote, or a vote request that implies a vote for itself. */
    void voting(int node, long term, NodeId candidate) {
        Set<NodeId> candidates = votedFor.computeIfAbsent(term, t -> new TreeSet<>());
        candidates.add(candidate);
        view.met(Situation.SPLIT_VOTE, candidates.size() > 1);
        promising(node, term);
        NodeId other = votes(node).putIfAbsent(term, candidate);
        view.require(
                other == null || other.equals(candidate),
                "OneVote",
                node,
                "votes for %s in term %s, but already voted for %s",
                candidate,
                term,
                other);
    }

    /** Called when a candidate receives a granted vote. */
    void voted(int candidate, RequestVoteResponse vote) {
        electors(electors, vote.term(), NodeId.of(candidate)).add(vote.from());
    }

    /** Called when a pre-candidate receives a granted pre-vote. */
    void preVoted(int candidate, RequestVoteResponse answer) {
        electors(preElectors, answer.term(), NodeId.of(candidate)).add(answer.from());
        preVotes.put(candidate, answer.term());
    }

    /** Called when a pre-candidate counts the pre-vote that it has just received. */
    void preVoteCounted(int candidate, NodeId voter, long term) {
        long inTerm = preVotes.getOrDefault(candidate, term + 1);
        view.require(
                voter.value() == candidate || inTerm == term + 1,
                "PreVote",
                candidate,
                "requests pre-votes for term %s, but counts a pre-vote from node %s for term %s",
                term + 1,
                voter,
                inTerm);
    }

    /** Called when a node adopts the higher term of a message. */
    void higherTermSeen(int node, Message message) {
        boolean asks = message instanceof RequestVote request && request.isPreVote();
        boolean grants = message instanceof RequestVoteResponse answer && answer.preVote() && answer.granted();
        view.require(!asks && !grants, "PreVote", node, "adopts the term of %s", message);
    }

    /** Called when a node decides to grant a pre-vote. The response waits for the disk, and the node may lead before it leaves. */
    void grantingPreVote(int node, RequestVote request) {
        boolean protectsLeader = view.cluster().knobs().get(Knob.CHECK_QUORUM) == 1;
        view.require(
                !(protectsLeader && view.node(node).leads()),
                "PreVote",
                node,
                "leads term %s but grants a pre-vote: %s",
                view.node(node).term,
                request);
        electors(preVoteDecisions, request.term(), request.from()).add(NodeId.of(node));
    }

    /** Called when a node sends a granted pre-vote, which must follow a decision that {@link #grantingPreVote} has checked. */
    void sendingPreVote(int node, RequestVoteResponse vote) {
        view.require(
                electors(preVoteDecisions, vote.term(), vote.to()).contains(vote.from()),
                "PreVote",
                node,
                "sends a pre-vote that it has not decided to grant: %s",
                vote);
    }

    /** Called when a node receives TimeoutNow and is about to campaign. */
    void askedToCampaign(int node, long term, NodeId by) {
        handedOver.add(node);
        Integer leader = leaders.get(term);
        view.require(
                leader != null && leader == by.value(),
                "Handover",
                node,
                "obeys TimeoutNow in term %s, whose leader is %s, although node %s sent it",
                term,
                String.valueOf(leader),
                by);
    }

    /** Called when a node sends a message that only a leader may send. */
    void leading(int node, Message message) {
        Integer leader = leaders.get(message.term());
        if (leader == null || leader != node) {
            String kind = message.getClass().getSimpleName();
            view.report(
                    "ElectionSafety",
                    node,
                    "sends " + kind + " as leader of term " + message.term() + ", whose leader is " + leader);
        }
    }
}
