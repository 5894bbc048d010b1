package dev.ariadne.scenarios.live;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.live.Availability.Obstacle;
import dev.ariadne.scenarios.live.DemoSample.Event.Kind;
import dev.ariadne.scenarios.live.StaleReadHistory.Violation;
import dev.ariadne.sim.nemesis.Plan;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An interactive demo on a real cluster. Clients write and read continuously, and their history is checked as it grows.
 * The user can put and get keys, and can kill, pause, partition, add and remove nodes. Thread-safe.
 */
public final class Demo implements Closeable {
    private static final int CLIENTS = 8;
    private static final int SLOTS = 4;
    private static final long REST_MILLIS = 15;

    /**
     * The maximum number of operations to retain. That many operations cover half an hour and still fit in the heap.
     */
    private static final int KEPT_MAX = 500_000;

    private static final long SAMPLE_MILLIS = 500;
    private static final long REPLY_MILLIS_MAX = 3_000;
    private static final int EVENTS_MAX = 40;
    private static final int EVENT_CHARS_MAX = 400;
    private static final int PAST_MAX = 240;
    private static final long START_NANOS_MAX = Duration.ofMinutes(5).toNanos();

    /** The value is everything after the single space that follows the key. */
    private static final Pattern PUT = Pattern.compile("\\s*put +(\\S+) +(\\S+)(?: (.*))?", Pattern.DOTALL);

    private final LiveCluster cluster;
    private final FaultLog log = new FaultLog();
    private final LiveNemesis nemesis;
    private final LiveHistory history = new LiveHistory(SLOTS, KEPT_MAX);
    private final Meter meter = new Meter();
    private final Recovery recovery = new Recovery();
    private final LiveClients clients;
    private final VisitorClient visitor;
    private final long seed = new SplittableRandom().nextLong() >>> 33;
    private final long origin = System.nanoTime();
    private final List<Consumer<DemoSample>> watchers = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor(Demo::thread);

    /** Runs the fault commands, which complete quickly. */
    private final ExecutorService faultExecutor = Executors.newSingleThreadExecutor(Demo::thread);

    /** Runs membership changes, which block if a fault removes their majority after they have begun. */
    private final ExecutorService membershipExecutor = Executors.newSingleThreadExecutor(Demo::thread);

    /** Describes the membership changes that have not ended yet, oldest first. */
    private final List<String> pendingChanges = new CopyOnWriteArrayList<>();

    /** Oldest first. Guarded by its own monitor. */
    private final List<DemoSample.Event> events = new ArrayList<>();

    private int eventsSoFar;

    /**
     * The term of the last reported leader, or 0 if no leader has been reported yet. Accessed only by the sampler
     * thread.
     */
    private long leaderTerm;

    /** Accessed only by the sampler thread. */
    private boolean hadQuorum = true;

    /** Oldest first. */
    private final Deque<DemoSample> past = new ConcurrentLinkedDeque<>();

    /** Null while stale reads are off. */
    private volatile @Nullable StaleReadClient staleReads;

    private volatile String caption = "";
    private final AtomicBoolean touring = new AtomicBoolean();
    private volatile boolean isTourComplete;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Creates a demo for a cluster whose nodes are not yet running. */
    public Demo(LiveCluster cluster) {
        this.cluster = cluster;
        log.resume(cluster.first(), cluster.members());
        visitor = new VisitorClient(cluster);
        nemesis = new LiveNemesis(cluster, log);
        LiveClients.Listener both = (isUpdate, begun, end) -> {
            meter.answered(isUpdate, begun, end);
            recovery.answered(isUpdate, begun, end);
        };
        clients = new LiveClients(cluster, history, both, SLOTS, REST_MILLIS, seed);
    }

    private static Thread thread(Runnable body) {
        Thread thread = new Thread(body, "demo");
        thread.setDaemon(true);
        return thread;
    }

