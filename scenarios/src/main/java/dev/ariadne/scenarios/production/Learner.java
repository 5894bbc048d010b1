package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Operator;
import dev.ariadne.scenarios.machines.store.Operator.Step;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.sim.nemesis.Fault;
import java.time.Duration;
import java.util.List;

/**
 * Takes a new node through every membership request: it joins as a learner, moves, is promoted, leads, and is removed. As a learner, it must serve
 * current reads, but must neither become a voter by itself nor count for a quorum.
 */
final class Learner implements Situation {
    private static final String KEY = "/v1/kv/learned";

    /** Two such requests end before the leader notices that it has lost its quorum. */
    private static final Duration PATIENCE = Duration.ofMillis(300);

    private enum Removal {
        CONDITIONAL,
        /** Only the store has this route. */
        RAFTEXAMPLE
    }

    private final Removal removal;

    Learner(Parameters parameters) {
        removal = parameters.choice("removal", Removal.class);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return List.of(Overlap.LEADER_FAULTS, Overlap.RESETS);
    }

    @Override
    public void perform(Deployment cluster) {

        Server node = cluster.newMachine();
        int id = cluster.recipes.newId();
        cluster.recipes.prepare(node, id);
        long start = cluster.now();
        ServiceLevel.whenHealthy(cluster);
        cluster.start(node, Membership.DISABLED);
        cluster.expectFailure(
                node, start, "an ID that the cluster does not know", "not a member yet|no member responded");

        perform(
                cluster,
                new AdminRequest(AdminRequest.Verb.ADD_LEARNER, id, cluster.recipes.address(node)).call(),
                204);
        String tagBeforeJoin = tag(cluster, id);
        cluster.start(node, Membership.JOINING);
        cluster.awaitReady(node);
        cluster.recipes.move(node);
        long revision = perform(cluster, new HttpCall("PUT", KEY, Bytes.utf8("written")), 204)
                .revision();
        Response read = cluster.perform(new Step(HttpCall.get(KEY), Learner::isDefinite), () -> node);
        cluster.check(
                "FreshRead",
                read.revision() >= revision,
                () -> "the learner missed the write with revision " + revision + ": " + read);
        checkQuorum(cluster);

        perform(cluster, Step.lead(id).call(), 409);
        cluster.perform(new Step(Step.remove(id).call().withHeader("If-Match", tagBeforeJoin), Learner::isDefinite));
        MemberList listed = MemberList.of(perform(cluster, HttpCall.get("/v1/members"), 200));
        cluster.check(
                "Administration",
                listed.get(id) != null && !listed.voters().contains(id),
                () -> "node " + id + " must still be a learner, but the members are " + listed);

        cluster.perform(new Step(
                new AdminRequest(AdminRequest.Verb.PROMOTE, id, "").call(), response -> response.status() == 204));
        cluster.recipes.awaitPromotion(node);
        cluster.perform(Step.lead(id));
        cluster.recipes.remove(
                node,
                removal == Removal.RAFTEXAMPLE && cluster.runsStore
                        ? new HttpCall("DELETE", "/" + id, Bytes.EMPTY)
                        : Step.remove(id).call().withHeader("If-Match", tag(cluster, id)));
        if (cluster.runsStore) {
            checkAbsentNode(cluster, cluster.recipes.address(node));
        }
    }

    /** Adds and removes a node that never starts, through the routes of raftexample. It must not get a vote. */
    private static void checkAbsentNode(Deployment cluster, String address) {
        int id = cluster.recipes.newId();
        perform(cluster, new HttpCall("POST", "/" + id, Bytes.utf8("http://" + address)), 204);
        Response member = perform(cluster, HttpCall.get(Operator.path(id)), 200);
        cluster.check(
                "Administration",
                "learner".equals(member.json().get("role")),
                () -> "a node that never ran is listed as " + member);
        cluster.perform(new Step(new HttpCall("DELETE", "/" + id, Bytes.EMPTY), Learner::isDefinite));
        perform(cluster, HttpCall.get(Operator.path(id)), 404);
    }

    /** Leaves the leader one voter short of a majority, while it still reaches the learner. */
    private static void checkQuorum(Deployment cluster) {
        ServiceLevel.whenHealthy(cluster);
        Server leader = cluster.leader();
        List<Fault.Direction> links = cluster.linksOf(cluster.followers().subList(0, (cluster.members.size() + 1) / 2));
        links.forEach(link -> cluster.sim.network().cut(link.from(), link.to()));
        for (HttpCall call : List.of(HttpCall.get(KEY), new HttpCall("PUT", KEY, Bytes.utf8("alone")))) {
            Response response = cluster.send(leader, call, PATIENCE);
            cluster.check(
                    "Quorum",
                    response.status() / 100 != 2,
                    () -> leader.machine() + " served a " + call.method() + " without a majority of the voters");
        }
        links.forEach(link -> cluster.sim.network().mend(link.from(), link.to()));
    }

    private static String tag(Deployment cluster, int id) {
        return perform(cluster, HttpCall.get(Operator.path(id)), 200).tag();
    }

    /** Repeats a request until it gets a definite response, which must have the given status. */
    private static Response perform(Deployment cluster, HttpCall call, int status) {
        Response response = cluster.perform(new Step(call, Learner::isDefinite));
        cluster.check(
                "Administration",
                response.status() == status,
                () -> call.method() + " " + call.target() + " got " + response + " instead of " + status);
        return response;
    }

    private static boolean isDefinite(Response response) {
        return response.status() >= 200 && response.status() < 500;
    }
}
