package dev.ariadne.scenarios.steps;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.checker.history.History;
import dev.ariadne.kvstore.command.Administration;
import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.oracle.HistoryCheck;
import dev.ariadne.scenarios.oracle.Oracles;
import dev.ariadne.scenarios.workload.PlannedOperation;
import dev.ariadne.scenarios.workload.Workload;
import dev.ariadne.sim.world.Draws;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the key-value store. A request is an operation of a client, in the syntax of {@link PlannedOperation}, or one of the
 * operator's requests {@code transfer NODE}, {@code promote NODE}, {@code add NODE} and {@code change TRANSITION v1 l2 r3}.
 */
final class StoreService implements Service {

    private static final Pattern ADMINISTRATION =
            Pattern.compile("(transfer|promote|add) ([1-9][0-9]?)|change (auto|joint_implicit|joint_explicit)(.*)");
    private static final int KEYS = 3;

    private final StepCluster cluster;
    private final Oracles oracles;
    private final HistoryCheck historyCheck;
    private final RejectedCalls rejectedCalls;
    private final List<StepClient> clients = new ArrayList<>();
    private final Workload workload;
    private final Set<String> writtenValues = new TreeSet<>();

    /** Whether the clients use the request paths of the nodes. */
    private final boolean hasFronts;

    /** The running nodes. */
    private final Map<Integer, KvServer> servers = new TreeMap<>();

    private final Map<Integer, StepFront> fronts = new TreeMap<>();

    private long directRequests;
    private long values;

    StoreService(StepCluster cluster) {
        this.cluster = cluster;
        oracles = cluster.oracles();
        rejectedCalls = new RejectedCalls(oracles);
        hasFronts = cluster.settings().requestPath() != StepClient.Path.DIRECT;
        historyCheck = new HistoryCheck(cluster.counts(), what -> oracles.report("Linearizability", 0, what));
        for (int number = 0; number < cluster.knobs().get(Knob.CLIENTS); number++) {
            clients.add(
                    switch (cluster.settings().requestPath()) {
                        case DIRECT -> new DirectClient(cluster, this, number);
                        case HTTP -> new HttpClient(cluster, this, number);
                        case JAVA -> new JavaClient(cluster, this, number);
                    });
        }
        workload = new Workload(
                cluster.world(),
                cluster.knobs(),
                historyCheck.perKey(),
                historyCheck.allKeys(),
                what -> oracles.report("Reply", 0, what),
                clients::get);
    }

    @Override
    public Contact firstContact(StepNode node) {
        return new Contact("node-" + node.id, node.identity().incarnation());
    }

    @Override
    public Server boot(StepNode node) throws IOException {
        KvServer server = new KvServer(
                cluster.knobs().server(), machine -> node.recover(machine, node::send, event -> {}), node::buggify);
        servers.put(node.id, server);
        StepFront front = new StepFront(cluster, this, node, server);
        fronts.put(node.id, front);
        oracles.up(node.id, server);
        return new Server() {
            @Override
            public RaftNode raft() {
                return server.node();
            }

            @Override
            public void receive(long now, Message message) {
                server.receive(now, message);
            }

            @Override
            public void disconnected(long now, NodeId peer) {
                server.disconnected(now, peer);
                front.disconnected(peer);
            }

            @Override
            public void wake(long now) {
                server.wake(now);
            }

            @Override
            public void flush() {
                do {
                    server.flush();
                    oracles.handled(node.id, server);
                } while (hasFronts && front.runTask());
            }
        };
    }

    RejectedCalls rejectedCalls() {
        return rejectedCalls;
    }

    @Nullable
    KvServer server(int node) {
        return servers.get(node);
    }

    @Override
    public void stopped(StepNode node) {
        servers.remove(node.id);
        fronts.remove(node.id);
        fronts.values().forEach(front -> front.disconnected(NodeId.of(node.id)));
        clients.forEach(client -> client.disconnected(node));
    }

    @Override
    public void advance(long nanos) {
        for (StepClient client : clients) {
            client.clock += nanos;
            client.wake();
        }
    }

