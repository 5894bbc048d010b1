package dev.ariadne.scenarios.node;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Transfers leadership and replaces nodes through the HTTP API, as the manual describes. The operator replaces one node at a time. */
final class NodeOperator {
    static final String PREFIX = "operator ";

    private static final Pattern REQUEST = Pattern.compile(PREFIX + "(lead|replace|replace-with-new-id) (\\d)");
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    /** Longer than the node's own timeout, so that few requests are abandoned. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Sim sim;
    private final NodeServers servers;
    private final int machines;
    private final Counts counts;
    private final ClientMachine.Caller caller;
    private final Queue<Runnable> queue = new ArrayDeque<>();
    private int lastId;
    private int receiver;

    /** Whether a removal has ended with an unknown outcome. It may still arrive, and would then remove a replacement with the same ID. */
    private boolean hasPendingRemoval;

    /** Describes the current step, or is null while the operator is idle. */
    private @Nullable String activity;

    NodeOperator(Sim sim, NodeServers servers, int machines, ClientMachine.Caller caller, Counts counts) {
        this.sim = sim;
        this.servers = servers;
        this.machines = machines;
        this.caller = caller;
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
                ? () -> request(machine, "POST", member(machine) + "/lead", "", response -> true, this::next)
                : () -> remove(
                        machine,
                        request.group(1).equals("replace") ? servers.on(machine).id() : ++lastId);
        sim.world().schedule(timed.at(), () -> {
            queue.add(task);
            if (activity == null) {
                next();
            }
        });
    }

    @Nullable
    String activity() {
        return activity;
    }

    private void next() {
        activity = null;
        if (!queue.isEmpty()) {
            queue.remove().run();
        }
    }

    private String member(int machine) {
        return "/v1/members/" + servers.on(machine).id();
    }

    private void remove(int machine, int newId) {
        servers.on(machine).become(NodeServers.Membership.LEAVING);
        request(
                machine,
                "DELETE",
                member(machine),
                "",
                response -> response.status() == 204 || servers.on(machine).knowsRemoval(),
                () -> {
                    counts.add(Count.MEMBERSHIP_CHANGES, 1);
                    activity = "waiting for " + NodeServers.host(machine) + " to notice its removal";
                    awaitExit(
                            machine,
                            hasPendingRemoval && newId == servers.on(machine).id() ? ++lastId : newId);
                });
    }

    private void awaitExit(int machine, int newId) {
        sim.after(
                RETRY_PAUSE,
                servers.on(machine).knowsRemoval() ? () -> add(machine, newId) : () -> awaitExit(machine, newId));
    }

    private void add(int machine, int id) {
        servers.on(machine).replaceDirectory(id);
        request(
                machine,
                "PUT",
                "/v1/members/" + id,
                NodeServers.peerAddress(machine),
                response -> response.status() == 204,
                () -> {
                    counts.add(Count.MEMBERSHIP_CHANGES, 1);
                    servers.on(machine).rejoin();
                    sim.after(RETRY_PAUSE, () -> awaitPromotion(machine, id));
                });
    }

    private void awaitPromotion(int machine, int id) {
        request(machine, "GET", "/v1/members", "", response -> response.listsVoter(id), () -> {
            counts.add(Count.MEMBERSHIP_CHANGES, 1);
            counts.add(Count.MACHINES_REPLACED, 1);
            servers.on(machine).become(NodeServers.Membership.VOTER);
            next();
        });
    }

    /** Repeats a request about a machine until it succeeds. The machine itself receives queries, and the other machines receive changes in turn. */
    private void request(
            int machine, String method, String target, String body, Predicate<Response> succeeds, Runnable then) {
        do {
            receiver = receiver % machines + 1;
        } while (method.equals("GET") != (receiver == machine));
        String request = method + " " + target + " on " + NodeServers.host(receiver);
        activity = Objects.requireNonNullElse(activity, request);
        caller.http(receiver, method, target, Bytes.utf8(body), TIMEOUT, response -> {
            activity = request + " got " + response;
            sim.world().trace().record(sim.world().now(), "operator", 0, 0, 0, activity);
            hasPendingRemoval |=
                    method.equals("DELETE") && (response.status() == Response.NONE || response.status() == 504);
            if (succeeds.test(response)) {
                then.run();
            } else {
                sim.after(RETRY_PAUSE, () -> request(machine, method, target, body, succeeds, then));
            }
        });
    }
}
