package dev.ariadne.kvstore.internal.http;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Administration.ChangeMember;
import dev.ariadne.kvstore.command.Administration.ChangeMembers;
import dev.ariadne.kvstore.command.Administration.Promote;
import dev.ariadne.kvstore.command.Administration.TransferLeadership;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange;
import dev.ariadne.raft.node.MemberChange.Add;
import dev.ariadne.raft.node.MemberChange.Move;
import dev.ariadne.raft.node.MemberChange.Objection;
import dev.ariadne.raft.node.MemberChange.Remove;
import dev.ariadne.raft.node.VoterChanges;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves the membership routes, which change one member at a time. This node first validates a request against its own
 * membership, which includes every change acknowledged before the request. The leader makes the final decision. The
 * member list comes from this node's local state and may be slightly out of date.
 */
final class MembersApi {
    private static final long ID_MAX = Integer.MAX_VALUE;

    /** An entity tag has at most 18 digits, like a revision. */
    private static final long TAG_MAX = 999_999_999_999_999_999L;

    private final HttpApi.Backend backend;

    MembersApi(HttpApi.Backend backend) {
        this.backend = backend;
    }

    /**
     * Parses a node ID. As in raftexample, the ID may be hexadecimal.
     *
     * @throws IllegalArgumentException if the text is not a valid node ID
     */
    static NodeId id(String text) {
        checkArgument(text.matches("0[xX][0-9a-fA-F]{1,15}|[0-9]{1,15}"), "'%s' is not a valid node ID", text);
        boolean isHexadecimal = text.startsWith("0x") || text.startsWith("0X");
        long id = isHexadecimal ? Long.parseLong(text.substring(2), 16) : Long.parseLong(text);
        checkArgument(id >= 1 && id <= ID_MAX, "a node ID must be between 1 and %s, not %s", ID_MAX, text);
        return NodeId.of(id);
    }

    /**
     * Adds a node. A new node always starts as a learner, because a voter that never starts could block commits.
     *
     * @param toVote whether the leader promotes the new node automatically once it has caught up
     */
    CompletableFuture<ApiResponse> add(NodeId id, Bytes body, boolean toVote, TagConditions conditions) {
        MemberChange addition = new Add(id, new Contact(address(body), 0, toVote));
        return knowing((now, deadline) -> change(deadline, now, addition, conditions, false));
    }

    /** Changes the address of a member. A forced move may end the quorum until the member runs at that address. */
    CompletableFuture<ApiResponse> move(NodeId id, Bytes body, boolean forced, TagConditions conditions) {
        String address = address(body);
        return knowing(
                (now, deadline) -> change(deadline, now, moveOf(now, id, address, conditions), conditions, forced));
    }

    /** A conditional move names the contact for which this node has checked the conditions, so that the leader can detect a later change. */
    private static Move moveOf(Membership now, NodeId id, String address, TagConditions conditions) {
        return new Move(
                id, address, conditions.isEmpty() ? null : now.addresses().get(id));
    }

    /** Adds a node, or moves it if it is a member. */
    CompletableFuture<ApiResponse> addOrMove(NodeId id, Bytes body, boolean toVote, TagConditions conditions) {
        String address = address(body);
        return knowing((now, deadline) -> change(
                deadline,
                now,
                isMember(now, id) ? moveOf(now, id, address, conditions) : new Add(id, new Contact(address, 0, toVote)),
                conditions,
                false));
    }

    /** Removes the incarnation that this node sees, so that a delay on the way to the leader cannot affect its replacement. */
    CompletableFuture<ApiResponse> remove(NodeId id, TagConditions conditions) {
        return knowing((now, deadline) -> {
            Contact contact = now.addresses().get(id);
            long seen = contact == null ? 0 : contact.incarnation();
            boolean mayStillJoin = seen == 0 && conditions.isEmpty();
            return change(
                    deadline,
                    now,
                    new Remove(id, mayStillJoin ? OptionalLong.empty() : OptionalLong.of(seen)),
                    conditions,
                    false);
        });
    }

    CompletableFuture<ApiResponse> get(NodeId id) {
        return knowing((now, deadline) -> isMember(now, id)
                ? ApiResponse.json(describe(
                                id, now.configuration(), now.addresses().get(id)))
                        .with(TagConditions.ETAG, TagConditions.tag(tag(now, id)))
                        .atOnce()
                : notMember(id));
    }

    /**
     * Validates the addresses that a binary request would store.
     *
     * @throws IllegalArgumentException if an address is invalid
     */
    static void checkAddresses(KvRequest.Body request) {
        if (request instanceof ChangeMembers members) {
            members.contacts().contacts().values().forEach(contact -> address(contact.address()));
        } else if (request instanceof ChangeMember one && one.change() instanceof Add add) {
            address(add.contact().address());
        } else if (request instanceof ChangeMember one && one.change() instanceof Move move) {
            address(move.address());
        }
    }

    private static String address(Bytes body) {
        return address(body.toUtf8().strip());
    }

    private static String address(String text) {
        Address address = Address.parse(text);
        checkArgument(address.port() != 0, "other nodes cannot connect to %s; choose a port other than 0", address);
        return address.toString();
    }

