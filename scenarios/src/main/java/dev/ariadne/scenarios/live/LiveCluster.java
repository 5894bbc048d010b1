package dev.ariadne.scenarios.live;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.kvstore.cli.AdjustableClock;
import dev.ariadne.kvstore.cli.NodeCommand;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.live.ClusterFile.Place;
import dev.ariadne.scenarios.live.ClusterFile.State;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of local processes on loopback, each with its own data directory. The nodes exit when this process does,
 * even if it is killed, because they stop when their standard input closes. Traffic between nodes can go through a
 * {@link FaultProxy} if the computer has enough loopback addresses.
 *
 * <p>Only one thread at a time may modify the cluster. Any thread may query it or call {@link #close}.
 */
public final class LiveCluster implements Closeable {
    /** JVM options for a node that starts in half a second and uses little memory. */
    public static final List<String> SMALL =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto", "-Xms32m", "-Xmx256m");

    private static final long TERMINATION_MILLIS = 3_000;

    private final Path directory;
    private final String mainClass;
    private final List<String> jvmOptions;
    private final @Nullable FaultProxy proxy;
    private final NodeStatus.Probe probe = new NodeStatus.Probe();
    private volatile ClusterFile file;

    /** The latest process of each node, which may have exited. */
    private final Map<Integer, Process> processes = new ConcurrentSkipListMap<>();

    private final Set<Integer> paused = new ConcurrentSkipListSet<>();

    /** Guarded by this, so that no process starts after {@link #close}. */
    private boolean closed;

    /** Creates a stopped cluster of small nodes, with a proxy between them if the computer supports that. */
    public LiveCluster(Path directory, int nodes) throws IOException {
        this(directory, nodes, NodeCommand.class.getName(), SMALL, FaultProxy.isPossible());
    }

    /** Creates a stopped cluster without a proxy. */
    public LiveCluster(Path directory, int nodes, List<String> jvmOptions) throws IOException {
        this(directory, nodes, NodeCommand.class.getName(), jvmOptions, false);
    }

    /**
     * Creates a stopped cluster.
     *
     * @param directory the cluster's directory; an existing cluster in it is reused
     * @param nodes the initial number of members, from 1 to 7
     * @param mainClass a main class that accepts the flags of {@code ./ariadne node}
     * @throws IllegalArgumentException if the directory holds a cluster of a different size
     */
    LiveCluster(Path directory, int nodes, String mainClass, List<String> jvmOptions, boolean proxied)
            throws IOException {
        Files.createDirectories(directory);
        this.directory = directory;
        this.mainClass = mainClass;
        this.jvmOptions = List.copyOf(jvmOptions);
        file = ClusterFile.readOrCreate(directory, nodes, proxied, new SplittableRandom());
        boolean named = file.place(1).peers().host().equals(ClusterFile.name(1));
        checkState(
                proxied || !named,
                "%s holds a cluster that needs a proxy between its nodes, but none is available; use another directory",
                directory);
        proxy = named ? new FaultProxy(file) : null;
    }

    /** Returns the IDs of the members, in ascending order. */
    public List<Integer> members() {
        return file.members();
    }

    /** Returns the IDs of all members and spare nodes. */
    List<Integer> places() {
        return IntStream.rangeClosed(1, file.places().size()).boxed().toList();
    }

    /** Returns the initial number of members. */
    int first() {
        return file.first();
    }

    Path directory() {
        return directory;
    }

    /** Returns a node's data directory. */
    public Path data(int id) {
        return directory.resolve("node-" + id);
    }

    /** Returns the proxy between the nodes, or null if there is none. */
    @Nullable
    FaultProxy proxy() {
        return proxy;
    }

    /** Returns the client address of each member. */
    public Map<NodeId, Address> servers() {
        Map<NodeId, Address> servers = new TreeMap<>();
        members().forEach(id -> servers.put(NodeId.of(id), file.place(id).clients()));
        return servers;
    }

    /** Returns a node's peer address. */
    Address peers(int id) {
        return file.place(id).peers();
    }

    /** Returns a node's command-line flags. */
    public List<String> flags(int id) {
        ClusterFile now = file;
        Place own = now.place(id);
        List<Place> known = own.state() == State.FIRST
                ? now.places().subList(0, now.first())
                : now.members().stream().map(now::place).toList();
        String cluster = known.stream().map(place -> place.peers().toString()).collect(Collectors.joining(","));
        List<String> flags = new ArrayList<>(List.of("--cluster", cluster, "--id", Integer.toString(id)));
        flags.addAll(List.of("--port", Integer.toString(own.clients().port())));
        flags.addAll(List.of("--data", data(id).toString()));
        if (own.state() == State.JOINED) {
            flags.addAll(List.of("--listen", own.peers().toString(), "--join"));
        }
        return flags;
    }

    /** Starts all members that are down. */
    public void startAll() throws IOException {
        for (int id : members()) {
            if (!isAlive(id)) {
                start(id);
            }
        }
    }

    /** Starts a member that is down, without waiting until it is ready. */
    public Process start(int id) throws IOException {
        checkState(!isAlive(id), "node %s is already running", id);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("--enable-native-access=ALL-UNNAMED");
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(jvmOptions); // may replace the class path
        if (proxy != null) {
            command.add("-Djdk.net.hosts.file=" + writeHosts(id));
        }
        command.add(mainClass);
        command.addAll(flags(id));
        command.add("--stop-at-eof");
        if (Files.exists(clock(id))) {
            command.addAll(List.of("--clock", clock(id).toString()));
        }
        synchronized (this) {
            checkState(!closed, "the cluster is closed");
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log(id).toFile()))
                    .start();
            paused.remove(id);
            processes.put(id, process);
            return process;
        }
    }

    /**
     * Returns the control for a node's clock. The control affects only the processes that start after this method was
     * first called for the node.
     */
    AdjustableClock.Control clockControl(int id) throws IOException {
        return AdjustableClock.control(clock(id));
    }

    private Path clock(int id) {
        return directory.resolve("node-" + id + ".clock");
    }

    /** Writes the hosts file through which the node resolves its own name and those of its peers. */
    private Path writeHosts(int id) throws IOException {
        List<String> lines = new ArrayList<>(List.of(ClusterFile.HOST + " localhost"));
        for (int other = 1; other <= file.places().size(); other++) {
            lines.add(FaultProxy.host(id, other) + " " + ClusterFile.name(other));
        }
        return Files.write(directory.resolve("node-" + id + ".hosts"), lines, UTF_8);
    }

    /** Returns the process IDs of the running nodes. */
    public List<Long> pids() {
        return processes.values().stream()
                .filter(Process::isAlive)
                .map(Process::pid)
                .toList();
    }

    /** Returns the ID of the node's latest process. */
    public long pid(int id) {
        return process(id).pid();
    }

    /** Returns the file with the node's output across all restarts. */
    public Path log(int id) {
        return directory.resolve("node-" + id + ".log");
    }

    public boolean isAlive(int id) {
        Process process = processes.get(id);
        return process != null && process.isAlive();
    }

    boolean isPaused(int id) {
        return paused.contains(id) && isAlive(id);
    }

    /** Kills a node abruptly, as {@code kill -9} does, and waits for the process to exit. */
    public void kill(int id) throws InterruptedException {
        process(id).destroyForcibly().waitFor();
    }

    /** Suspends a node, as {@code kill -STOP} does. */
    void pause(int id) throws IOException, InterruptedException {
        checkArgument(
                File.separatorChar == '/',
                "Windows cannot pause a process; run the cluster in WSL or a Linux container");
        paused.add(id);
        signal("-STOP", pid(id));
    }

    /** Resumes a paused node. */
    void resume(int id) throws IOException, InterruptedException {
        signal("-CONT", pid(id));
        paused.remove(id);
    }

    private Process process(int id) {
        Process process = processes.get(id);
        checkState(process != null, "node %s was never started", id);
        return process;
    }

    /** Sends a signal with the {@code kill} command, because the JDK can only send signals that terminate a process. */
    static void signal(String signal, long pid) throws IOException, InterruptedException {
        new ProcessBuilder("kill", signal, Long.toString(pid))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    /** Returns the lowest ID that no member has. */
    int freeId() {
        List<Integer> members = members();
        return places().stream()
                .filter(id -> !members.contains(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the cluster already has the maximum of " + members.size() + " nodes"));
    }

    /** Throws {@link IllegalArgumentException} unless the node is a member. */
    void checkMember(int id) {
        List<Integer> members = members();
        checkArgument(
                members.contains(id), "node %s is not a member; the cluster has %s", id, Availability.names(members));
    }

    /** Reserves the given free ID for a member that will join with an empty disk. */
    void join(int id) throws IOException {
        checkState(!isAlive(id), "node %s is still running", id);
        if (Files.exists(data(id))) {
            // The directory itself stays, because it may be a mount point.
            MoreFiles.deleteDirectoryContents(data(id), RecursiveDeleteOption.ALLOW_INSECURE);
        }
        file = file.with(id, State.JOINED, directory);
    }

    /** Kills a node that is no longer a member, and frees its ID. */
    void leave(int id) throws IOException, InterruptedException {
        if (isAlive(id)) {
            kill(id);
        }
        file = file.with(id, State.FREE, directory);
    }

    /** Returns the status of each member that responds. */
    public Map<Integer, NodeStatus> statuses() throws InterruptedException {
        return probe.ask(servers());
    }

    /**
     * Like {@link #statuses}, but queries the leaders again after the other nodes have responded. An older status of a
     * leader could lack entries that its followers already show.
     */
    Map<Integer, NodeStatus> statusesLeadersLast() throws InterruptedException {
        Map<Integer, NodeStatus> statuses = statuses();
        List<NodeId> leaders = statuses.values().stream()
                .filter(NodeStatus::isLeader)
                .map(status -> NodeId.of(status.id()))
                .toList();
        statuses.values().removeIf(NodeStatus::isLeader);
        statuses.putAll(probe.ask(Maps.filterKeys(servers(), leaders::contains)));
        return statuses;
    }

    /** Returns the node that claims to be the leader. If several do, returns the one with the highest term. */
    public Optional<NodeId> leader() throws InterruptedException {
        return NodeStatus.leader(statuses().values()).map(NodeId::of);
    }

    /** Asks all nodes to stop, and kills those that do not. */
    @Override
    public void close() {
        List<Process> all;
        synchronized (this) {
            closed = true;
            for (int id : paused) {
                process(id).destroyForcibly();
            }
            all = List.copyOf(processes.values());
        }
        terminate(all);
        if (proxy != null) {
            proxy.close();
        }
    }

    /** Asks processes to stop, and kills those that do not. */
    public static void terminate(List<Process> all) {
        all.forEach(Process::destroy);
        for (Process process : all) {
            try {
                if (!process.waitFor(TERMINATION_MILLIS, TimeUnit.MILLISECONDS)) {
                    process.destroyForcibly().waitFor();
                }
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
    }
}
