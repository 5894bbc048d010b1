package dev.ariadne.scenarios.production;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.NodeServers.Membership;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.ProgramThread;
import dev.ariadne.scenarios.production.JavaClientProgram.Call;
import dev.ariadne.scenarios.production.JavaClientProgram.Client;
import dev.ariadne.scenarios.production.JavaClientProgram.Identity;
import dev.ariadne.scenarios.production.JavaClientProgram.Reply;
import dev.ariadne.scenarios.production.JavaClientProgram.Target;
import dev.ariadne.scenarios.production.JavaClientProgram.Usage;
import dev.ariadne.scenarios.production.RequestKind.Recorded;
import dev.ariadne.scenarios.production.RequestKind.SelfChecking;
import dev.ariadne.scenarios.workload.PlannedOperation.Kind;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses the settings of the store's Java clients, sends operations through them, and checks their deadlines and errors. */
final class JavaClients {
    /** The time by which the scheduler's holds of threads can delay the end of an operation. */
    private static final Duration LATENESS_MAX = Duration.ofMillis(500);

    /** A download may take 5 s to connect, and 15 s each for its headers and its next bytes. */
    private static final Duration BACKUP_DEADLINE = Duration.ofSeconds(35);

    private static final Duration SHORT_DEADLINE = Duration.ofMillis(300);
    private static final int BURST_KEYS = 4;
    private static final List<Client> BLOCKING = List.of(Client.BLOCKING, Client.BLOCKING_BATCHES);
    private static final List<Client> ASYNCHRONOUS = List.of(Client.ASYNC, Client.ASYNC_NARROW);
    private static final List<Client> BUILT_IN =
            List.of(Client.BLOCKING, Client.BLOCKING_BATCHES, Client.ASYNC, Client.ASYNC_NARROW);
    private static final List<Kind> KINDS = List.of(
            Kind.GET,
            Kind.GET,
            Kind.LEASED,
            Kind.RANGE,
            Kind.STALE,
            Kind.PUT,
            Kind.PUT,
            Kind.PUT,
            Kind.CAS,
            Kind.CAS,
            Kind.REVISE,
            Kind.DELETE);

    /** The entry of a former member in an outdated list. No process listens at its port. */
    private static final Map<Integer, String> GONE = Map.of(99, "clients:1");

    /** The entry of a member that hangs. */
    private static final Map<Integer, String> SILENT = Map.of(98, "clients:" + JavaClientProgram.SILENT_PORT);

    private final Deployment cluster;
    private final Machine machine;
    private final ProgramThread thread;
    private final Identity identity;
    private final Set<Server> unreachable = new LinkedHashSet<>();

    /** The member lists of the clients. A list stays unchanged while it has a member. */
    private final List<Addresses> lists = new ArrayList<>();

    /** @param machines the machine of each address */
    private record Addresses(Map<Integer, String> servers, List<Integer> machines) {}

    JavaClients(Deployment cluster, Credentials credentials, Draws draws) {
        this.cluster = cluster;
        thread = new ProgramThread(cluster.sim);
        identity = credentials.hasHttps() && draws.nextBoolean() ? Identity.CERTIFICATE : Identity.TOKEN;
        machine = Simulator.of(cluster.sim).machine("clients");
        cluster.sim.supervisor().spare(machine.id());
        credentials.install(machine, "application");
        if (credentials.hasHttps()) {
            Certificates other = new Certificates("other");
            machine.write(Credentials.OTHER_AUTHORITY, other.authority());
            machine.write(Credentials.FORGED_CERTIFICATE, other.issue("admin", machine.name()));
        }
        TestClasses classes = TestClasses.of(JavaClientProgram.class);
        Simulator.of(cluster.sim).atEnd(classes::close);
        UnaryOperator<List<Object>> exchange = thread::exchange;
        try {
            machine.run((Task) classes.find(JavaClientProgram.class)
                    .getConstructor(UnaryOperator.class)
                    .newInstance(exchange));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot load the clients' program", e);
        }
        cluster.servers.onMembership(this::avoidImpostor);
    }

    /** A node with a wrong directory may briefly serve as another cluster, which no client can detect. An outdated list must not lead there. */
    private void avoidImpostor(Server node) {
        if (node.membership() == Membership.IMPOSTOR && unreachable.add(node)) {
            cluster.sim.network().cut(machine.id(), node.machine().id());
        } else if ((node.membership() == Membership.VOTER || node.membership() == Membership.JOINING)
                && unreachable.remove(node)) {
            cluster.sim.network().mend(machine.id(), node.machine().id());
        }
    }