    // ---- requests

    /** Passes a request to a node, unless the node is down. */
    void request(StepNode node, KvRequest request, Consumer<KvReply> onReply) {
        KvServer server = servers.get(node.id);
        if (server != null) {
            node.input(running -> serve(node, server, request, onReply));
        }
    }

    /** Passes a request to a node's server during an input of that node. */
    void serve(StepNode node, KvServer server, KvRequest request, Consumer<KvReply> onReply) {
        oracles.requested(node.id, request);
        server.request(node.clock, request, reply -> {
            oracles.replying(node.id, request, reply, server.node().applied());
            rejectedCalls.serverReplied(request, reply);
            onReply.accept(reply);
        });
    }

    /** Gives an input to a node's request path, unless the node is down. */
    void atFront(StepNode node, Consumer<StepFront> input) {
        StepFront front = fronts.get(node.id);
        if (front != null) {
            node.input(running -> input.accept(front));
        }
    }

    /** Sends a request without a client, so that it arrives at once and is never repeated. */
    private void requestDirectly(StepNode node, KvRequest.Body body, Runnable onSuccess) {
        request(node, new KvRequest(new RequestId(KvCluster.OPERATOR, ++directRequests), body), reply -> {
            if (reply instanceof KvReply.Done) {
                onSuccess.run();
            }
        });
    }

    @Override
    public void probe(StepNode node, Consumer<RequestKind> onSuccess) {
        requestDirectly(node, new Command.OpenSession(), () -> onSuccess.accept(RequestKind.WRITE));
        requestDirectly(node, new KvOperation.Get(Bytes.utf8("k0.0")), () -> onSuccess.accept(RequestKind.READ));
    }

    @Override
    public Consumer<StepNode> parseRequest(String text) {
        if (text.startsWith("client=")) {
            PlannedOperation operation = PlannedOperation.parse(text);
            checkArgument(
                    operation.client() < clients.size(),
                    "request '%s': there are clients 0 to %s",
                    text,
                    clients.size() - 1);
            return node -> {
                checkArgument(
                        operation.value() == null || writtenValues.add(operation.slot() + " " + operation.value()),
                        "request '%s': the oracles identify a write by its value, so choose another value",
                        text);
                clients.get(operation.client()).firstNodes.add(node);
                workload.start(operation);
            };
        }
        Supplier<Administration> request = parseAdministration(text);
        return node -> requestDirectly(node, request.get(), () -> {});
    }

    /** The result is lazy, because a request names the current incarnations of its nodes. */
    private Supplier<Administration> parseAdministration(String text) {
        Matcher words = ADMINISTRATION.matcher(text);
        checkArgument(
                words.matches(),
                "a request must be 'client=N OPERATION', 'transfer|promote|add NODE' or 'change auto|joint_implicit|joint_explicit [v1 l2 r3 ...]', not '%s'",
                text);
        if (words.group(1) == null) {
            Transition transition = Transition.valueOf(words.group(3).toUpperCase(Locale.ROOT));
            List<Single> changes = Single.parseAll(words.group(4).strip());
            changes.forEach(change -> node(change.node(), text));
            return () -> change(transition, changes, text);
        }
        NodeId id = NodeId.of(Integer.parseInt(words.group(2)));
        StepNode node = node(id, text);
        return switch (words.group(1)) {
            case "transfer" -> () -> new Administration.TransferLeadership(id);
            case "promote" -> () -> new Administration.Promote(id);
            default ->
                () -> {
                    Contact contact = new Contact(
                            firstContact(node).address(), node.identity().incarnation(), true);
                    var fallback = new Administration.ChangeMembers(
                            Transition.AUTO, List.of(new Single(Kind.ADD_LEARNER, id)), AddressBook.of(id, contact));
                    return new Administration.ChangeMember(new MemberChange.Add(id, contact), false, fallback);
                };
        };
    }

