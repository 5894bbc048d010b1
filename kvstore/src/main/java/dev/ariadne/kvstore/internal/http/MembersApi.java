package dev.ariadne.kvstore.internal.http;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Administration.ChangeMembers;
import dev.ariadne.kvstore.command.Administration.Promote;
import dev.ariadne.kvstore.command.Administration.TransferLeadership;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves the membership routes, which change one member at a time. This node first validates a request against its own
 * membership, which includes every change acknowledged before the request. The leader makes the final decision. The
 * member list comes from this node's local state and may be slightly out of date.
 */
final class MembersApi {
    private static final long ID_MAX = Integer.MAX_VALUE;
    private static final int READ_ATTEMPTS = 3;
    private static final Get ANY_KEY = new Get(Bytes.EMPTY);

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
     * Adds a node, or updates the address of an existing member. A new node always starts as a learner, because a voter
     * that never starts could block commits.
     *
     * @param toVote whether the leader promotes the new node automatically once it has caught up
     */
    CompletableFuture<ApiResponse> add(NodeId id, Bytes body, boolean toVote) {
        Address address = Address.parse(body.toUtf8().strip());
        return knowing(now -> {
            for (Map.Entry<NodeId, Contact> other : now.addresses().contacts().entrySet()) {
                if (!other.getKey().equals(id) && other.getValue().address().equals(address.toString())) {
                    return ApiResponse.line(409, "node " + other.getKey() + " already has the address " + address)
                            .atOnce();
                }
            }
            boolean isMember = now.configuration().members().contains(id);
            Contact known = now.addresses().get(id);
            boolean votesLater = isMember ? known != null && known.toVote() : toVote;
            return change(
                    isMember ? Kind.UPDATE : Kind.ADD_LEARNER, id, new Contact(address.toString(), 0, votesLater));
        });
    }

    CompletableFuture<ApiResponse> remove(NodeId id) {
        return knowing(now -> {
            if (!now.configuration().members().contains(id)) {
                return notMember(id);
            } else if (now.configuration().voters().equals(List.of(id))) {
                return ApiResponse.line(409, "node " + id + " is the last voter and cannot be removed")
                        .atOnce();
            }
            return change(Kind.REMOVE, id, null);
        });
    }

    /** Promotes a learner, if the leader finds that it has caught up. */
    CompletableFuture<ApiResponse> promote(NodeId id) {
        return knowing(now -> {
            if (!now.configuration().members().contains(id)) {
                return notMember(id);
            }
            return now.configuration().isVoter(id)
                    ? ApiResponse.NO_CONTENT.atOnce()
                    : OutcomeResponses.execute(backend, new Promote(id));
        });
    }

    /** Asks the leader to transfer leadership to the given voter. */
    CompletableFuture<ApiResponse> lead(NodeId id) {
        return knowing(now -> now.configuration().isVoter(id)
                ? OutcomeResponses.execute(backend, new TransferLeadership(id))
                : ApiResponse.line(409, "node " + id + " is not a voter, so it cannot become the leader")
                        .atOnce());
    }

    CompletableFuture<ApiResponse> list() {
        return told(now -> ApiResponse.json(describe(now)).atOnce());
    }

    /**
     * Performs a linearizable read first, so that the response is based on an up-to-date membership. If that read
     * fails, the request is rejected. A node that has missed a removal would otherwise treat the addition of that node as an update.
     */
    private CompletableFuture<ApiResponse> knowing(Function<Membership, CompletableFuture<ApiResponse>> answer) {
        return catchUp(READ_ATTEMPTS)
                .thenCompose(isCurrent -> isCurrent
                        ? told(answer)
                        : ApiResponse.unavailable("nothing was done: this node cannot confirm that it knows the"
                                        + " current membership; try again, or use another node")
                                .atOnce());
    }

    /** A local read fails at once during an election, so a forwarded read waits for a leader before the next attempt. */
    private CompletableFuture<Boolean> catchUp(int attempts) {
        return backend.readHere(ANY_KEY).thenCompose(local -> {
            if (local instanceof Outcome.Done || attempts == 1) {
                return CompletableFuture.completedFuture(local instanceof Outcome.Done);
            }
            return backend.execute(ANY_KEY)
                    .thenCompose(forwarded -> forwarded instanceof Outcome.Done
                            ? catchUp(attempts - 1)
                            : CompletableFuture.completedFuture(false));
        });
    }

    /** Responds based on this node's local membership. */
    private CompletableFuture<ApiResponse> told(Function<Membership, CompletableFuture<ApiResponse>> answer) {
        return backend.membership()
                .thenCompose(known -> known.map(answer)
                        .orElseGet(() -> ApiResponse.unavailable(
                                        "this node does not currently know the cluster membership")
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

    private CompletableFuture<ApiResponse> change(Kind kind, NodeId id, @Nullable Contact contact) {
        AddressBook contacts = contact == null ? AddressBook.EMPTY : AddressBook.of(id, contact);
        return OutcomeResponses.execute(
                backend, new ChangeMembers(Transition.AUTO, List.of(new Single(kind, id)), contacts));
    }

    private static CompletableFuture<ApiResponse> notMember(NodeId id) {
        return ApiResponse.line(404, "node " + id + " is not a member").atOnce();
    }
}