    int machine() {
        return machine.id();
    }

    static List<RequestKind> all(Credentials credentials) {
        List<RequestKind> all = new ArrayList<>(List.of(
                new Recorded("java-callback", KINDS, sender(ASYNCHRONOUS, Usage.IN_CALLBACK)),
                new Recorded("java-cancel", KINDS, sender(ASYNCHRONOUS, Usage.AFTER_CANCELLATION)),
                new Recorded("java-close", StoreRequests.UPDATES, sender(ASYNCHRONOUS, Usage.CLOSED)),
                new Recorded("java-interrupt", StoreRequests.UPDATES, sender(BLOCKING, Usage.INTERRUPTED)),
                new Recorded(
                        "java-backup",
                        StoreRequests.GET,
                        (turn, get, then) -> turn.load.java().backUp(turn, get, then)),
                new Recorded(
                        "java-no-server",
                        List.of(Kind.PUT),
                        (turn, put, then) -> turn.load.java().sendToNoServer(turn, put, then)),
                new SelfChecking("java-watch", turn -> StoreRequests.watch(turn, sender(BUILT_IN, Usage.PLAIN))),
                new SelfChecking("java-burst", turn -> turn.load.java().burst(turn))));
        for (Client client : Client.values()) {
            all.addAll(Collections.nCopies(
                    client.needsLeader() ? 1 : 2,
                    new Recorded("java-" + Parameters.word(client), KINDS, sender(List.of(client), Usage.PLAIN))));
        }
        all.add(rejected(
                "peer-port", Identity.TOKEN, node -> NodeServers.peerAddress(node.id()), ":" + NodeServers.PEER_PORT));
        if (credentials.hasTokens()) {
            all.add(rejected("wrong-token", Identity.WRONG_TOKEN, JavaClients::address, "DeniedException.*401"));
        }
        if (credentials.hasHttps()) {
            all.add(rejected("wrong-authority", Identity.WRONG_AUTHORITY, JavaClients::address, "certificat|PKIX"));
            all.add(rejected(
                    "forged-certificate",
                    Identity.FORGED_CERTIFICATE,
                    JavaClients::address,
                    ":" + NodeServers.CLIENT_PORT));
            all.add(rejected("without-tls", Identity.WITHOUT_TLS, JavaClients::address, "HTTPS"));
            all.add(rejected(
                    "wrong-host",
                    Identity.TOKEN,
                    node -> node.address().getHostAddress() + ":" + NodeServers.CLIENT_PORT,
                    "name"));
        }
        return all;
    }

    private static RequestKind.Sender sender(List<Client> clients, Usage usage) {
        return (turn, operation, then) -> turn.load
                .java()
                .send(
                        turn,
                        turn.any(clients),
                        usage,
                        List.of(operation),
                        replies -> then.accept(replies.get(0).outcome()));
    }

    /** Returns a put with a wrong setting, which must have no effect. If its node responds, the error must contain the given pattern. */
    private static RequestKind rejected(
            String name, Identity identity, Function<Machine, String> address, String cause) {
        return new Recorded("java-" + name, List.of(Kind.PUT), (turn, put, then) -> {
            Target target = new Target(
                    turn.any(BUILT_IN),
                    identity,
                    Map.of(
                            1,
                            address.apply(turn.cluster.servers.on(turn.machine).machine())));
            turn.load.java().perform(new Call(target, Usage.PLAIN, SHORT_DEADLINE, List.of(put)), replies -> {
                Reply reply = replies.get(0);
                turn.require(
                        reply.outcome() instanceof Outcome.Refused
                                && (Pattern.compile(cause)
                                                .matcher(reply.message())
                                                .find()
                                        || !turn.load.availability().respondsSince(turn.machine, turn.start)),
                        () -> "a Java client with the mistake " + name + " must get the cause, but got: "
                                + reply.message());
                then.accept(reply.outcome());
            });
        });
    }

    /** No response can end this operation, so it depends on the client's timer. */
    private void sendToNoServer(Turn turn, KvOperation put, Consumer<Outcome> then) {
        perform(
                new Call(
                        new Target(turn.any(BUILT_IN), identity, turn.any(List.of(GONE, GONE, SILENT))),
                        Usage.IN_CALLBACK,
                        JavaClientProgram.EARLIER_DEADLINE,
                        List.of(put)),
                replies -> {
                    turn.require(
                            replies.get(0).outcome() instanceof Outcome.Refused,
                            () -> "a put that was never sent got " + replies.get(0));
                    then.accept(replies.get(0).outcome());
                });
    }

