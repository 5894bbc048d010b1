package dev.ariadne.scenarios.production;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.Access;
import dev.ariadne.kvstore.host.AsyncKvClient;
import dev.ariadne.kvstore.host.Backup;
import dev.ariadne.kvstore.host.BackupCall;
import dev.ariadne.kvstore.host.BatchingCalls;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.DeniedException;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Pem;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.machines.store.Marshalling;
import dev.ariadne.sim.machine.Task;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The program on the machine of the store's Java clients. It performs the calls of {@link JavaClients}, one at a time. */
@SuppressWarnings("UnnecessaryMethodReference") // a reference makes a built-in transport look like a custom one
public final class JavaClientProgram implements Task {
    enum Client {
        /** The client of {@link BlockingKvClient#connect}. Its list need not be in the order of the IDs. */
        BLOCKING,
        BLOCKING_BATCHES,
        /** The application has its own transport, so the client needs the leader in its list. */
        BLOCKING_CUSTOM,
        /** The client of {@link AsyncKvClient#connect}. */
        ASYNC,
        /** The client has no batches and only two sessions, so that a small burst fills its queue. */
        ASYNC_NARROW,
        ASYNC_CUSTOM;

        boolean needsLeader() {
            return this == BLOCKING_CUSTOM || this == ASYNC_CUSTOM;
        }
    }

    /** The ways in which the application uses a client. */
    enum Usage {
        PLAIN,
        /** The callback of an earlier operation starts the operations, and blocks until they end. */
        IN_CALLBACK,
        INTERRUPTED,
        /** The application cancels the future of an earlier operation. */
        AFTER_CANCELLATION,
        /** The application closes the client while the operations are in flight. */
        CLOSED,
        /** The operation is a range, which the application reads from a backup. */
        BACKUP
    }

    enum Identity {
        TOKEN,
        CERTIFICATE,
        ADMINISTRATOR,
        WRONG_TOKEN,
        WRONG_AUTHORITY,
        FORGED_CERTIFICATE,
        WITHOUT_TLS
    }

    /** The deadline of the earlier operation that some usages need. */
    static final Duration EARLIER_DEADLINE = Duration.ofMillis(60);

    /** Connections to this port of the program succeed, but get no response. */
    static final int SILENT_PORT = 2;

    /** @param servers the client address of each node ID */
    record Target(Client client, Identity identity, Map<Integer, String> servers) {
        String[] addresses() {
            return servers.values().toArray(String[]::new);
        }
    }

    /** Operations that start together. */
    record Call(Target target, Usage usage, Duration deadline, List<KvOperation> operations) {
        List<Object> marshal() {
            return List.of(
                    target.client.name(),
                    target.identity.name(),
                    target.servers,
                    usage.name(),
                    deadline,
                    operations.stream().map(Marshalling::encode).toList());
        }

        @SuppressWarnings("unchecked") // the parts come from marshal()
        static Call of(List<Object> parts) {
            return new Call(
                    new Target(Client.valueOf((String) parts.get(0)), Identity.valueOf((String) parts.get(1)), (Map<
                                    Integer, String>)
                            parts.get(2)),
                    Usage.valueOf((String) parts.get(3)),
                    (Duration) parts.get(4),
                    ((List<byte[]>) parts.get(5))
                            .stream().map(Marshalling::operation).toList());
        }
    }

    /** The outcome of an operation, and the explanation that the application gets for a failure. */
    record Reply(Outcome outcome, String message) {
        Reply(Outcome outcome) {
            this(
                    outcome,
                    outcome instanceof Outcome.Refused refused
                            ? refused.message()
                            : "an unknown outcome"
                                    + outcome.cause()
                                            .map(cause -> ": " + cause.getMessage())
                                            .orElse(""));
        }

        Object marshal() {
            return List.of(Marshalling.encode(outcome), message);
        }

        static Reply of(Object marshalled) {
            List<?> parts = (List<?>) marshalled;
            return new Reply(Marshalling.outcome((byte[]) parts.get(0)), (String) parts.get(1));
        }
    }

