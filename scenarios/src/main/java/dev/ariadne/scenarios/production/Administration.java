package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Operator;
import dev.ariadne.scenarios.machines.store.PacedWriter;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.sim.harness.Simulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The oracle for administrative requests. It sends requests to a cluster with a working quorum, and compares the members before and after them. A
 * request must do exactly what its response says, must leave a working quorum, and must name a next step if it is rejected.
 */
final class Administration {
    /**
     * A request as it travels through the network, where it can be delayed and duplicated.
     *
     * @param meant for a conditional removal, the machine and directory of the node that the operator wants to remove; otherwise empty
     */
    record Message(AdminRequest request, HttpCall call, String meant) {
        Message(AdminRequest request) {
            this(request, request.call(), "");
        }
    }

    private record Exchange(Message message, Response response) {
        @Override
        public String toString() {
            return "'" + message.request + "' got " + response;
        }
    }

    private final Deployment cluster;

    /** The nodes that are down or cut off. */
    private final List<Server> unavailable;

    /** The requests without a definite response, which may still take effect. */
    private final List<AdminRequest> indeterminate = new ArrayList<>();

    private MemberList listed;

    Administration(Deployment cluster, List<Server> unavailable) {
        this.cluster = cluster;
        this.unavailable = unavailable;
        listed = MemberList.intended(cluster);
    }

    MemberList listed() {
        return listed;
    }

    /** Returns whether a request about the given ID may still take effect. */
    boolean isInDoubt(int id) {
        return indeterminate.stream().anyMatch(request -> request.id() == id);
    }

    /** Returns a removal that applies only to the current incarnation of a member. */
    Message conditionalRemoval(Server node) {
        AdminRequest request = new AdminRequest(AdminRequest.Verb.REMOVE, node.id(), "");
        Response member = cluster.request(
                "GET",
                Operator.path(node.id()),
                Bytes.EMPTY,
                response -> response.status() == 200 || response.status() == 404);
        return member.status() == 404
                ? new Message(request)
                : new Message(request, request.call().withHeader("If-Match", member.tag()), identity(node));
    }

    private static String identity(Server node) {
        return node.machine() + node.directory();
    }

    Optional<Server> member(int id) {
        return cluster.members.stream().filter(node -> node.id() == id).findFirst();
    }

    /** Sends messages concurrently, and checks their effect. Messages about the same ID must be equal. */
    void deliver(List<Message> messages) {
        List<Exchange> exchanges = new ArrayList<>();
        for (Message message : messages) {
            if (message.request.verb() == AdminRequest.Verb.REMOVE) {
                member(message.request.id()).filter(Server::isUp).ifPresent(node -> node.become(Membership.LEAVING));
                member(message.request.id()).ifPresent(cluster.signals::removalRequested);
            }
            cluster.send(
                    receiver(),
                    message.call,
                    Operator.TIMEOUT,
                    response -> exchanges.add(new Exchange(message, response)));
        }
        Simulator.of(cluster.sim).runUntil(() -> exchanges.size() == messages.size(), Deployment.STEP_MAX);
        exchanges.forEach(this::checkResponse);
        if (messages.stream().anyMatch(message -> message.request.verb() == AdminRequest.Verb.REMOVE)) {
            Monitor.visitNow(cluster, cluster.leader()); // the periodic visits rarely fall into a removal
        }
        MemberList before = listed;
        refresh(exchanges.toString());
        for (Server node : cluster.members) {
            if (listed.get(node.id()) != null) {
                cluster.signals.confirmMember(node);
            }
            if (indeterminate.contains(new AdminRequest(AdminRequest.Verb.REMOVE, node.id(), ""))) {
                cluster.signals.removalRequested(node);
            }
        }
        Set<Integer> ids = new TreeSet<>(before.byId().keySet());
        ids.addAll(listed.byId().keySet());
        messages.forEach(message -> ids.add(message.request.id()));
        ids.forEach(id -> checkEffect(id, before, exchanges));
        require(
                2 * working().size() > listed.voters().size(),
                () -> "after " + exchanges + ", no majority of the voters works: " + listed);
        require(
                listed.byId().values().stream()
                                .map(MemberList.Listed::address)
                                .distinct()
                                .count()
                        == listed.byId().size(),
                () -> "after " + exchanges + ", two members have the same address: " + listed);
        retireRemovedNodes(before);
    }