    /** Reads a key from a backup. All other keys of the load must match the backup's revision too. */
    private void backUp(Turn turn, KvOperation get, Consumer<Outcome> then) {
        KvOperation range = new KvOperation.Range(Bytes.utf8(turn.load.prefix()), null, KvOperation.PAGE_MAX);
        Consumer<Outcome> observer = turn.load.observe(range, outcome -> {});
        Target target = new Target(Client.BLOCKING, Identity.ADMINISTRATOR, only(turn).servers);
        perform(new Call(target, Usage.BACKUP, BACKUP_DEADLINE, List.of(range)), replies -> {
            Reply reply = replies.get(0);
            observer.accept(reply.outcome());
            if (reply.outcome() instanceof Outcome.Done done && done.result() instanceof Result.Page page) {
                then.accept(new Outcome.Done(page.pairs().stream()
                        .filter(pair -> pair.key().equals(StoreRequests.key(get)))
                        .map(pair -> new Result.Value(pair.value(), pair.revision()))
                        .findFirst()
                        .orElse(new Result.Value(null, 0))));
            } else {
                turn.failed(turn.start, Turn.NODE_TIMEOUT, List.of(turn.machine), "a backup got " + reply.message());
                then.accept(reply.outcome());
            }
        });
    }

    private void burst(Turn turn) {
        Client client = turn.any(ASYNCHRONOUS);
        int size = turn.load.hasSpareCapacity() && client == Client.ASYNC ? turn.draws.nextInt(4, 20) : 3;
        List<KvOperation> operations = Stream.generate(
                        () -> turn.draws.nextInt(3) == 0 ? new KvOperation.Get(burstKey(turn)) : burstPut(turn))
                .limit(size)
                .toList();
        send(
                turn,
                client,
                turn.draws.nextInt(4) == 0 ? Usage.CLOSED : Usage.PLAIN,
                operations,
                observeAll(turn, operations));
    }

    /** Starts many puts at once through one node. */
    void flood(Turn turn, int puts, Runnable then) {
        List<KvOperation> operations =
                Stream.generate(() -> burstPut(turn)).limit(puts).toList();
        Addresses list = only(turn);
        Target target = new Target(Client.ASYNC, identity, list.servers);
        send(
                turn,
                list,
                new Call(target, Usage.PLAIN, turn.load.availability().failoverDeadline(turn.start), operations),
                observeAll(turn, operations).andThen(replies -> then.run()));
    }

    private static Bytes burstKey(Turn turn) {
        return Bytes.utf8(turn.load.prefix() + "b" + turn.draws.nextInt(BURST_KEYS));
    }

    private static KvOperation burstPut(Turn turn) {
        return new KvOperation.Put(burstKey(turn), Bytes.utf8(turn.load.newName()));
    }

    /** The operations of a burst would be too expensive for the linearizability checker, so only their revisions are checked. */
    private static Consumer<List<Reply>> observeAll(Turn turn, List<KvOperation> operations) {
        List<Consumer<Outcome>> observers = operations.stream()
                .map(operation -> turn.load.observe(
                        operation,
                        outcome -> turn.require(
                                !(outcome instanceof Outcome.Done done)
                                        || (operation instanceof KvOperation.Get
                                                ? done.result() instanceof Result.Value
                                                : done.result() instanceof Result.Written),
                                () -> operation + " got " + outcome)))
                .toList();
        return replies -> {
            for (int i = 0; i < replies.size(); i++) {
                observers.get(i).accept(replies.get(i).outcome());
            }
            turn.end();
        };
    }

    private void send(Turn turn, Client client, Usage usage, List<KvOperation> operations, Consumer<List<Reply>> then) {
        Availability availability = turn.load.availability();
        Addresses list = client.needsLeader() ? addresses(cluster, turn.load.receivers()) : anyList(turn);
        Duration deadline = switch (client.needsLeader() ? 0 : turn.draws.nextInt(operations.size() > 1 ? 2 : 6)) {
            case 0 -> SHORT_DEADLINE;
            case 1 -> availability.failoverDeadline(turn.start);
            default -> availability.sufficientDeadline(turn.start, list.machines.size() - 1);
        };
        send(turn, list, new Call(new Target(client, identity, list.servers), usage, deadline, operations), then);
    }

