package dev.ariadne.scenarios.steps;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.replica.ReplicaException;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.raft.replica.ThreadlessReplica.Caller;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.oracle.HistoryCheck;
import dev.ariadne.scenarios.oracle.Oracles;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.EventKind;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@code Replica} on each node, calls it, and checks the results against the contract of its public API. {@link #SYNTAX}
 * lists the requests. A repeated {@code execute} with the same client is a retry.
 */
final class ReplicaCalls implements Service {

    private static final String SYNTAX =
            "'submit KEY NUMBER', 'execute KEY NUMBER [as CLIENT]', 'read KEY', 'transfer [NODE]',"
                    + " 'add|add-learner|remove|register NODE' or 'expire'";

    private static final Pattern REQUEST =
            Pattern.compile("(submit|execute) \\w+ [0-9]{1,9}|execute \\w+ [0-9]{1,9} as \\w{1,20}"
                    + "|read \\w+|transfer|expire|(?:transfer|add|add-learner|remove|register) (?<node>[1-9][0-9]?)");

    private static final int KEYS = 3;

    /** A command, which is one operation of the history even if it has several attempts. */
    private static final class Write {
        final int operation;
        final @Nullable RequestId id;
        boolean hasSucceeded;

        /** The number of attempts that have not reported that they had no effect. */
        int openAttempts;

        Write(int operation, @Nullable RequestId id) {
            this.operation = operation;
            this.id = id;
        }
    }

    private record Call(int node, String text, long number) {}

    private final StepCluster cluster;
    private final Oracles oracles;
    private final CommandLog log;
    private final Recorder recorder = new Recorder();

    /** The running nodes. */
    private final Map<Integer, ReplicaProcess> processes = new TreeMap<>();

    private final Map<String, Write> writes = new LinkedHashMap<>();
    private final Set<Call> pending = new LinkedHashSet<>();

    /** The latest generated request of each named client. */
    private final Map<String, String> latestRequests = new TreeMap<>();

    private long calls;
    private long operations;
    private long values;
    private long probes;

    ReplicaCalls(StepCluster cluster) {
        this.cluster = cluster;
        oracles = cluster.oracles();
        log = new CommandLog(oracles);
    }

    /** The founders do not know each other's incarnations until they register. */
    @Override
    public Contact firstContact(StepNode node) {
        return new Contact(ReplicaProcess.addressOf(node.id), 0);
    }

    @Override
    public Server boot(StepNode node) throws IOException {
        ReplicaProcess process = new ReplicaProcess(cluster, node, log.new State(node.id));
        processes.put(node.id, process);
        oracles.raftUp(node.id, process.raft());
        return process;
    }

    @Override
    public void stopped(StepNode node) {
        processes.remove(node.id);
        pending.removeIf(call -> call.node() == node.id);
    }

    @Override
    public void advance(long nanos) {
        // The callers have no clock.
    }

    // ---- requests

    @Override
    public Optional<String> randomRequest(RequestKind kind, StepNode node, Draws draws) {
        String key = "k" + draws.nextInt(KEYS);
        int other = 1 + draws.nextInt(cluster.nodes().size());
        List<String> changes = cluster.knobs().get(Knob.SPARES) == 0
                ? List.of("register")
                : List.of("register", "register", "add", "add", "add-learner", "remove", "remove");
        return Optional.of(
                switch (kind) {
                    case WRITE -> randomWrite(key + " " + ++values, draws);
                    case READ -> "read " + key;
                    case TRANSFER -> draws.nextBoolean() ? "transfer" : "transfer " + other;
                    case CHANGE -> changes.get(draws.nextInt(changes.size())) + " " + other;
                    case EXPIRE -> "expire";
                });
    }

    private String randomWrite(String command, Draws draws) {
        if (draws.nextInt(3) > 0) {
            return (draws.nextBoolean() ? "submit " : "execute ") + command;
        }
        String client = "c" + draws.nextInt(3);
        if (!latestRequests.containsKey(client) || draws.nextBoolean()) {
            latestRequests.put(client, "execute " + command + " as " + client);
        }
        return Objects.requireNonNull(latestRequests.get(client));
    }

    @Override
    public Consumer<StepNode> parseRequest(String text) {
        Matcher request = REQUEST.matcher(text);
        checkArgument(request.matches(), "a request must be %s, not '%s'", SYNTAX, text);
        int size = cluster.nodes().size();
        checkArgument(
                request.group("node") == null || Integer.parseInt(request.group("node")) <= size,
                "request '%s': there are nodes 1 to %s",
                text,
                size);
        return node -> request(node, text, () -> {});
    }

    @Override
    public void probe(StepNode node, Consumer<RequestKind> onSuccess) {
        request(node, "submit probe " + ++probes, () -> onSuccess.accept(RequestKind.WRITE));
        request(node, "read k0", () -> onSuccess.accept(RequestKind.READ));
    }

    private void request(StepNode node, String text, Runnable onSuccess) {
        ReplicaProcess process = processes.get(node.id);
        if (process == null) {
            return;
        }
        Call call = new Call(node.id, text, ++calls);
        List<String> words = Splitter.on(' ').splitToList(text);
        switch (words.get(0)) {
            case "submit", "execute" -> write(call, process, words, onSuccess);
            case "read" -> read(call, process, words.get(1), onSuccess);
            case "transfer" ->
                transfer(call, process, words.size() == 1 ? null : NodeId.of(Integer.parseInt(words.get(1))));
            case "expire" -> node.input(running -> process.replica().expireRequests());
            case "register" -> {
                Identity member = cluster.node(Integer.parseInt(words.get(1))).identity();
                node.input(running -> process.replica().service().registrationRequested(node.clock, member));
            }
            default -> change(call, process, words.get(0), Integer.parseInt(words.get(1)));
        }
    }

    private void write(Call call, ReplicaProcess process, List<String> words, Runnable onSuccess) {
        String key = words.get(1);
        String command = key + " " + words.get(2);
        long sequence = Long.parseLong(words.get(2));
        RequestId id = words.size() == 3
                ? null
                : new RequestId(words.get(4), sequence, cluster.world().epochNanos() / 1_000_000 + sequence);
        Write earlier = writes.get(command);
        checkArgument(
                earlier == null || (id != null && id.equals(earlier.id)),
                "request '%s': only the named client that sent a command may repeat it, so choose another number",
                call.text());
        Write write = writes.computeIfAbsent(command, any -> new Write(invoke(key, "put", command), id));
        write.openAttempts++;
        start(
                call,
                (Caller<Long> caller) -> {
                    if (words.get(0).equals("submit")) {
                        process.replica().submit(Bytes.utf8(command), caller);
                    } else {
                        process.replica().execute(id, Bytes.utf8(command), caller);
                    }
                },
                position -> {
                    if (!Objects.equals(position, (long) log.positionOf(command))) {
                        oracles.report(
                                "Answered",
                                call.node(),
                                "'" + call.text() + "' returns " + position + ", but the command has position "
                                        + log.positionOf(command));
                    }
                    if (!write.hasSucceeded) {
                        write.hasSucceeded = true;
                        recorder.complete(write.operation, Outcome.OK, null, now());
                    }
                    onSuccess.run();
                },
                failure -> write.openAttempts -= failure.mayHaveEffect() ? 0 : 1);
    }

    private void read(Call call, ReplicaProcess process, String key, Runnable onSuccess) {
        int operation = invoke(key, "get", null);
        int appliedBefore = log.size();
        Supplier<Optional<String>> query = () -> {
            int seen = process.state().size();
            if (seen < appliedBefore) {
                oracles.report(
                        "FreshRead",
                        call.node(),
                        "serves a read after " + seen + " commands, but " + appliedBefore
                                + " were applied before the read was requested");
            }
            return Optional.ofNullable(process.state().latest(key));
        };
        start(
                call,
                (Caller<Optional<String>> caller) -> process.replica().read(query, caller),
                value -> {
                    recorder.complete(operation, Outcome.OK, value.orElse(null), now());
                    onSuccess.run();
                },
                failure -> recorder.complete(operation, Outcome.FAIL, null, now()));
    }

    private void transfer(Call call, ReplicaProcess process, @Nullable NodeId to) {
        start(
                call,
                (Caller<Integer> caller) -> process.replica().transferLeadership(to, caller),
                leader -> {
                    if (to == null ? leader == call.node() : leader != to.value()) {
                        oracles.report(
                                "Administration",
                                call.node(),
                                "'" + call.text() + "' succeeds with the leader " + leader);
                    }
                },
                failure -> {});
    }

    private void change(Call call, ReplicaProcess process, String verb, int member) {
        NodeId id = NodeId.of(member);
        boolean removes = verb.equals("remove");
        MemberChange change = removes
                ? new MemberChange.Remove(id, OptionalLong.empty())
                : new MemberChange.Add(id, new Contact(ReplicaProcess.addressOf(member), 0, verb.equals("add")));
        start(
                call,
                (Caller<NodeId> caller) -> process.replica().change(change, caller),
                done -> {
                    List<NodeId> members = process.raft().configuration().members();
                    if (members.contains(id) == removes) {
                        oracles.report(
                                "Administration",
                                call.node(),
                                "'" + call.text() + "' succeeds, but the members are " + members);
                    }
                },
                failure -> {});
    }

    /** The callbacks run after the flush, so that they see the node's state after the request's entry. */
    private <T> void start(
            Call call, Consumer<Caller<T>> request, Consumer<T> onResult, Consumer<ReplicaException> onFailure) {
        pending.add(call);
        record(EventKind.INVOKE, call, call.text());
        ReplicaProcess process = Objects.requireNonNull(processes.get(call.node()));
        Caller<T> caller = new Caller<>(
                result -> process.afterFlush(() -> {
                    end(call, "returns " + result);
                    onResult.accept(result);
                }),
                failure -> process.afterFlush(() -> {
                    end(
                            call,
                            "fails with " + failure.reason()
                                    + (failure.mayHaveEffect() ? ", and may have an effect" : ""));
                    onFailure.accept(failure);
                }));
        cluster.node(call.node()).input(running -> request.accept(caller));
    }

    private void end(Call call, String outcome) {
        pending.remove(call);
        record(EventKind.OUTCOME, call, call.text() + " " + outcome);
    }

    private void record(EventKind kind, Call call, String text) {
        cluster.world().trace().record(now(), kind, call.node(), call.node(), 0, text);
    }

    /** Each operation has its own process in the history, because operations overlap freely. */
    private int invoke(String key, String function, @Nullable String input) {
        return recorder.invoke(operations++, key, function, input, now());
    }

    private long now() {
        return cluster.world().now();
    }

    // ---- checks

    @Override
    public boolean isWaiting() {
        return overdue().isPresent();
    }

    /** In a healthy cluster, no request of a member may depend on its timeout. */
    private Optional<Call> overdue() {
        RaftNode leader =
                cluster.leaders().stream().findFirst().map(StepNode::raft).orElse(null);
        return pending.stream()
                .filter(call ->
                        leader == null || leader.configuration().members().contains(NodeId.of(call.node())))
                .findFirst();
    }

    @Override
    public void checkResponses() {
        overdue().ifPresent(call -> oracles.report("Responds", call.node(), "never completes '" + call.text() + "'"));
    }

    @Override
    public void checkHistory() {
        writes.forEach((command, write) -> {
            if (write.openAttempts == 0) {
                recorder.complete(write.operation, Outcome.FAIL, null, now());
                if (log.positionOf(command) > 0) {
                    oracles.report(
                            "Acknowledged",
                            0,
                            "'" + command + "' took effect, but every attempt reported that it had none");
                }
            }
        });
        new HistoryCheck(cluster.counts(), what -> oracles.report("Linearizability", 0, what)).checkKeys(history());
    }

    @Override
    public History history() {
        return recorder.history();
    }
}
