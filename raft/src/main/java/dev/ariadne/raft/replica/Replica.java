package dev.ariadne.raft.replica;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FailureListener;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.wiring.HostConfig;
import dev.ariadne.raft.wiring.NodeHost;
import dev.ariadne.raft.wiring.NodeLog;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One node of a replicated state machine, with its log, snapshots, threads and connections. Thread-safe.
 *
 * <p>Requests do not block. The future of every request completes within the {@linkplain Builder#timeout timeout}, with
 * a result or with a {@link ReplicaException}. A request waits while there is no leader. Cancelling a future does not
 * withdraw its request.
 *
 * <p>Futures complete on a pool of threads, in no particular order. Their callbacks may block, wait for other requests,
 * or close the replica. All threads are daemon threads, so a server's main thread should wait for {@link #stopped}.
 *
 * @param <S> the state machine
 * @param <R> the result of a command
 */
public final class Replica<S extends ReplicatedState<R>, R extends @Nullable Object> implements Closeable {
    /** How long a slow logger may delay the exit of a JVM whose main thread has ended. */
    private static final Duration EXIT_DELAY_MAX = Duration.ofSeconds(10);

    /** A session cannot be evicted before its time, so this limits how long a wrong clock occupies memory. */
    private static final long CLOCK_LEAD_MILLIS_MAX = Duration.ofHours(1).toMillis();

    private final S state;
    private final HostConfig config;
    private final FailureListener failures;
    private final Callbacks callbacks;
    private final NodeLog log;
    private final boolean exitsOnStop;
    private final NodeHost host;
    private final Requests requests;
    private final ReplicaService<R> service;
    private final AtomicBoolean stopping = new AtomicBoolean();

    /** Each backup keeps an old version of the state in memory, so only one is written at a time. */
    private final AtomicBoolean writingBackup = new AtomicBoolean();

    /** Completes when the host is closed. The user's callbacks never run as part of this future. */
    private final CompletableFuture<@Nullable Void> released = new CompletableFuture<>();

    private volatile @Nullable IOException failure;

    /** Starts a replica with the default settings. See {@link #builder} and {@link Builder#start}. */
    public static <S extends ReplicatedState<R>, R extends @Nullable Object> Replica<S, R> start(
            S state, Path directory, int id, List<String> members) throws IOException {
        return new Builder<S, R>(state, directory, id, members).start();
    }

    /**
     * Returns a builder for a replica. A restarted replica takes the same arguments as at its first start.
     *
     * @param state a new, empty state machine
     * @param directory the data directory, which is created if necessary; its parent must exist
     * @param id the ID of this node. The initial members have the IDs 1, 2, 3 and so on, in the order of the list.
     * @param members the {@code host:port} addresses of the initial members, identical on all of them. Once the node has
     *     a log, the membership in the log takes precedence.
     */
    public static <S extends ReplicatedState<R>, R extends @Nullable Object> Builder<S, R> builder(
            S state, Path directory, int id, List<String> members) {
        return new Builder<>(state, directory, id, members);
    }

    private Replica(Builder<S, R> settings) throws IOException {
        state = settings.state;
        config = settings.hostConfig();
        exitsOnStop = settings.exitsOnStop;
        callbacks = new Callbacks("replica-" + config.id());
        LoggerSink sink = new LoggerSink(config.id(), settings.logger, callbacks);
        log = new NodeLog(sink);
        FailureListener listener = settings.failures;
        failures = listener == null
                ? sink::failed
                : (reason, bug) -> callbacks.execute(() -> listener.failed(reason, bug));
        host = new NodeHost(config, System::nanoTime, this::failed, log::refused);
        requests = new Requests(
                config.nodeId(),
                settings.maxPending,
                settings.timeout,
                callbacks,
                () -> host.loop().offer(now -> {}),
                System::nanoTime);
        try {
            var listeners = new ReplicaService.Listeners(
                    log, settings.leaderChanges, callbacks, () -> stop("was removed from the cluster"));
            service = new ReplicaService<>(
                    new AppliedState<>(state, settings.digest),
                    new ProductionHost(host, config.wire(), callbacks),
                    config.raft(),
                    settings.maxSessions,
                    requests,
                    listeners);
            host.start(service, 0);
        } catch (Throwable e) {
            host.closeAfter(e);
            throw e;
        }
        log.started(service.identity(), null, config.listen(), config.data());
        warnIfExposed();
        callbacks.execute(requests::enforceTimeouts);
        if (settings.closesOnExit) {
            Runtime.getRuntime().addShutdownHook(new Thread(this::closeBeforeExit, "close-replica-" + config.id()));
        }
        if (exitsOnStop) {
            var unused = stopped()
                    .whenComplete((none, cause) -> sink.afterPendingLines(() -> System.exit(cause == null ? 0 : 1)));
        }
    }

    private void warnIfExposed() {
        InetAddress own = config.listen().resolve().getAddress();
        if (Wire.PLAIN.equals(config.wire()) && own != null && !own.isLoopbackAddress()) {
            log.refused("any host that reaches " + config.listen()
                    + " can act as a member; use Wire.tls unless the network is trusted");
        }
    }

    private void closeBeforeExit() {
        try {
            close();
        } catch (IOException e) {
            log.refused("the shutdown failed: " + e.getMessage());
        }
    }

    /**
     * Replicates a command, and returns the result of applying it. Only the leader accepts this call; see
     * {@link #execute(Bytes)} for any member. The commands of one
     * thread that take effect do so in the order of the calls.
     */
    public CompletableFuture<R> submit(Bytes command) {
        return ifSizeIsValid(command, RaftNode.PROPOSAL_BYTES_MAX, () -> service.submit(command));
    }

    /**
     * Replicates a command from any member, and returns the result of applying it. This node forwards the command to the
     * leader, and repeats it after elections and lost connections until the timeout. The command is applied at most
     * once. Concurrent commands take effect in any order.
     *
     * <p>In a cluster that an older version created, the first call changes the format of the log and the snapshots.
     * That call fails with {@link Reason#UPGRADE_REQUIRED} while a member runs a version without this method.
     * Afterwards, such a version cannot be a member.
     */
    public CompletableFuture<R> execute(Bytes command) {
        return ifSizeIsValid(command, Envelope.COMMAND_BYTES_MAX, () -> service.execute(null, command));
    }

    /**
     * Like {@link #execute(Bytes)}, but the caller may retry after any failure, on any member. All calls with the same ID
     * together apply the command at most once, and return the same result. They must pass the same command.
     *
     * <p>The cluster keeps the last request of each client, up to {@link Builder#maxSessions}. A retry of an older request
     * fails with {@link Reason#EXPIRED}. A retry fails with {@link Reason#RESULT_UNAVAILABLE} if the
     * {@linkplain ReplicatedState#resultCodec codec} does not encode the result, if the result exceeds 1 MiB, or if it
     * was dropped because all results together exceeded 16 MiB.
     */
    public CompletableFuture<R> execute(RequestId id, Bytes command) {
        if (id.createdMillis() > System.currentTimeMillis() + CLOCK_LEAD_MILLIS_MAX) {
            String detail = "request " + id + " was created more than an hour in the future, so check the clocks;"
                    + " if this node's clock is slow, retry on another node";
            return requests.rejected(Reason.INVALID, detail, null);
        }
        return ifSizeIsValid(command, Envelope.COMMAND_BYTES_MAX, () -> service.execute(id, command));
    }

    private CompletableFuture<R> ifSizeIsValid(Bytes command, int bytesMax, Supplier<CompletableFuture<R>> request) {
        if (command.isEmpty() || command.length() > bytesMax) {
            String detail = "a command must have 1 to " + bytesMax + " bytes, not " + command.length();
            return requests.rejected(command.isEmpty() ? Reason.INVALID : Reason.TOO_LARGE, detail, null);
        }
        return request.get();
    }

    /**
     * Performs a linearizable read, on any member. The query runs between two commands. It must not block, change the
     * state, or return a mutable part of the state.
     */
    public <T extends @Nullable Object> CompletableFuture<T> read(Function<? super S, ? extends T> query) {
        Objects.requireNonNull(query, "query");
        return service.read(() -> query.apply(state));
    }

    /**
     * Like {@link #read}, but reads the state that this node has applied so far, without a leader or a quorum. The result
     * may lack any number of completed commands, even those of the caller. It never includes an uncommitted command.
     * After a restart, it may be older than an earlier result from this node.
     */
    public <T extends @Nullable Object> CompletableFuture<T> readStale(Function<? super S, ? extends T> query) {
        Objects.requireNonNull(query, "query");
        return service.readStale(() -> query.apply(state));
    }

    /** Reads the membership linearizably, on any member. */
    public CompletableFuture<List<Member>> members() {
        return service.members();
    }

    /**
     * Adds a member, or promotes a learner. Call this on the leader. When the future has completed, start a new node with
     * {@link Builder#join}. The node is a learner until it has caught up, and the leader then promotes it.
     *
     * @throws IllegalArgumentException if the ID is not positive or the address is malformed
     */
    public CompletableFuture<@Nullable Void> addVoter(int id, String address) {
        return service.change(
                new MemberChange.Add(NodeId.of(id), new Contact(parse(address).toString(), 0, true)));
    }

    /** Like {@link #addVoter}, for a member that receives the log and serves reads, but does not vote. */
    public CompletableFuture<@Nullable Void> addLearner(int id, String address) {
        return service.change(
                new MemberChange.Add(NodeId.of(id), new Contact(parse(address).toString(), 0, false)));
    }

    /**
     * Removes a member, if a majority of the remaining voters responds. Call this on the leader. The removed replica
     * stops by itself when the cluster no longer needs it. A repeated removal succeeds. An ID that has never been a
     * member is rejected, unless the leader cannot know that because it has restored a snapshot.
     *
     * @throws IllegalArgumentException if the ID is not positive
     */
    public CompletableFuture<@Nullable Void> removeMember(int id) {
        return service.change(new MemberChange.Remove(NodeId.of(id), OptionalLong.empty()));
    }

    /**
     * Like {@link #removeMember(int)}, but fails with {@link Reason#INVALID} if the member has another
     * {@link #incarnation}. A delayed or repeated call therefore cannot remove a replacement that has joined with the same ID.
     */
    public CompletableFuture<@Nullable Void> removeMember(int id, long incarnation) {
        return service.change(new MemberChange.Remove(NodeId.of(id), OptionalLong.of(incarnation)));
    }

    /**
     * Reads a member's incarnation linearizably, on any member. The incarnation is a number that identifies the member's
     * data directory. The result is 0 if the member has not joined yet, and -1 if the ID is not a member.
     */
    public CompletableFuture<Long> incarnation(int id) {
        return service.incarnation(NodeId.of(id));
    }

    /**
     * Changes the address of a member, if the voters have a responsive majority without it. Call this on the leader,
     * and then restart the member with its directory and {@link Builder#listen}.
     *
     * @throws IllegalArgumentException if the ID is not positive or the address is malformed
     */
    public CompletableFuture<@Nullable Void> moveMember(int id, String address) {
        return service.change(
                new MemberChange.Move(NodeId.of(id), parse(address).toString()));
    }

    /**
     * Like {@link #moveMember}, even if the majority needs the member, as with two voters. The cluster then stops until
     * the member runs at the new address, and no request can correct a wrong address.
     */
    public CompletableFuture<@Nullable Void> forceMoveMember(int id, String address) {
        return service.force(new MemberChange.Move(NodeId.of(id), parse(address).toString()));
    }

    /** Returns the ID of the leader, if this node knows it. The result may be out of date. */
    public OptionalInt leader() {
        return StatusPublisher.id(requests.leader());
    }

    /** Returns this node's view of itself and of the cluster. This method needs no leader, and never blocks. */
    public ReplicaStatus status() {
        return service.status();
    }

    /** Returns this node's metrics in the Prometheus text format. This method needs no leader, and never blocks. */
    public String metrics() {
        return service.metrics();
    }

    /**
     * Returns a future that completes when this node has applied every command that completed before this call. It
     * fails if the disk is full or hung, if the node is a leader that cannot commit, or if it does not catch up within
     * the timeout. After each start, a node with a {@linkplain Builder#digest digest} first compares it with the other
     * members, and the future fails while a member differs and none agrees. It also fails whenever a majority of the voters
     * agrees on another digest. In a rolling restart, repeat this call until it succeeds before you stop the next node.
     */
    public CompletableFuture<@Nullable Void> ready() {
        return service.ready();
    }

    /**
     * Transfers the leadership to the most up-to-date voter. Call this on the leader, which rejects commands during the
     * transfer. The future returns the ID of the new leader, or fails with {@link Reason#TRANSFER_FAILED}.
     */
    public CompletableFuture<Integer> transferLeadership() {
        return service.transferLeadership(null);
    }

    /**
     * Like {@link #transferLeadership()}, but succeeds only if the given voter becomes the leader.
     *
     * @throws IllegalArgumentException if the ID is not positive
     */
    public CompletableFuture<Integer> transferLeadership(int to) {
        return service.transferLeadership(NodeId.of(to));
    }

    /**
     * Takes a snapshot of the state that this node has applied, and compacts its log. The node needs no leader for
     * this. The future returns the last log index in the snapshot when the snapshot is durable. If the request times
     * out, a snapshot that has started still continues.
     */
    public CompletableFuture<Long> snapshot() {
        return service.snapshot();
    }

    /**
     * Writes a backup for {@link Backups#restore}, on any member. The backup contains every command that completed
     * before this call. The future returns the last log index in the backup when the file is durable. The timeout does
     * not apply to writing the file, and an error in that step fails the future with a plain {@link IOException}.
     *
     * @param file the file to create, which must not exist, and must be outside the data directory
     */
    public CompletableFuture<Long> backup(Path file) {
        if (file.toAbsolutePath()
                .normalize()
                .startsWith(config.data().toAbsolutePath().normalize())) {
            return requests.rejected(
                    Reason.INVALID, "the backup " + file + " must be outside the data directory", null);
        }
        if (!writingBackup.compareAndSet(false, true)) {
            return requests.rejected(Reason.BUSY, "another backup is in progress, so retry later", null);
        }
        return service.backup()
                .thenApplyAsync(contents -> write(contents, file), callbacks)
                .whenComplete((index, failed) -> writingBackup.set(false))
                .copy(); // cancelling the original would skip the previous step
    }

    private long write(Backups.Contents contents, Path file) {
        try {
            long index = contents.writeTo(file);
            log.info().with("entry", index).with("file", file).log("backup written");
            return index;
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /**
     * Returns a future that completes when the replica has stopped and has released its port and directory. It completes
     * normally after {@link #close} or a removal, and with an {@link IOException} after a failure.
     */
    public CompletableFuture<@Nullable Void> stopped() {
        return released.handleAsync(
                (none, closeFailure) -> {
                    Throwable cause = failure == null ? closeFailure : failure;
                    if (cause != null) {
                        throw new CompletionException(cause);
                    }
                    return null;
                },
                callbacks);
    }

    /**
     * Shuts the replica down gracefully. It rejects new requests, gives the pending requests one election timeout to
     * finish, transfers its leadership, and releases its port and directory. A call from the state machine or from a
     * query only starts the shutdown.
     *
     * @throws IOException if the disk fails or hangs during the shutdown; the replica has stopped nevertheless
     */
    @Override
    public void close() throws IOException {
        stop("was closed");
        try {
            if (!service.isLoopThread()) {
                released.join();
            }
        } catch (CompletionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            throw new IOException(cause.getMessage(), cause);
        }
    }

    private void failed(String reason, @Nullable Throwable bug) {
        String detail = "node " + config.id() + " has failed: " + reason;
        failure = new IOException(detail, bug);
        requests.stop(detail, bug, 0);
        failures.failed(reason, bug);
        if (exitsOnStop) {
            keepJvmAliveUntilExit();
        }
        stop("has failed");
    }

    /**
     * Starts a thread that is not a daemon. A main thread that waits for {@link #stopped} could otherwise end the JVM
     * first, with its own exit status.
     */
    private void keepJvmAliveUntilExit() {
        Thread thread = new Thread(
                () -> {
                    released.exceptionally(closeFailure -> null).join();
                    Uninterruptibles.sleepUninterruptibly(EXIT_DELAY_MAX);
                },
                "exit-replica-" + config.id());
        thread.setDaemon(false);
        thread.start();
    }

    private void stop(String event) {
        if (stopping.compareAndSet(false, true)) {
            log.info().log("stopping: the node " + event);
            callbacks.execute(() -> shutDown("node " + config.id() + " " + event));
        }
    }

    private void shutDown(String detail) {
        try (host) {
            requests.stop(
                    detail, null, config.raft().electionTicks() * config.raft().tickNanos());
            log.handedOver(host.transferLeadership());
        } catch (Throwable e) {
            released.completeExceptionally(e);
            return;
        }
        released.complete(null);
    }

    /** Parses a list of initial members. */
    static List<Address> parse(List<String> members) {
        List<Address> addresses = members.stream().map(Replica::parse).toList();
        checkArgument(!members.isEmpty(), "the list of members must have at least one address");
        checkArgument(
                Set.copyOf(addresses).size() == members.size(),
                "the members must have different addresses: %s",
                members);
        return addresses;
    }

    private static Address parse(String text) {
        Address address = Address.parse(text);
        checkArgument(address.port() != 0, "other nodes cannot connect to %s; choose a port other than 0", text);
        return address;
    }

    /** The optional settings of a replica. */
    public static final class Builder<S extends ReplicatedState<R>, R extends @Nullable Object> {
        private final S state;
        private final Path directory;
        private final int id;
        private final List<Address> members;
        private @Nullable Address listen;
        private boolean joins;
        private boolean holdsFormat;
        private @Nullable LongSupplier digest;
        private RaftNodeConfig raft = RaftNodeConfig.DEFAULT;
        private @Nullable Wire wire;
        private Duration timeout = Duration.ofSeconds(5);
        private int maxPending = 10_000;
        private int maxSessions = 50_000;
        private System.Logger logger = System.getLogger(Replica.class.getName());
        private @Nullable FailureListener failures;
        private boolean closesOnExit;
        private boolean exitsOnStop;
        private Consumer<LeaderChange> leaderChanges = change -> {};

        private Builder(S state, Path directory, int id, List<String> members) {
            this.state = Objects.requireNonNull(state, "state");
            this.directory = Objects.requireNonNull(directory, "directory");
            this.id = id;
            checkArgument(id >= 1, "the node ID must be positive, not %s", id);
            this.members = parse(members);
        }

        /**
         * Makes a node with an empty directory join a running cluster, whose leader must already have
         * {@linkplain Replica#addVoter added} it. The list of members must include at least one running member.
         * A node with this option never creates a cluster, so set it on every node once the cluster exists.
         */
        public Builder<S, R> join() {
            joins = true;
            return this;
        }

        /** Sets the address to listen at, such as {@code 0.0.0.0:7000}. The default is this ID's address in the list. */
        public Builder<S, R> listen(String address) {
            listen = parse(address);
            return this;
        }

        /** Sets the timing and the snapshot intervals. The default is {@link RaftNodeConfig#DEFAULT}. */
        public Builder<S, R> config(RaftNodeConfig config) {
            raft = Objects.requireNonNull(config, "config");
            return this;
        }

        /**
         * Sets a fixed number of log entries between two snapshots, and keeps half as many entries for lagging followers.
         * This is a shorthand for {@link RaftNodeConfig#withSnapshots}, so call it after {@link #config}.
         */
        public Builder<S, R> snapshotEvery(long entries) {
            raft = raft.withSnapshots(entries, raft.snapshotEveryBytes(), entries / 2);
            return this;
        }

        /**
         * Sets whether a leader that is much slower than the other voters transfers its leadership, which is the default.
         * This is a shorthand for {@link RaftNodeConfig#withSlowLeaderHandover}, so call it after {@link #config}.
         */
        public Builder<S, R> slowLeaderHandover(boolean enabled) {
            raft = raft.withSlowLeaderHandover(enabled);
            return this;
        }

        /**
         * Keeps the format of the log and the snapshots from rising, so that the cluster can return to the version that wrote
         * them. Set this on all members. A cluster in format 0, which includes a new one, then rejects
         * {@link Replica#execute} with {@link Reason#UPGRADE_REQUIRED}.
         */
        public Builder<S, R> holdFormat() {
            holdsFormat = true;
            return this;
        }

        /**
         * Makes the members compare a digest of their states. A replica fails if a majority has independently computed
         * another digest, and it does not start again with its directory. The function runs after each entry, so it should
         * return a value that the state machine maintains.
         * Equal states must have equal digests on all members, even after a snapshot has been restored.
         */
        public Builder<S, R> digest(ToLongFunction<? super S> function) {
            Objects.requireNonNull(function, "function");
            digest = () -> function.applyAsLong(state);
            return this;
        }

        /** Makes the JVM {@linkplain Replica#close close} the replica before it exits, for example on SIGTERM. */
        public Builder<S, R> closeOnExit() {
            closesOnExit = true;
            return this;
        }

        /**
         * Exits the JVM when the replica has {@linkplain Replica#stopped stopped}, with status 1 after a failure and 0
         * otherwise. A failure can mean that the node's data is lost or wrong. If a supervisor restarts a failed node, use
         * {@link #join} once the cluster exists, so that a restart without the directory cannot create an empty cluster.
         */
        public Builder<S, R> exitOnStop() {
            exitsOnStop = true;
            return this;
        }

        /**
         * Selects {@link Wire#tls} or {@link Wire#PLAIN}. Without this call, the node uses plain TCP, and may listen only on
         * loopback. With plain TCP, any host that reaches the node can act as a member.
         */
        public Builder<S, R> wire(Wire connections) {
            wire = Objects.requireNonNull(connections, "connections");
            return this;
        }

        /** Sets the time after which a request fails. The default is 5 seconds. */
        public Builder<S, R> timeout(Duration time) {
            checkArgument(time.compareTo(Duration.ZERO) > 0, "the timeout must be positive, not %s", time);
            timeout = time;
            return this;
        }

        /** Sets the number of pending requests at which new requests are rejected. The default is 10,000. */
        public Builder<S, R> maxPending(int requests) {
            checkArgument(requests > 0, "maxPending must be positive, not %s", requests);
            maxPending = requests;
            return this;
        }

        /**
         * Sets the number of clients whose last request the cluster remembers. The default is 50,000. Each concurrent
         * call of {@link Replica#execute(Bytes)} counts as a client. Give all members the same value, because each
         * command enforces the limit of the member that received it. The cluster exceeds the limit by up to 150,000
         * clients, so that it can remember each request for at least a minute.
         */
        public Builder<S, R> maxSessions(int clients) {
            checkArgument(clients > 0, "maxSessions must be positive, not %s", clients);
            maxSessions = clients;
            return this;
        }

        /** Sets the listener for a failure of the disk or the state machine. The default logs the failure. */
        public Builder<S, R> onFailure(FailureListener listener) {
            failures = Objects.requireNonNull(listener, "listener");
            return this;
        }

        /**
         * Sets the listener for changes of the leader. It receives one event at a time, in order, and may block. When
         * the replica stops, the last event has no leader.
         */
        public Builder<S, R> onLeaderChange(Consumer<LeaderChange> listener) {
            leaderChanges = Objects.requireNonNull(listener, "listener");
            return this;
        }

        /** Sets the logger for operational events. The default is the system logger with the name of this class. */
        public Builder<S, R> logger(System.Logger destination) {
            logger = Objects.requireNonNull(destination, "destination");
            return this;
        }

        /**
         * Recovers or creates the node, and starts it. Only a joining node waits for a leader.
         *
         * @throws IllegalArgumentException if a new node is neither an initial member nor configured to join
         * @throws IOException with a one-line message if the directory or the address cannot be used, if the node
         *     cannot join, or if it would listen on an address other than loopback without {@link #wire}
         */
        public Replica<S, R> start() throws IOException {
            return new Replica<>(this);
        }

        private Wire wireAt(Address own) throws IOException {
            if (wire != null) {
                return wire;
            }
            InetAddress resolved = own.resolve().getAddress();
            if (resolved == null) {
                throw new IOException("cannot listen at " + own + " for other nodes: the host name is unknown");
            } else if (!resolved.isLoopbackAddress()) {
                throw new IOException("listening at " + own
                        + " would let any host act as a member: call Builder.wire(Wire.tls(context)),"
                        + " or Builder.wire(Wire.PLAIN) if the network is trusted");
            }
            return Wire.PLAIN;
        }

        private HostConfig hostConfig() throws IOException {
            checkArgument(
                    listen != null || id <= members.size(),
                    "node %s has no address in %s; add it to the list, or call Builder.listen",
                    id,
                    members);
            Address own = listen == null ? members.get(id - 1) : listen;
            return new HostConfig(
                    id,
                    own,
                    members,
                    joins,
                    directory,
                    raft,
                    wireAt(own),
                    0,
                    holdsFormat,
                    new ReplicaRemedies(id, own));
        }
    }
}