    private void send(Turn turn, Addresses list, Call call, Consumer<List<Reply>> then) {
        perform(call, replies -> {
            List<Reply> failures = replies.stream()
                    .filter(reply -> !(reply.outcome() instanceof Outcome.Done))
                    .toList();
            if (failures.stream()
                    .anyMatch(reply -> reply.outcome() instanceof Outcome.Refused refused
                            && refused.last() != null
                            && refused.last().isFinal())) {
                turn.load.availability().suspend(); // the quota is exhausted
            }
            if (!failures.isEmpty() && call.usage() != Usage.CLOSED && call.usage() != Usage.INTERRUPTED) {
                checkPersistence(turn, call, failures.get(0));
                turn.failed(
                        turn.start,
                        call.deadline(),
                        list.machines,
                        failures.size() + " of " + describe(call) + " got '"
                                + failures.get(0).message() + "'");
            }
            then.accept(replies);
        });
    }

    /** Under any fault, a client must retry until the deadline. The exceptions are a full queue, a full store and an expired session. */
    private void checkPersistence(Turn turn, Call call, Reply failure) {
        boolean mayLoseSession = call.operations().get(0) instanceof KvOperation.Update
                && failure.outcome() instanceof Outcome.Unknown
                && (turn.load.generation() > 0 || cluster.settings.sessions() < ClientSession.AMPLE_SESSIONS);
        Duration taken = cluster.since(turn.start);
        cluster.check(
                "Availability",
                taken.plus(LATENESS_MAX).compareTo(call.deadline()) >= 0
                        || call.operations().size() > 1
                        || mayLoseSession
                        || turn.load.availability().wasSuspended(turn.start),
                () -> describe(call) + " gave up after " + taken.toMillis() + " ms with '" + failure.message() + "'");
    }

    private static String describe(Call call) {
        return call.operations().size() + " x "
                + call.operations().get(0).getClass().getSimpleName() + " ("
                + Parameters.word(call.target().client()) + " Java client, " + Parameters.word(call.usage())
                + ", deadline " + call.deadline().toMillis() + " ms, "
                + call.target().servers() + ")";
    }

    private void perform(Call call, Consumer<List<Reply>> then) {
        boolean endsAtOnce = call.usage() == Usage.CLOSED
                || (call.usage() == Usage.INTERRUPTED && call.target().client() == Client.BLOCKING);
        Duration limit = (endsAtOnce ? Duration.ZERO : call.deadline())
                .plus(LATENESS_MAX)
                .plusNanos(call.operations().get(0) instanceof KvOperation.Watch watch ? watch.waitNanos() : 0);
        Timer timer = cluster.sim
                .world()
                .scheduleTimer(
                        cluster.now() + limit.toNanos(),
                        () -> cluster.check(
                                "Deadline",
                                false,
                                () -> describe(call) + " is still pending after " + limit.toMillis() + " ms"));
        cluster.sim.world().trace().record(cluster.now(), "application", machine.id(), 0, 0, describe(call));
        thread.send(call.marshal(), response -> {
            timer.cancel();
            then.accept(response.stream().map(Reply::of).toList());
        });
    }

    /** Returns one of two lists. Each new list costs a connection pool, so the clients keep their lists as the members change. */
    private Addresses anyList(Turn turn) {
        List<Integer> members = turn.load.receivers();
        lists.removeIf(list -> Collections.disjoint(list.machines, members));
        if (lists.size() < 2) {
            int size = lists.isEmpty() ? 1 : turn.draws.nextInt(2, members.size() + 2);
            Addresses list = addresses(
                    cluster,
                    Stream.generate(new Deck<>(members, turn.draws)::next)
                            .limit(size)
                            .distinct()
                            .toList());
            if (turn.draws.nextInt(3) == 0) {
                list.servers.putAll(GONE);
            } else if (size > 1 && turn.draws.nextBoolean()) {
                list.servers.putAll(SILENT);
                list.machines.add(machine.id());
            }
            lists.add(list);
        }
        return turn.any(lists);
    }

    private static String address(Machine node) {
        return node.name() + ":" + NodeServers.CLIENT_PORT;
    }

    private static Addresses only(Turn turn) {
        return addresses(turn.cluster, List.of(turn.machine));
    }

    private static Addresses addresses(Deployment cluster, List<Integer> machines) {
        Map<Integer, String> servers = new TreeMap<>();
        machines.forEach(machine -> servers.put(
                cluster.servers.on(machine).id(),
                address(cluster.servers.on(machine).machine())));
        return new Addresses(servers, new ArrayList<>(machines));
    }
}
