package dev.ariadne.scenarios.node;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.Operator;
import dev.ariadne.scenarios.machines.store.Operator.Step;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Performs the operator's lines of a plan, one at a time: transfers of the leadership, and replacements of nodes. */
final class NodeOperator {
    static final String PREFIX = "operator ";

    private static final Pattern REQUEST = Pattern.compile(PREFIX + "(lead|replace|replace-with-new-id) (\\d)");
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final Sim sim;
    private final NodeServers servers;
    private final int machines;
    private final Counts counts;
    private final Operator operator;
    private final Queue<Runnable> queue = new ArrayDeque<>();
    private int lastId;
    private int receiver;

    /** The plan line in progress, or null while the operator is idle. */
    private @Nullable String activity;

    NodeOperator(Sim sim, NodeServers servers, int machines, ClientMachine.Caller caller, Counts counts) {
        this.sim = sim;
        this.servers = servers;
        this.machines = machines;
        operator = new Operator(
                sim,
                (machine, call, timeout, then) ->
                        caller.http(machine, call.method(), call.target(), call.body(), timeout, then),
                RETRY_PAUSE);
        this.counts = counts;
        lastId = machines;
    }

    /** Returns the plan line that transfers leadership to a machine's node. */
    static String lead(int machine) {
        return PREFIX + "lead " + machine;
    }

    /** Returns the plan line that replaces a machine's node with a node that has an empty directory. */
    static String replace(int machine, boolean hasNewId) {
        return PREFIX + (hasNewId ? "replace-with-new-id " : "replace ") + machine;
    }

    /** @throws IllegalArgumentException if the line is not a valid request */
    void schedule(TimedOperation timed) {
        Matcher request = REQUEST.matcher(timed.operation());
        checkArgument(
                request.matches() && request.group(2).matches("[1-" + machines + "]"),
                "operation '%s' must be 'operator lead|replace|replace-with-new-id N', with N from 1 to %s",
                timed.operation(),
                machines);
        int machine = Integer.parseInt(request.group(2));
        Runnable task = request.group(1).equals("lead")
                ? () -> request(machine, Step.lead(servers.on(machine).id()).or(response -> true), this::next)
                : () -> remove(
                        machine,
                        request.group(1).equals("replace") ? servers.on(machine).id() : ++lastId);
        sim.world().schedule(timed.at(), () -> {
            queue.add(() -> {
                activity = timed.operation();
                task.run();
            });
            if (activity == null) {
                next();
            }
        });
    }

    @Nullable
    String activity() {
        return activity == null ? null : "in '" + activity + "', " + operator.lastExchange();
    }

    private void next() {
        activity = null;
        if (!queue.isEmpty()) {
            queue.remove().run();
        }
    }

    private void remove(int machine, int newId) {
        servers.on(machine).become(NodeServers.Membership.LEAVING);
        request(
                machine,
                Step.remove(servers.on(machine).id())
                        .or(response -> servers.on(machine).knowsRemoval()),
                () -> {
                    counts.add(Count.MEMBERSHIP_CHANGES, 1);
                    awaitExit(
                            machine,
                            operator.hasPendingRemoval()
                                            && newId == servers.on(machine).id()
                                    ? ++lastId
                                    : newId);
                });
    }

    private void awaitExit(int machine, int newId) {
        sim.after(
                RETRY_PAUSE,
                servers.on(machine).knowsRemoval() ? () -> add(machine, newId) : () -> awaitExit(machine, newId));
    }

    private void add(int machine, int id) {
        servers.on(machine).replaceDirectory(id);
        request(machine, Step.add(id, NodeServers.peerAddress(machine)), () -> {
            counts.add(Count.MEMBERSHIP_CHANGES, 1);
            servers.on(machine).rejoin();
            sim.after(RETRY_PAUSE, () -> awaitPromotion(machine, id));
        });
    }

    private void awaitPromotion(int machine, int id) {
        request(machine, Step.awaitPromotion(id), () -> {
            counts.add(Count.MEMBERSHIP_CHANGES, 1);
            counts.add(Count.MACHINES_REPLACED, 1);
            servers.on(machine).become(NodeServers.Membership.VOTER);
            next();
        });
    }

    /** Repeats a request about a machine until it succeeds. The machine itself receives queries, and the other machines receive changes in turn. */
    private void request(int machine, Step step, Runnable then) {
        operator.perform(step, () -> nextReceiver(machine, step), response -> then.run());
    }

    private int nextReceiver(int machine, Step step) {
        do {
            receiver = receiver % machines + 1;
        } while (step.call().method().equals("GET") != (receiver == machine));
        return receiver;
    }
}
