package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.Response;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The members of a cluster, by their IDs. */
record MemberList(SortedMap<Integer, Listed> byId) {
    record Listed(String address, boolean isVoter) {
        @Override
        public String toString() {
            return (isVoter ? "voter at " : "learner at ") + address;
        }
    }

    /** Parses a successful response to {@code GET /v1/members}. */
    static MemberList of(Response response) {
        SortedMap<Integer, Listed> byId = new TreeMap<>();
        Response.objects(response.json(), "members")
                .forEach(member -> byId.put(
                        (int) Response.number(member, "id"),
                        new Listed(String.valueOf(member.get("address")), "voter".equals(member.get("role")))));
        return new MemberList(byId);
    }

    /** Returns the nodes that the operator regards as members, with the addresses at which they really listen. */
    static MemberList intended(Deployment cluster) {
        SortedMap<Integer, Listed> byId = new TreeMap<>();
        cluster.members.forEach(node -> byId.put(node.id(), new Listed(cluster.recipes.address(node), true)));
        return new MemberList(byId);
    }

    @Nullable
    Listed get(int id) {
        return byId.get(id);
    }

    List<Integer> voters() {
        return byId.entrySet().stream()
                .filter(member -> member.getValue().isVoter)
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public String toString() {
        return byId.toString();
    }
}
