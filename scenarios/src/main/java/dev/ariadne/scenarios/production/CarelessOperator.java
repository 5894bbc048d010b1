package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Operator.Step;
import dev.ariadne.scenarios.production.AdminRequest.Verb;
import dev.ariadne.scenarios.production.Administration.Message;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/**
 * Generates administrative requests with plausible wrong arguments, while a minority may be unavailable. Some requests overlap, and the network
 * delivers copies of some requests much later. The operator must finally be able to undo all mistakes. {@link Administration} checks each step.
 */
final class CarelessOperator implements Situation {
    private static final Duration PAUSE_MAX = Duration.ofMillis(300);

    /** The requests that must be safe in any state. */
    private static final List<Verb> VERBS = List.copyOf(EnumSet.complementOf(EnumSet.of(Verb.FORCE_MOVE)));

    private enum Trouble {
        NONE,
        FOLLOWER_DOWN,
        LEADER_DOWN,
        FOLLOWER_CUT_OFF,
        LEADER_CUT_OFF
    }

    private final Trouble trouble;
    private final int requests;

    CarelessOperator(Parameters parameters) {
        trouble = parameters.choice("trouble", Trouble.class);
        requests = parameters.number("requests", 16, 32);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return List.of(Overlap.RESETS);
    }

    @Override
    public void perform(Deployment cluster) {
        ServiceLevel.whenHealthy(cluster);
        new Shift(cluster).work();
    }

    /** The state of the operator during one situation. */
    private final class Shift {
        private final Deployment cluster;
        private final Draws draws;
        private final List<Server> nodes;
        private final List<Integer> newIds;
        private final List<Server> unavailable = new ArrayList<>();
        private final List<Fault.Direction> cuts = new ArrayList<>();
        private final List<Message> delayed = new ArrayList<>();
        private final Administration administration;

        Shift(Deployment cluster) {
            this.cluster = cluster;
            draws = cluster.draws;
            nodes = List.copyOf(cluster.members);
            newIds = List.of(cluster.recipes.newId(), cluster.recipes.newId());
            administration = new Administration(cluster, unavailable);
        }

        void work() {
            startTrouble();
            for (int i = 0; i < requests; i++) {
                cluster.sim.runFor(Duration.ofNanos(draws.nextLong(PAUSE_MAX.toNanos())));
                step();
            }
            cuts.forEach(link -> cluster.sim.network().mend(link.from(), link.to()));
            unavailable.removeIf(Server::isUp);
            undoMistakes();
            for (Message copy : delayed) {
                administration.deliver(List.of(copy));
                cluster.reached(Condition.LATE_REMOVAL, !copy.meant().isEmpty());
            }
            undoMistakes();
            cluster.perform(Step.backUp());
        }

        private void startTrouble() {
            if (trouble == Trouble.NONE) {
                return;
            }
            boolean hitsLeader = trouble == Trouble.LEADER_DOWN || trouble == Trouble.LEADER_CUT_OFF;
            Server victim = hitsLeader ? cluster.leader() : cluster.anyFollower();
            unavailable.add(victim);
            if (trouble == Trouble.LEADER_DOWN || trouble == Trouble.FOLLOWER_DOWN) {
                cluster.kill(victim);
            } else {
                cuts.addAll(cluster.linksOf(unavailable));
                cluster.disconnect(victim);
            }
        }

        private void step() {
            if (draws.nextInt(10) == 0) {
                cluster.record("abandons a backup");
                cluster.send(cluster.any(nodes), HttpCall.get("/v1/snapshot"), Duration.ofMillis(1 + draws.nextInt(3)));
            }
            if (draws.nextInt(10) == 0) {
                forceMove();
            }
            Message first = !delayed.isEmpty() && draws.nextInt(10) == 0 ? cluster.any(delayed) : generate();
            if (draws.nextInt(3) > 0) {
                administration.deliver(List.of(first));
            } else {
                Message second = generate();
                administration.deliver(
                        List.of(first, second.request().id() == first.request().id() ? first : second));
            }
            boolean isRemoval = first.request().verb() == Verb.REMOVE;
            boolean hasRemoved = !first.meant().isEmpty()
                    && administration.member(first.request().id()).isEmpty();
            if (isRemoval ? hasRemoved : draws.nextInt(8) == 0) {
                delayed.add(first);
            }
        }

        /** Forces the move of an ID that the quorum does not need. The request must still pass all other checks. */
        private void forceMove() {
            int id = anyId();
            if (administration.working().stream().noneMatch(node -> node.id() == id)) {
                administration.deliver(List.of(new Message(new AdminRequest(Verb.FORCE_MOVE, id, address(id)))));
            }
        }

        private int anyId() {
            return draws.nextInt(3) == 0
                    ? cluster.any(newIds)
                    : cluster.any(nodes).id();
        }

        private Message generate() {
            Verb verb = cluster.any(VERBS);
            int id = anyId();
            Optional<Server> member = administration.member(id);
            boolean removesMember = verb == Verb.REMOVE && member.isPresent();
            if (removesMember && cluster.members.size() == 2 && draws.nextInt(3) > 0) {
                return generate(); // few mistakes can harm a sole voter
            } else if (removesMember && draws.nextInt(4) > 0) {
                return administration.conditionalRemoval(member.get());
            }
            return new Message(new AdminRequest(verb, id, verb.hasAddress() ? address(id) : ""));
        }

        /** Returns an address of a simulated machine, or a typing error in such an address. */
        private String address(int id) {
            Server node = cluster.any(nodes);
            String right = cluster.recipes.address(node);
            String host = node.machine().name();
            return switch (draws.nextInt(8)) {
                case 0, 1 -> right;
                case 2 ->
                    node.id() == id
                            ? right
                            : right.replace(host, node.machine().address().getHostAddress());
                case 3 -> host + ":" + NodeServers.CLIENT_PORT;
                case 4 -> host + ".invalid:" + NodeServers.PEER_PORT;
                case 5 -> host;
                default -> host + ":" + (NodeServers.PEER_PORT - 1);
            };
        }

        private void undoMistakes() {
            cluster.await(
                    this::correctMembers, () -> "the operator cannot correct the members " + administration.listed());
            unavailable.stream()
                    .filter(node -> !node.isUp() && cluster.members.contains(node))
                    .forEach(node -> cluster.start(node, Membership.VOTER));
            unavailable.clear();
            for (Server node : nodes) {
                if (!cluster.members.contains(node)) {
                    cluster.recipes.join(
                            node, administration.isInDoubt(node.id()) ? cluster.recipes.newId() : node.id());
                }
            }
            ServiceLevel.whenHealthy(cluster);
            administration.refresh("the operator's corrections");
        }

        /** Tries to remove the members that have no node, and to correct wrong addresses. Returns whether the list is now right. */
        private boolean correctMembers() {
            administration.listed().byId().forEach((id, listed) -> {
                MemberList.Listed intended = MemberList.intended(cluster).get(id);
                if (!listed.equals(intended)) {
                    administration.deliver(List.of(new Message(
                            intended == null
                                    ? new AdminRequest(Verb.REMOVE, id, "")
                                    : new AdminRequest(Verb.MOVE, id, intended.address()))));
                }
            });
            return administration.listed().equals(MemberList.intended(cluster));
        }
    }
}
