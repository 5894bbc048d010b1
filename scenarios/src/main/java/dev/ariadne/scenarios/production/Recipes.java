package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Operator.Step;
import dev.ariadne.scenarios.oracle.Count;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The manual's recipes for creating a cluster and changing its members. */
final class Recipes {
    private final Deployment cluster;

    /** The peer ports of the nodes that have moved. A simulated machine has one IP address, so a node moves to another port. */
    private final Map<Server, Integer> ports = new LinkedHashMap<>();

    private List<Server> founders = List.of();
    private String founderAddresses = "";
    private int lastId;

    Recipes(Deployment cluster) {
        this.cluster = cluster;
    }

    String address(Server node) {
        return node.machine().name() + ":" + ports.getOrDefault(node, NodeServers.PEER_PORT);
    }

    String addresses(List<Server> nodes) {
        return nodes.stream().map(this::address).collect(Collectors.joining(","));
    }

    List<Server> founders() {
        return founders;
    }

    /** Starts a new cluster, whose nodes must have the IDs 1, 2, 3 and so on. */
    void found(List<Server> nodes) {
        founders = List.copyOf(nodes);
        founderAddresses = addresses(nodes);
        lastId = nodes.size();
        cluster.members.clear();
        cluster.members.addAll(nodes);
        cluster.servers.forgetElections();
        for (Server node : nodes) {
            configure(node, founderAddresses);
            node.machine().environment("ARIADNE_JOIN", "false");
            cluster.start(node, Membership.VOTER);
        }
    }

    private void configure(Server node, String members) {
        node.machine().environment("ARIADNE_CLUSTER", members).environment("ARIADNE_LISTEN", address(node));
    }

    /** Adds nodes on new machines until the cluster has its intended size. */
    void grow() {
        while (cluster.members.size() < cluster.settings.nodes()) {
            join(cluster.newMachine(), newId());
        }
    }

    int newId() {
        return ++lastId;
    }

    /** Adds a node with an empty directory, and waits for its promotion. */
    void join(Server node, int id) {
        add(node, id);
        cluster.start(node, Membership.JOINING);
        awaitPromotion(node);
    }

    /** Registers and configures a node with an empty directory, but does not start it. */
    void add(Server node, int id) {
        prepare(node, id);
        register(node, Step.add(id, address(node)));
    }

    /** Configures a joining node with an empty directory. */
    void prepare(Server node, int id) {
        node.replaceDirectory(id);
        cluster.signals.replaced(node);
        // Operators often copy the founders' configuration, which suffices while one of its addresses belongs to a
        // member.
        List<Server> listed = new ArrayList<>(cluster.unimpaired());
        boolean reachesMember =
                listed.stream().map(this::address).anyMatch(List.of(founderAddresses.split(","))::contains);
        listed.add(node);
        configure(node, reachesMember && cluster.draws.nextBoolean() ? founderAddresses : addresses(listed));
    }

    private void register(Server node, Step step) {
        cluster.record("registers node " + node.id() + " at " + address(node));
        cluster.perform(step);
        cluster.counts.add(Count.MEMBERSHIP_CHANGES, 1);
    }

    /** Waits until a joining node reports that it is a voter, and then sends clients to it. */
    void awaitPromotion(Server node) {
        cluster.perform(Step.awaitPromotion(node.id()), () -> node);
        cluster.counts.add(Count.MEMBERSHIP_CHANGES, 1);
        node.become(Membership.VOTER);
        cluster.members.add(node);
    }

    /** Removes a member. A node that is running must then exit by itself. */
    void remove(Server node) {
        remove(node, Step.remove(node.id()).call());
    }

    void remove(Server node, HttpCall request) {
        cluster.record("removes node " + node.id());
        if (node.isUp()) {
            node.become(Membership.LEAVING);
        }
        cluster.signals.removalRequested(node);
        cluster.perform(new Step(request, response -> response.status() == 204 || response.status() == 404));
        cluster.counts.add(Count.MEMBERSHIP_CHANGES, 1);
        cluster.members.remove(node);

        cluster.await(
                () -> !node.isUp(), () -> node.machine() + " does not exit after its removal: " + node.lastLine());
        node.become(Membership.DISABLED);
    }

    /** Removes a member, and lets its machine join again with an empty directory. */
    void replace(Server node) {
        remove(node);
        join(node, cluster.draws.nextBoolean() && !cluster.operator.hasPendingRemoval() ? node.id() : newId());
    }

    /** Stops a node, registers a new address for it, and starts it there with its list of members unchanged. */
    void move(Server node) {
        cluster.stop(node);
        register(node, Step.move(node.id(), nextAddress(node)));
        startAtNewAddress(node);
    }

    /** Moves a node that the majority needs: registers its new address by force while it runs, and then restarts it there. */
    void forceMove(Server node) {
        register(node, Step.forceMove(node.id(), nextAddress(node)));
        cluster.stop(node);
        startAtNewAddress(node);
    }

    private String nextAddress(Server node) {
        ports.put(node, ports.getOrDefault(node, NodeServers.PEER_PORT) + 1);
        return address(node);
    }

    private void startAtNewAddress(Server node) {
        node.machine().environment("ARIADNE_LISTEN", address(node));
        cluster.start(node, Membership.VOTER);
    }
}