    private StepNode node(@Nullable NodeId id, String request) {
        int size = cluster.nodes().size();
        if (id == null || id.value() > size) {
            throw new IllegalArgumentException("request '" + request + "': there are nodes 1 to " + size);
        }
        return cluster.node((int) id.value());
    }

    private Administration change(Transition transition, List<Single> changes, String request) {
        AddressBook contacts = AddressBook.EMPTY;
        for (Single change : changes) {
            StepNode node = node(change.node(), request);
            contacts = change.kind() == Kind.REMOVE ? contacts : contacts.with(NodeId.of(node.id), firstContact(node));
        }
        return new Administration.ChangeMembers(transition, changes, contacts);
    }

    @Override
    public Optional<String> randomRequest(RequestKind kind, StepNode node, Draws draws) {
        return switch (kind) {
            case WRITE -> operation(draws, "put", "put", "put", "put", "put", "delete", "cas", "revise");
            case READ ->
                cluster.settings().sharesTime() && draws.nextBoolean()
                        ? operation(draws, "leased")
                        : operation(draws, "get", "get", "get", "get", "leased", "range", "range", "watch", "stale");
            case TRANSFER -> Optional.of("transfer " + anyNode(draws));
            case CHANGE ->
                cluster.knobs().get(Knob.SPARES) == 0 ? Optional.empty() : Optional.of(randomChange(node, draws));
            case EXPIRE -> Optional.empty(); // the clients give up when their clock passes a deadline
        };
    }

    /** Uses the first idle client, so that most operations find an open session. */
    private Optional<String> operation(Draws draws, String... kinds) {
        String kind = kinds[draws.nextInt(kinds.length)];
        String key = "k" + draws.nextInt(KEYS);
        String arguments = switch (kind) {
            case "put", "cas", "revise" -> key + " v" + ++values;
            case "range", "watch", "stale" -> "k";
            default -> key;
        };
        return IntStream.range(0, clients.size())
                .filter(number -> clients.get(number).isIdle())
                .mapToObj(number -> "client=" + number + " " + kind + " " + arguments)
                .findFirst();
    }

    private String randomChange(StepNode node, Draws draws) {
        Configuration current = Objects.requireNonNull(node.raft()).configuration();
        int other = anyNode(draws);
        if (current.isJoint() && draws.nextInt(3) == 0) {
            return "change auto"; // leaves the joint configuration
        } else if (!current.members().contains(NodeId.of(other))) {
            return "change " + anyTransition(draws) + (draws.nextBoolean() ? " l" : " v") + other;
        } else if (draws.nextInt(5) == 0) {
            return (draws.nextBoolean() ? "promote " : "add ") + other;
        }
        StringBuilder text = new StringBuilder("change " + anyTransition(draws));
        for (int left = draws.nextBoolean() ? 0 : draws.nextInt(3); left >= 0; left--) {
            text.append(' ').append("vvlr".charAt(draws.nextInt(4))).append(anyNode(draws));
        }
        return text.toString();
    }

    private static String anyTransition(Draws draws) {
        return List.of("auto", "auto", "joint_implicit", "joint_explicit").get(draws.nextInt(4));
    }

    private int anyNode(Draws draws) {
        return 1 + draws.nextInt(cluster.nodes().size());
    }

    // ---- checks

    @Override
    public boolean isWaiting() {
        return oracles.owesResponse()
                || !workload.isIdle()
                || fronts.values().stream().anyMatch(StepFront::owesResponse);
    }

    @Override
    public void checkResponses() {
        oracles.checkResponses();
        fronts.forEach((node, front) -> {
            if (front.owesResponse()) {
                oracles.report("Responds", node, "its request path never responds to a request");
            }
        });
        if (!workload.isIdle()) {
            oracles.report("Responds", 0, "a client never ends its operation");
        }
    }

    @Override
    public void checkHistory() {
        oracles.ended(workload.history());
        historyCheck.checkKeys(workload.history());
        historyCheck.checkRanges();
    }

    @Override
    public History history() {
        return workload.historyOfAllKeys();
    }
}