    /** Starts the nodes, waits for a leader, and starts the clients. */
    public void start() throws IOException, InterruptedException {
        cluster.startAll();
        long begin = System.nanoTime();
        Optional<NodeId> leader = cluster.leader();
        while (leader.isEmpty()) {
            List<Integer> ended = nemesis.ended();
            if (ended.size() == cluster.members().size() || System.nanoTime() - begin > START_NANOS_MAX) {
                throw new IOException("there is no leader; see the logs in " + cluster.directory());
            }
            rest(SAMPLE_MILLIS / 10);
            leader = cluster.leader();
        }
        clients.start(CLIENTS);
        tell(cluster.members().size() + " nodes, node " + leader.orElseThrow() + " leads");
        var unused = sampler.scheduleWithFixedDelay(this::sample, 0, SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Registers a watcher, which receives a sample twice per second. */
    void watch(Consumer<DemoSample> watcher) {
        watchers.add(watcher);
    }

    /** Returns the samples of the last few minutes. */
    List<DemoSample> past() {
        return List.copyOf(past);
    }

    /**
     * Executes a command: {@code kill N|all}, {@code restart N|all}, {@code pause N}, {@code resume N}, {@code cut
     * N,…}, {@code heal}, {@code add}, {@code remove N}, {@code put N KEY VALUE}, {@code get N KEY},
     * {@code load on|off}, {@code stale on|off} or {@code tour}.
     *
     * @return a description of the result
     * @throws IllegalArgumentException if the command is invalid or impossible in the current state
     */
    public String act(String line) throws InterruptedException {
        Matcher put = PUT.matcher(line);
        if (put.matches()) {
            return send(put(put.group(1), put.group(2), Strings.nullToEmpty(put.group(3))));
        }
        String[] words = line.strip().split(" +", -1);
        if (words[0].equals("put") || words[0].equals("get")) {
            checkArgument(
                    words[0].equals("get") && words.length == 3,
                    "a request must be 'put NODE KEY VALUE' or 'get NODE KEY'");
            return send(get(words[1], words[2]));
        }
        String argument = words.length > 1 ? words[1] : "";
        checkArgument(words.length <= 2, "'%s' has too many words; this command takes at most one argument", line);
        return switch (words[0]) {
            case "add" -> add();
            case "remove" -> remove(node(argument));
            case "load" -> load(argument);
            case "stale" -> switchStaleReads(argument);
            case "tour" -> tour();
            case "kill", "restart", "pause", "resume", "cut", "heal" -> inject(words[0], argument);
            default ->
                throw new IllegalArgumentException(
                        "'" + line
                                + "' is not a command; use kill, restart, pause, resume, cut, heal, add, remove, put, get, load, stale or tour");
        };
    }

    /** Validates the visitor's put, without sending it. */
    VisitorClient.Request put(String node, String key, String value) {
        return visitor.put(node(node), key, value);
    }

    /** Like {@link #put}, for a get. */
    VisitorClient.Request get(String node, String key) {
        return visitor.get(node(node), key);
    }

    /** Returns the faults that block a request. */
    Optional<String> obstacle(VisitorClient.Request request) {
        return availability().toUse(request.node()).map(Obstacle::text);
    }

    /** Sends a request even if faults block it, so that the visitor sees the node's real response. */
    String send(VisitorClient.Request request) throws InterruptedException {
        obstacle(request).ifPresent(text -> tell("the request to node " + request.node() + " is blocked: " + text));
        String exchange = visitor.send(request);
        tell(Ascii.truncate(exchange.replace("\n", "  "), EVENT_CHARS_MAX, "…"));
        return exchange;
    }

    private String load(String state) {
        checkArgument(state.equals("on") || state.equals("off"), "the load must be 'on' or 'off', not '%s'", state);
        checkArgument(!touring.get(), "the tour needs the load; wait until the tour ends");
        clients.setPaused(state.equals("off"));
        mark("load " + state, "load " + state);
        return "load " + state;
    }

    private void resumeLoad() {
        if (clients.isPaused()) {
            clients.setPaused(false);
            mark("load on", "load on");
        }
    }

    private synchronized String switchStaleReads(String state) {
        checkArgument(state.equals("on") || state.equals("off"), "stale reads must be 'on' or 'off', not '%s'", state);
        stopStaleReads();
        staleReads = null;
        if (state.equals("on")) {
            resumeLoad();
            var client = new StaleReadClient(cluster, clients, () -> System.nanoTime() - origin, this::report);
            staleReads = client;
            thread(client).start();
        }
        tell("stale reads " + state);
        return "stale reads " + state;
    }

    private synchronized void stopStaleReads() {
        if (staleReads != null) {
            staleReads.stop();
        }
    }

    /** Even a stale read must return a value that was written, so any other value fails the demo. */
    private void report(Violation violation) {
        tell(violation.text());
        if (!violation.isExpected() && isLinearizable()) {
            history.addViolation(violation.history());
        }
    }

    /** Returns the latest violation that stale reads have caused since they were turned on. */
    Optional<Violation> expectedViolation() {
        return Optional.ofNullable(staleReads)
                .map(StaleReadClient::lastViolation)
                .filter(Violation::isExpected);
    }

    private String add() throws InterruptedException {
        return changeMembers("adding a node", () -> {
            nemesis.checkAddition();
            mark("adding node " + cluster.freeId(), "add " + cluster.freeId());
            int id = nemesis.add();
            return tell("node " + id + " was added and is a voter", Kind.NOTICE, id + " added");
        });
    }

    private String remove(int id) throws InterruptedException {
        return changeMembers("removing node " + id, () -> {
            nemesis.checkRemoval(id);
            mark("removing node " + id, "remove " + id);
            nemesis.remove(id);
            return tell("node " + id + " was removed", Kind.NOTICE, id + " removed");
        });
    }

    /** Waits briefly for a change. If it takes longer, its result is published as a notice. */
    private String changeMembers(String what, Callable<String> change) throws InterruptedException {
        pendingChanges.add(what);
        Future<String> done = membershipExecutor.submit(() -> {
            try {
                return change.call();
            } finally {
                pendingChanges.remove(what);
            }
        });
        try {
            return done.get(REPLY_MILLIS_MAX, TimeUnit.MILLISECONDS);
        } catch (TimeoutException later) {
            sampler.execute(() -> reportLateFailure(done, what));
            return what + "…";
        } catch (ExecutionException e) {
            throw new IllegalArgumentException(reason(e), e);
        }
    }

    private void reportLateFailure(Future<String> done, String what) {
        if (!done.isDone()) {
            var unused = sampler.schedule(() -> reportLateFailure(done, what), SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
            return;
        }
        try {
            done.get();
        } catch (ExecutionException e) {
            notice(what + " failed: " + reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String reason(ExecutionException failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return Objects.requireNonNullElse(cause.getMessage(), "internal error: " + cause);
    }

    /** The tour stops one node at a time, so every other fault could cost the quorum. */
    private void checkHealthy() {
        checkArgument(cluster.members().size() >= 3, "the tour needs at least three nodes; add a node first");
        checkArgument(
                pendingChanges.isEmpty(), "the tour cannot start during a change of the members; wait until it ends");
        availability().toUseAllVoters().ifPresent(obstacle -> {
            throw new IllegalArgumentException("the tour needs all nodes, but " + obstacle.text() + " first");
        });
    }

    private String tour() {
        if (!touring.get()) {
            checkHealthy();
        }
        checkArgument(touring.compareAndSet(false, true), "the tour is already running");
        resumeLoad();
        Thread guide = thread(() -> {
            isTourComplete = new Tour(this, unused -> rest(Tour.READING_MILLIS)).run();
            touring.set(false);
        });
        guide.start();
        return "the tour begins";
    }

    /** Blocks until the running tour ends or the demo is closed. */
    public void awaitTour() throws InterruptedException {
        boolean over = false;
        while (touring.get() && !over) {
            over = closed.await(SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Returns whether the last tour ran to its end. */
    public boolean isTourComplete() {
        return isTourComplete;
    }

    /** Blocks until the demo is closed. */
    public void awaitEnd() throws InterruptedException {
        closed.await();
    }

    /** Injects or heals a fault, and describes the result. */
    String inject(String verb, String argument) throws InterruptedException {
        try {
            return faultExecutor.submit(() -> fault(verb, argument)).get();
        } catch (ExecutionException e) {
            throw new IllegalArgumentException(reason(e), e);
        } catch (RejectedExecutionException closing) {
            throw new InterruptedException("the demo is closed");
        }
    }

    private String fault(String verb, String argument) throws IOException, InterruptedException {
        switch (verb) {
            case "kill" -> {
                for (int id : nodes(argument)) {
                    if (!argument.equals("all") || cluster.isAlive(id)) {
                        nemesis.kill(id);
                    }
                }
            }
            case "restart" -> {
                for (int id : nodes(argument)) {
                    if (!argument.equals("all") || !cluster.isAlive(id)) {
                        nemesis.restart(id);
                    }
                }
            }
            case "pause" -> nemesis.pause(node(argument));
            case "resume" -> nemesis.resume(node(argument));
            case "cut" -> nemesis.cutOff(nodes(argument));
            case "heal" -> nemesis.healLinks();
            default -> throw new AssertionError(verb);
        }
        return tell(inWords(verb, argument), Kind.PLAIN, (verb.replace("cut", "cut off") + " " + argument).strip());
    }

    private static String inWords(String verb, String argument) {
        String targets = argument.equals("all")
                ? "all nodes"
                : (argument.contains(",") ? "nodes " : "node ") + argument.replace(",", ", ");
        return switch (verb) {
            case "kill" -> "kill -9 of " + targets;
            case "restart" -> targets.replace("all", "all stopped") + " restarted";
            case "pause" -> targets + " paused (SIGSTOP)";
            case "resume" -> targets + " resumed";
            case "cut" -> targets + " cut off";
            default -> "the network is healed";
        };
    }

    private Set<Integer> nodes(String argument) {
        if (argument.equals("all")) {
            return new TreeSet<>(cluster.members());
        }
        Set<Integer> nodes = new TreeSet<>();
        Arrays.stream(argument.split(",", -1)).forEach(word -> nodes.add(node(word)));
        return nodes;
    }

    private static int node(String word) {
        checkArgument(word.matches("[1-9][0-9]?"), "'%s' is not a node ID", word);
        return Integer.parseInt(word);
    }

    void tell(String text) {
        tell(text, Kind.PLAIN, "");
    }

    /** Publishes an event that can change the throughput, with its label for the chart. */
    private void mark(String text, String label) {
        tell(text, Kind.PLAIN, label);
    }

    /** Publishes an event that the user must not miss, because no response to a command reports it. */
    void notice(String text) {
        tell(text, Kind.NOTICE, "");
    }

    private String tell(String text, Kind kind, String label) {
        synchronized (events) {
            events.add(new DemoSample.Event(++eventsSoFar, seconds(), text, kind, label));
            if (events.size() > EVENTS_MAX) {
                events.remove(0);
            }
        }
        return text;
    }

    /** Sets the caption, which is displayed prominently. An empty text clears it. */
    void caption(String text) {
        caption = text;
        if (!text.isEmpty()) {
            tell(text, Kind.CAPTION, "");
        }
    }

    LiveCluster cluster() {
        return cluster;
    }

    Availability availability() {
        return nemesis.availability();
    }

    Recovery recovery() {
        return recovery;
    }

    double seconds() {
        return (System.nanoTime() - origin) / (double) TimeUnit.SECONDS.toNanos(1);
    }

    private void sample() {
        try {
            for (int id : nemesis.ended()) {
                nemesis.foundDown(id);
                tell("node " + id + " has exited", Kind.NOTICE, id + " exited");
            }
            DemoSample now = look();
            past.addLast(now);
            if (past.size() > PAST_MAX) {
                past.removeFirst();
            }
            watchers.forEach(watcher -> watcher.accept(now));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private DemoSample look() throws InterruptedException {
        Map<Integer, NodeStatus> statuses = cluster.statusesLeadersLast();
        Availability availability = availability();
        String quorumLoss = availability
                .toCommit()
                .map(obstacle -> "Quorum lost: " + obstacle.cause() + ".")
                .orElse("");
        if (quorumLoss.isEmpty() != hadQuorum) {
            hadQuorum = !hadQuorum;
            tell(hadQuorum ? "quorum restored" : quorumLoss);
        }
        tellElection(statuses);
        Map<Integer, DemoSample.Node> nodes = new TreeMap<>();
        for (int id : cluster.members()) {
            NodeStatus status = statuses.get(id);
            String state = "up";
            if (availability.down().contains(id)) {
                state = "down";
            } else if (cluster.isPaused(id)) {
                state = "paused";
            } else if (status == null) {
                state = "starting";
            }
            nodes.put(id, new DemoSample.Node(id, state, status));
        }
        String changeDelay = nemesis.changeDelay().orElse("");
        List<DemoSample.Event> told;
        synchronized (events) {
            told = List.copyOf(events);
        }
        return new DemoSample(
                seed,
                seconds(),
                List.copyOf(nodes.values()),
                cuts(),
                cluster.proxy() != null,
                meter.read(),
                history.tally(),
                told,
                caption,
                quorumLoss,
                List.copyOf(pendingChanges),
                changeDelay,
                clients.isPaused(),
                staleReads != null,
                expectedViolation().orElse(null));
    }

    /** Returns the cut links, as pairs of sender and receiver. */
    private List<List<Integer>> cuts() {
        return LiveNemesis.directions(cluster.members()).stream()
                .filter(direction -> nemesis.isCut(direction.from(), direction.to()))
                .map(direction -> List.of(direction.from(), direction.to()))
                .toList();
    }

    private void tellElection(Map<Integer, NodeStatus> statuses) {
        NodeStatus.leader(statuses.values()).map(statuses::get).ifPresent(leader -> {
            if (leader.term() > leaderTerm) {
                if (leaderTerm > 0) {
                    mark("node " + leader.id() + " was elected in term " + leader.term(), leader.id() + " elected");
                }
                leaderTerm = leader.term();
            }
        });
    }

    /** Returns whether no linearizability violation has been found so far, apart from the expected stale reads. */
    public boolean isLinearizable() {
        return history.tally().answer() != Answer.NOT_LINEARIZABLE;
    }

    /**
     * Returns the retained part of the clients' history, with the stale read that the demo currently shows. That read is
     * omitted after an unexpected violation, which it could hide.
     */
    public History history() {
        Optional<Violation> stale = expectedViolation().filter(unused -> isLinearizable());
        return stale.isEmpty()
                ? history.history()
                : history.historyWith(stale.get().history(), origin);
    }

    /** Returns the faults so far as a plan for the simulator. */
    public Plan plan() {
        return log.plan(seed, cluster.first());
    }

    /** Sleeps for the given time. Throws {@link InterruptedException} if the demo is closed meanwhile. */
    void rest(long millis) throws InterruptedException {
        if (closed.await(millis, TimeUnit.MILLISECONDS)) {
            throw new InterruptedException("the demo is closed");
        }
    }

    /** Stops the clients and the nodes. */
    @Override
    public void close() {
        closed.countDown();
        sampler.shutdownNow();
        membershipExecutor.shutdownNow();
        faultExecutor.shutdownNow();
        stopStaleReads();
        clients.close();
        cluster.close();
    }
}