    /** Only the leader of the service on {@code Replica} accepts changes, so it gets most requests. */
    private Server receiver() {
        Server leader = cluster.servers.on(cluster.servers.leader().orElseThrow());
        boolean usesLeader = leader.isUp() && cluster.draws.nextInt(cluster.runsStore ? 2 : 8) > 0;
        return usesLeader ? leader : cluster.any(working());
    }

    /** Returns the voters that are available, and are registered with their real addresses. A sole voter needs no address. */
    List<Server> working() {
        return cluster.members.stream().filter(node -> works(node, listed)).toList();
    }

    private boolean works(Server node, MemberList members) {
        boolean isReachable = new MemberList.Listed(cluster.recipes.address(node), true).equals(members.get(node.id()));
        return !unavailable.contains(node) && (isReachable || members.voters().equals(List.of(node.id())));
    }

    private void checkResponse(Exchange exchange) {
        cluster.record(exchange.toString());
        if (exchange.response.isIndeterminate()) {
            indeterminate.add(exchange.message.request);
        } else if (exchange.response.status() >= 400) {
            cluster.check("NextStep", AdminRequest.namesNextStep(exchange.response), exchange::toString);
            cluster.reached(Condition.REQUEST_REJECTED, true);
            cluster.reached(
                    Condition.QUORUM_PROTECTED, exchange.response.toString().contains("majority"));
        }
    }

    /** Requires that the cluster still commits a write, and reads the members from the leader afterwards. */
    void refresh(String cause) {
        long start = cluster.now();
        while (true) {
            Server leader = cluster.servers.on(cluster.servers.leader().orElseThrow());
            Response write = cluster.send(leader, "PUT", "/v1/kv/quorum", Bytes.utf8("works"), Duration.ofSeconds(1));
            Response members = write.status() == 204 ? cluster.get(leader, "/v1/members") : write;
            if (members.status() == 200 && cluster.hasApplied(leader, write.revision())) {
                listed = MemberList.of(members);
                return;
            }
            require(
                    cluster.since(start).compareTo(PacedWriter.HALVED_MAX) < 0,
                    () -> "the writes have stopped after " + cause);
            cluster.sim.runFor(Deployment.RETRY_PAUSE);
        }
    }

    private void checkEffect(int id, MemberList before, List<Exchange> exchanges) {
        Optional<Message> accepted = exchanges.stream()
                .filter(exchange -> exchange.message.request.id() == id && exchange.response.status() == 204)
                .map(Exchange::message)
                .findFirst();
        String meant = accepted.map(Message::meant).orElse("");
        require(
                meant.isEmpty()
                        || member(id).stream().allMatch(node -> identity(node).equals(meant)),
                () -> "a delayed removal of an earlier node " + id + " has removed its replacement");
        boolean isExplained = accepted.isPresent()
                ? accepted.get().request.explains(before.get(id), listed.get(id))
                : Objects.equals(before.get(id), listed.get(id));
        require(
                isExplained || isInDoubt(id),
                () -> "the members were " + before + ", and after " + exchanges + " they are " + listed);
    }

    private void retireRemovedNodes(MemberList before) {
        for (Server node : List.copyOf(cluster.members)) {
            if (!listed.voters().contains(node.id())) {
                cluster.members.remove(node);
                cluster.counts.add(Count.MEMBERSHIP_CHANGES, 1);
                cluster.await(
                        () -> !node.isUp() || !works(node, before),
                        () -> node.machine() + " does not exit after its removal");
                cluster.kill(node);
            } else if (node.isUp() && !isInDoubt(node.id())) {
                node.become(Membership.VOTER);
            }
        }
    }

    private void require(boolean condition, Supplier<String> failure) {
        cluster.check("Administration", condition, failure);
    }
}