    private final UnaryOperator<List<Object>> caller;
    private final Map<Identity, Access> accesses = new EnumMap<>(Identity.class);
    private final Map<List<Object>, HttpCalls> transports = new LinkedHashMap<>();
    private final Map<HttpCalls, BatchingCalls> batchers = new LinkedHashMap<>();
    private final Map<Target, BlockingKvClient> blocking = new LinkedHashMap<>();
    private final Map<Target, AsyncKvClient> asynchronous = new LinkedHashMap<>();

    /** @param caller takes the previous response, and blocks until it can return the next request */
    public JavaClientProgram(UnaryOperator<List<Object>> caller) {
        this.caller = caller;
    }

    @Override
    public void run() {
        new Thread(this::serve, "application").start();
    }

    private void serve() {
        List<Object> response = List.of();
        try (ServerSocket silent = new ServerSocket()) {
            silent.bind(new InetSocketAddress(SILENT_PORT));
            while (true) {
                response = perform(Call.of(caller.apply(response))).stream()
                        .map(Reply::marshal)
                        .toList();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Reply> perform(Call call) {
        if (call.usage == Usage.BACKUP) {
            return List.of(backUp(call.target, (KvOperation.Range) call.operations.get(0)));
        }
        return switch (call.target.client) {
            case BLOCKING, BLOCKING_BATCHES, BLOCKING_CUSTOM -> List.of(block(call));
            case ASYNC, ASYNC_NARROW, ASYNC_CUSTOM -> runAsynchronously(call);
        };
    }

    private Reply block(Call call) {
        BlockingKvClient client = blocking.computeIfAbsent(call.target, target -> switch (target.client) {
            case BLOCKING_BATCHES -> new BlockingKvClient(config(target), batcher(target));
            case BLOCKING_CUSTOM ->
                new BlockingKvClient(
                        config(target),
                        (ThreadLocalRandom.current().nextBoolean() ? transport(target) : batcher(target))::call);
            default ->
                isOpen(target)
                        ? BlockingKvClient.connect(target.addresses())
                        : BlockingKvClient.connect(access(target.identity), target.addresses());
        });
        Supplier<Outcome> execution = () -> client.execute(call.operations.get(0), call.deadline);
        if (call.usage != Usage.INTERRUPTED) {
            return reply(execution);
        }
        Thread application = Thread.currentThread();
        Thread interrupter = new Thread(
                () -> {
                    LockSupport.parkNanos(ThreadLocalRandom.current().nextInt(1_000_000));
                    application.interrupt();
                },
                "interrupter");
        interrupter.start();
        Reply reply = reply(execution);
        Uninterruptibles.joinUninterruptibly(interrupter);
        if (!Thread.interrupted()) {
            throw new AssertionError("the blocking client has cleared the interrupt of its caller");
        }
        return reply;
    }

    private List<Reply> runAsynchronously(Call call) {
        AsyncKvClient client = asynchronous.computeIfAbsent(call.target, target -> switch (target.client) {
            case ASYNC_NARROW -> new AsyncKvClient(config(target), transport(target), /* concurrencyMax= */ 2);
            case ASYNC_CUSTOM -> new AsyncKvClient(config(target), transport(target)::callAsync);
            default ->
                isOpen(target)
                        ? AsyncKvClient.connect(target.addresses())
                        : AsyncKvClient.connect(access(target.identity), target.addresses());
        });
        Supplier<CompletableFuture<Outcome>> earlier =
                () -> client.execute(new KvOperation.Get(Bytes.utf8("unused")), EARLIER_DEADLINE);
        if (call.usage == Usage.IN_CALLBACK) {
            return earlier.get()
                    .handle((outcome, failure) -> execute(client, call))
                    .join();
        } else if (call.usage == Usage.AFTER_CANCELLATION) {
            earlier.get().cancel(false);
        }
        return execute(client, call);
    }

    private List<Reply> execute(AsyncKvClient client, Call call) {
        List<CompletableFuture<Outcome>> pending = call.operations.stream()
                .map(operation -> client.execute(operation, call.deadline))
                .toList();
        if (call.usage == Usage.CLOSED) {
            asynchronous.remove(call.target);
            client.close();
        }
        return pending.stream().map(outcome -> reply(outcome::join)).toList();
    }

    private static Reply reply(Supplier<Outcome> execution) {
        try {
            return new Reply(execution.get());
        } catch (DeniedException | CompletionException e) {
            if (!(e instanceof DeniedException || e.getCause() instanceof DeniedException)) {
                throw e;
            }
            return new Reply(new Outcome.Refused(null), e.toString());
        }
    }

    private Reply backUp(Target target, KvOperation.Range range) {
        Path file = Path.of("/tmp/backup");
        try {
            BackupCall.to(Address.parse(target.addresses()[0]), access(target.identity))
                    .into(file);
            KvState state = Backup.read(file).state();
            Files.delete(file);
            List<Result.Pair> pairs = state.map().entrySet().stream()
                    .filter(pair ->
                            pair.getKey().toUtf8().startsWith(range.prefix().toUtf8()))
                    .map(pair -> new Result.Pair(
                            pair.getKey(),
                            pair.getValue().value(),
                            pair.getValue().revision()))
                    .toList();
            return new Reply(new Outcome.Done(new Result.Page(pairs, false, state.applied())));
        } catch (IOException e) {
            if (Files.exists(file)) {
                throw new AssertionError("a failed backup has left its file", e);
            }
            return new Reply(new Outcome.Refused(null), e.toString());
        }
    }

    private boolean isOpen(Target target) {
        return access(target.identity).equals(Access.OPEN);
    }

    private static ClientConfig config(Target target) {
        ClientConfig usual = BlockingKvClient.patient(
                target.servers.keySet().stream().map(NodeId::of).toList());
        return new ClientConfig(
                usual.nodes(),
                usual.operationNanos(),
                usual.attemptNanos(),
                usual.backoffNanosMin(),
                usual.backoffNanosMax(),
                /* readsAnywhere= */ ThreadLocalRandom.current().nextBoolean());
    }

    private BatchingCalls batcher(Target target) {
        return batchers.computeIfAbsent(transport(target), BatchingCalls::new);
    }

    private HttpCalls transport(Target target) {
        return transports.computeIfAbsent(List.of(target.identity, target.servers), absent -> {
            Map<NodeId, Address> servers = new TreeMap<>();
            target.servers.forEach((id, address) -> servers.put(NodeId.of(id), Address.parse(address)));
            return HttpCalls.to(servers, access(target.identity));
        });
    }

    private Access access(Identity identity) {
        return accesses.computeIfAbsent(identity, absent -> {
            Path authority = ifExists(Credentials.AUTHORITY);
            try {
                return switch (identity) {
                    case TOKEN -> Access.of(authority, ifExists(Credentials.USER_TOKENS));
                    case ADMINISTRATOR -> Access.of(authority, ifExists(Credentials.ADMIN_TOKENS));
                    case CERTIFICATE ->
                        new Access(
                                Pem.context(Path.of(Credentials.CERTIFICATE), Path.of(Credentials.KEY), authority),
                                null);
                    case FORGED_CERTIFICATE ->
                        new Access(
                                Pem.context(
                                        Path.of(Credentials.FORGED_CERTIFICATE), Path.of(Credentials.KEY), authority),
                                null);
                    case WITHOUT_TLS -> Access.of(null, Path.of(Credentials.USER_TOKENS));
                    case WRONG_TOKEN -> new Access(Access.of(authority, null).tls(), "simulated-wrong-token");
                    case WRONG_AUTHORITY ->
                        Access.of(Path.of(Credentials.OTHER_AUTHORITY), Path.of(Credentials.USER_TOKENS));
                };
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static @Nullable Path ifExists(String file) {
        return Files.exists(Path.of(file)) ? Path.of(file) : null;
    }
}
