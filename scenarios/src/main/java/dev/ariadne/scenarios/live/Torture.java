package dev.ariadne.scenarios.live;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenWriter;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.report.Report;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.Verdict;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs real processes with real sockets and disks under a fault schedule generated from a seed, while clients record
 * their history. The seed determines the faults and their durations. The affected nodes also depend on the current
 * leader.
 *
 * <p>The run checks three properties:
 *
 * <ul>
 *   <li>The history is linearizable. All keys are read at the end, so a lost acknowledged write is detected.
 *   <li>No node exits on its own.
 *   <li>The service recovers in time whenever there is a healthy quorum.
 * </ul>
 */
public final class Torture implements Closeable {
    /**
     * The settings of a run.
     *
     * @param nodes the number of members
     * @param nanos how long faults are injected
     * @param out the directory for the results
     * @param strikes the names of the fault kinds to inject, in any order, or null for all kinds
     * @param backNanos the time within which the service must recover once there is a healthy quorum
     * @param plant whether to truncate the logs when all nodes are killed, to demonstrate that data loss is detected
     */
    public record Options(
            int nodes,
            long nanos,
            long seed,
            Path out,
            @Nullable List<String> strikes,
            long backNanos,
            boolean plant) {}

    /** The names of all fault kinds, as {@link Options#strikes} accepts them. */
    public static final class FaultNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(TortureFault.values()).map(TortureFault::text).iterator();
        }
    }

    /** Two election timeouts. One timeout is 10 to 19 ticks of 100 ms. */
    public static final long BACK_NANOS = Duration.ofMillis(3_800).toNanos();

    private static final int CLIENTS = 8;
    private static final int SLOTS = 4;
    private static final long REST_MILLIS = 10;
    private static final long CHECKER_STEPS_MAX = 20_000_000;
    private static final long START_NANOS_MAX = Duration.ofMinutes(2).toNanos();

    /** After this time, the run stops waiting for the service to recover. */
    private static final long BACK_NANOS_MAX = Duration.ofSeconds(30).toNanos();

    private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();
    private static final long HOLD_NANOS_MIN = Duration.ofMillis(500).toNanos();
    private static final long HOLD_NANOS_MAX = Duration.ofSeconds(4).toNanos();

    private final Options options;
    private final Consumer<String> out;
    private final Consumer<String> progress;
    private final LiveCluster cluster;
    private final FaultLog log = new FaultLog();
    private final LiveNemesis nemesis;
    private final LiveHistory history = new LiveHistory(SLOTS, Integer.MAX_VALUE);
    private final Recovery recovery = new Recovery();
    private final LiveClients clients;
    private final SplittableRandom random;
    private final Map<TortureFault, Integer> done = new LinkedHashMap<>();
    private final List<String> skipped = new ArrayList<>();
    private final long origin = System.nanoTime();
    private @Nullable SmallDisk disk;
    private int diskOf;
    private volatile @Nullable String failure;
    private volatile boolean closed;
    private boolean judged;

    /**
     * Prepares a run without starting it.
     *
     * @param out receives one line for each event
     * @param progress receives status lines, each of which replaces the previous one
     */
    public Torture(Options options, Consumer<String> out, Consumer<String> progress) throws IOException {
        this.options = options;
        this.out = out;
        this.progress = progress;
        Files.createDirectories(options.out());
        cluster = new LiveCluster(options.out().resolve("nodes"), options.nodes());
        nemesis = new LiveNemesis(cluster, log);
        random = new SplittableRandom(options.seed());
        clients = new LiveClients(cluster, history, recovery, SLOTS, REST_MILLIS, options.seed());
    }

    /** Runs the test, and returns whether it passed. */
    public boolean run() throws IOException, InterruptedException {
        List<TortureFault> strikes = possible();
        skipped.forEach(line -> out.accept("skipped: " + line));
        FaultInjector injector = new FaultInjector(cluster, nemesis, random, options.plant(), disk, diskOf);
        for (int id : cluster.places()) {
            var unused = cluster.clockControl(id);
        }
        cluster.startAll();
        var unused = awaitServing(options.nodes());
        clients.start(CLIENTS);
        back(TortureFault.KILL_ALL, System.nanoTime());
        List<TortureFault> deck = new ArrayList<>();
        for (long begin = System.nanoTime(); failure == null && System.nanoTime() - begin < options.nanos(); ) {
            if (deck.isEmpty()) {
                deck.addAll(strikes);
                Collections.shuffle(deck, new Random(random.nextLong()));
            }
            attempt(injector, deck.remove(0));
        }
        nemesis.healAll();
        clients.join();
        checkHistory();
        summarize();
        return failure == null;
    }

    /** Returns the requested fault kinds that this computer supports, and records a message for each skipped kind. */
    private List<TortureFault> possible() throws InterruptedException {
        List<TortureFault> strikes = new ArrayList<>();
        List<String> asked = options.strikes();
        for (TortureFault strike : TortureFault.values()) {
            if (asked == null || asked.contains(strike.text())) {
                strikes.add(strike);
            }
        }
        checkArgument(
                !strikes.isEmpty() && (asked == null || strikes.size() == asked.size()),
                "--only must list distinct kinds from %s, not %s",
                Arrays.stream(TortureFault.values()).map(TortureFault::text).toList(),
                asked);
        if (cluster.proxy() == null && strikes.removeIf(TortureFault::needsLinks)) {
            skipped.add("partitions and slow links: this computer has no loopback address other than 127.0.0.1");
        }
        if (strikes.contains(TortureFault.FULL_DISK)) {
            mountDisk(strikes);
        }
        return strikes;
    }

    private void mountDisk(List<TortureFault> strikes) throws InterruptedException {
        diskOf = 1 + random.nextInt(options.nodes());
        try {
            disk = new SmallDisk(cluster.data(diskOf));
        } catch (IOException e) {
            strikes.remove(TortureFault.FULL_DISK);
            skipped.add("a full disk: a small file system cannot be mounted here: " + e.getMessage());
        }
    }

    /**
     * Injects a fault. If the injection fails, the run fails, because injecting a fault always succeeds on a working
     * cluster.
     */
    private void attempt(FaultInjector injector, TortureFault strike) throws InterruptedException {
        try {
            strike(injector, strike);
        } catch (IOException e) {
            fail(strike.summary() + ": " + e.getMessage());
        }
    }

    private void strike(FaultInjector injector, TortureFault strike) throws IOException, InterruptedException {
        rest(HOLD_NANOS_MIN);
        String targets = injector.begin(strike);
        long begun = System.nanoTime();
        String during = strike.leavesQuorum() ? back(strike, begun) : "";
        rest(begun + random.nextLong(HOLD_NANOS_MIN, HOLD_NANOS_MAX) - System.nanoTime());
        injector.end(strike);
        long healthy = awaitServing(cluster.members().size() / 2 + 1);
        String after = failure == null ? back(strike, healthy) : "";
        var unused = awaitServing(cluster.members().size());
        done.merge(strike, 1, Integer::sum);
        String met = targets.isEmpty() ? "" : ", " + targets;
        tell(strike.summary()
                + met
                + (during.isEmpty() ? "" : "; recovered in " + during)
                + (after.isEmpty() ? "" : "; after healing, in " + after));
    }

    /** Waits for the service to recover. A quorum has been healthy since the time {@code healthyNanos}. */
    private String back(TortureFault strike, long healthyNanos) throws InterruptedException {
        OptionalLong nanos = recovery.await(healthyNanos, BACK_NANOS_MAX);
        if (nanos.isEmpty()) {
            fail("no update succeeded within 30 s of a healthy quorum, after " + strike.summary());
            return "";
        } else if (nanos.getAsLong() > options.backNanos()) {
            fail("the service needed " + Recovery.seconds(nanos.getAsLong()) + " to recover from " + strike.summary());
        }
        return Recovery.seconds(nanos.getAsLong());
    }

    private void rest(long nanos) {
        long begin = System.nanoTime();
        for (long left = nanos; left > 0 && failure == null; left = nanos - (System.nanoTime() - begin)) {
            watch();
            LockSupport.parkNanos(Math.min(left, POLL_NANOS));
        }
    }

    /** Reports progress, and checks the properties that must hold at all times. */
    private void watch() {
        LiveHistory.Tally tally = history.tally();
        progress.accept(time() + "  " + tally.text());
        if (tally.answer() == Answer.NOT_LINEARIZABLE) {
            fail("the clients' history is not linearizable");
        }
        for (int id : nemesis.ended()) {
            fail("node " + id + " exited unexpectedly; see " + cluster.log(id));
        }
    }

    /** Waits until the given number of nodes respond, and returns the time at which they did. */
    private long awaitServing(int enough) throws InterruptedException {
        long begin = System.nanoTime();
        Map<Integer, NodeStatus> serving = cluster.statuses();
        while (failure == null && serving.size() < enough) {
            watch();
            if (System.nanoTime() - begin > START_NANOS_MAX) {
                fail("only nodes " + serving.keySet() + " are serving 120 s after all were started");
            }
            LockSupport.parkNanos(POLL_NANOS);
            serving = cluster.statuses();
        }
        return serving.values().stream()
                .map(NodeStatus::at)
                .sorted()
                .skip(enough - 1L)
                .findFirst()
                .orElse(begin);
    }

    /** Records the first failure. Ignores failures after {@link #close}, which the shutdown itself may cause. */
    private void fail(String reason) {
        if (failure == null && !closed) {
            failure = reason;
            tell("FAILED: " + reason);
        }
    }

    private void tell(String line) {
        out.accept(time() + "  " + line);
    }

    private String time() {
        long seconds = Duration.ofNanos(System.nanoTime() - origin).toSeconds();
        return String.format(Locale.ROOT, "%02d:%02d", seconds / 60, seconds % 60);
    }

    /** Reads all keys, saves the results, and checks the complete history again. */
    private void checkHistory() throws IOException {
        int silent = clients.readAll();
        if (silent > 0) {
            fail("at the end " + silent + " keys could not be read");
        }
        History whole = history.history();
        Path file = keep(whole);
        Model<?> model = Models.keyValue();
        Verdict verdict = LinearizabilityChecker.check(model, whole, Limits.steps(CHECKER_STEPS_MAX));
        tell(history.tally().text() + " on " + history.keys().size() + " keys: "
                + switch (verdict.answer()) {
                    case LINEARIZABLE ->
                        silent > 0 ? "linearizable" : "linearizable, and every key was read at the end";
                    case NOT_LINEARIZABLE -> "not linearizable";
                    case UNKNOWN -> "some keys could not be checked: " + verdict.reason();
                });
        if (verdict.answer() == Answer.UNKNOWN) {
            fail("some keys could not be checked");
        } else if (verdict.answer() == Answer.NOT_LINEARIZABLE) {
            fail("the clients' history is not linearizable");
            Report report = Report.of(file.toString(), "key-value", model, whole, verdict);
            Files.writeString(options.out().resolve("report.html"), report.html());
            out.accept(report.text());
        }
    }

    /** Saves the clients' history and the fault plan. */
    private Path keep(History whole) throws IOException {
        judged = true;
        Path file = options.out().resolve("history.edn");
        try (Writer writer = Files.newBufferedWriter(file)) {
            JepsenWriter.write(whole, writer);
        }
        Plan plan = log.plan(options.seed(), options.nodes());
        Files.writeString(options.out().resolve("faults.plan"), PlanText.write(plan));
        return file;
    }

    private void summarize() {
        List<Long> times = recovery.all();
        if (!times.isEmpty()) {
            out.accept("recovery time with a healthy quorum (" + times.size() + " measurements): median "
                    + Recovery.seconds(times.get(times.size() / 2)) + ", worst "
                    + Recovery.seconds(times.get(times.size() - 1)) + "; the limit is "
                    + Recovery.seconds(options.backNanos())
                    + (options.backNanos() == BACK_NANOS ? " (two election timeouts)" : ""));
        }
        out.accept("faults: "
                + done.entrySet().stream()
                        .map(each -> each.getValue() + " × " + each.getKey().summary())
                        .collect(Collectors.joining(", ")));
        out.accept("saved in " + options.out()
                + ": history.edn for 'check --model key-value', faults.plan for 'replay --plan'"
                + (failure == null
                        ? ""
                        : ", the nodes' logs and data, and report.html if the history is not linearizable"));
    }

    /** Stops all processes, and deletes their data if the run passed. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        clients.close();
        cluster.close();
        try {
            if (disk != null) {
                disk.close(failure == null ? null : cluster.directory().resolve("disk-of-node-" + diskOf));
            }
            if (!judged && !history.history().operations().isEmpty()) {
                Path file = keep(history.history());
                out.accept("interrupted; the partial results are in " + file.getParent());
            }
            if (failure == null) {
                MoreFiles.deleteRecursively(cluster.directory(), RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } catch (IOException e) {
            out.accept("cleanup failed: " + e.getMessage());
        }
    }
}