    private static boolean isMember(Membership now, NodeId id) {
        return now.configuration().members().contains(id);
    }

    /** Returns the entity tag of a member, which changes with its incarnation and its address, or 0 for a non-member. */
    private static long tag(Membership now, NodeId id) {
        Contact contact = now.addresses().get(id);
        String identity = contact == null ? "" : contact.incarnation() + " " + contact.address();
        return isMember(now, id)
                ? 1
                        + Math.floorMod(
                                Hashing.sha256().hashUnencodedChars(identity).asLong(), TAG_MAX)
                : 0;
    }

    /** Promotes a learner, if the leader finds that it has caught up. */
    CompletableFuture<ApiResponse> promote(NodeId id) {
        return knowing((now, deadline) -> {
            if (!isMember(now, id)) {
                return notMember(id);
            }
            return now.configuration().isVoter(id)
                    ? ApiResponse.NO_CONTENT.atOnce()
                    : OutcomeResponses.execute(deadline, new Promote(id));
        });
    }

    /** Asks the leader to transfer leadership to the given voter. */
    CompletableFuture<ApiResponse> lead(NodeId id) {
        return knowing((now, deadline) -> now.configuration().isVoter(id)
                ? OutcomeResponses.execute(deadline, new TransferLeadership(id))
                : ApiResponse.line(
                                409,
                                "node " + id
                                        + " is not a voter, so it cannot become the leader; choose a voter from /v1/members")
                        .atOnce());
    }

    CompletableFuture<ApiResponse> list() {
        return told(now -> ApiResponse.json(describe(now)).atOnce());
    }

    /**
     * Performs a linearizable read first, so that the response is based on an up-to-date membership. If that read
     * fails, the request is rejected. A node that has missed a removal would otherwise treat the addition of that node as an update.
     */
    private CompletableFuture<ApiResponse> knowing(
            BiFunction<Membership, Deadline, CompletableFuture<ApiResponse>> answer) {
        Deadline deadline = new Deadline(backend);
        return deadline.catchUp()
                .thenCompose(isCurrent -> isCurrent
                        ? told(now -> answer.apply(now, deadline))
                        : ApiResponse.unavailable("nothing was done: this node cannot confirm that it knows the"
                                        + " current membership; try again, or use another node")
                                .atOnce());
    }

    /** Responds based on this node's local membership. */
    private CompletableFuture<ApiResponse> told(Function<Membership, CompletableFuture<ApiResponse>> answer) {
        return backend.membership()
                .thenCompose(known -> known.map(answer)
                        .orElseGet(() -> ApiResponse.unavailable(
                                        "this node does not currently know the cluster membership; use another node")
                                .atOnce()));
    }

    private static JsonObject describe(Membership now) {
        Configuration configuration = now.configuration();
        JsonArray members = new JsonArray();
        configuration
                .members()
                .forEach(id ->
                        members.add(describe(id, configuration, now.addresses().get(id))));
        JsonObject json = new JsonObject();
        json.addProperty("leader", now.leader() == null ? null : now.leader().value());
        json.addProperty("joint", configuration.isJoint());
        json.add("members", members);
        return json;
    }

    private static JsonObject describe(NodeId id, Configuration configuration, @Nullable Contact contact) {
        JsonObject json = new JsonObject();
        json.addProperty("id", id.value());
        json.addProperty("role", configuration.isVoter(id) ? "voter" : "learner");
        json.addProperty("address", contact == null ? null : contact.address());
        json.addProperty("joined", contact != null && contact.incarnation() != 0);
        return json;
    }

    private CompletableFuture<ApiResponse> change(
            Deadline deadline, Membership now, MemberChange request, TagConditions conditions, boolean forced) {
        NodeId id = request.member();
        Objection objection = request.objection(now.configuration(), now.addresses());
        if (objection != null) {
            return OutcomeResponses.ofObjection(objection).atOnce();
        } else if (!conditions.holdFor(tag(now, id))) {
            return ApiResponse.line(
                            412,
                            "nothing was changed: the condition does not hold for node " + id
                                    + "; check with GET /v1/members/" + id
                                    + " whether it has been added, moved or replaced")
                    .atOnce();
        }
        VoterChanges.Change change = request.toChange(now.addresses());
        var operation = new ChangeMember(
                request, forced, new ChangeMembers(change.transition(), change.changes(), change.contacts()));
        return deadline.execute(operation).thenApply(outcome -> {
            if (request instanceof Move
                    && outcome instanceof Outcome.Done done
                    && done.result() instanceof Result.NoMajority none) {
                return ApiResponse.line(
                        409,
                        "node " + id + " is already a member, and was not moved: "
                                + VoterChanges.noMajority(none.missing())
                                + ". To accept an outage until the node runs at the new address, use POST /v1/members/"
                                + id + "/move?force");
            }
            return OutcomeResponses.of(operation, outcome);
        });
    }

    private static CompletableFuture<ApiResponse> notMember(NodeId id) {
        return ApiResponse.line(404, "node " + id + " is not a member; check the ID against /v1/members")
                .atOnce();
    }
}
