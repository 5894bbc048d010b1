package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.machine.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Records the rollouts and startup faults that a test has requested so far, and finds the plan lines that need others. */
final class RequestedDeployments {
    private final List<Faults.Rollout> rollouts = new ArrayList<>();

    /** The machines that existed when the test requested faults during startup. */
    private final Set<Integer> watchedNodes = new TreeSet<>();

    /** Returns the number that plan lines use for the rollout. */
    int add(Faults.Rollout rollout) {
        rollouts.add(rollout);
        return rollouts.size();
    }

    void watchStartup(Machine machine) {
        watchedNodes.add(machine.id());
    }

    /** Returns why the test cannot apply a plan line, with a remedy. */
    Optional<String> whyUnusable(Fault line) {
        if (line instanceof Fault.AtStep step && watchedNodes.isEmpty()) {
            return reject(step, "requests no faults during startup. Call Faults.duringStartup()");
        } else if (line instanceof Fault.AtStep step && !watchedNodes.contains(step.node())) {
            return reject(step, "has no node " + step.node() + ". Name one of the nodes " + watchedNodes);
        } else if (line instanceof Fault.Deploy deploy) {
            return whyUnusable(deploy);
        }
        return Optional.empty();
    }

    private Optional<String> whyUnusable(Fault.Deploy deploy) {
        if (deploy.rollout() > rollouts.size()) {
            return reject(deploy, "has no rollout " + deploy.rollout() + ". Add it with Faults.rollingUpgrade");
        }
        Faults.Rollout rollout = rollouts.get(deploy.rollout() - 1);
        List<Integer> nodes = rollout.servers().stream().map(Machine::id).toList();
        if (!nodes.contains(deploy.node())) {
            return reject(deploy, "does not upgrade node " + deploy.node() + ". Name one of the nodes " + nodes);
        } else if (deploy.isBack() && !rollout.rollsBack()) {
            return reject(deploy, "requests no rollback. Call Faults.rollingUpgradeAndRollback");
        }
        return Optional.empty();
    }

    private static Optional<String> reject(Fault line, String causeAndRemedy) {
        return Optional.of("The plan has the line '" + FaultText.write(line) + "', but the test " + causeAndRemedy
                + ", or remove the line.");
    }
}
