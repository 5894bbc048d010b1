package conformance;

import conformance.Result.Outcome;
import java.io.File;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Compares machines with the real JDK on OpenJDK's own tests. {@code .ci/checks/conformance} prepares the scratch folder and starts this class. */
public final class Conformance {
    private static final String ROW = "%-16s %8s %8s %8s %8s %8s %8s %10s %6s %8s %8s%n";

    private record Job(Suite suite, TestCase test) {}

    /** The test counts in one row of the result table. */
    private static final class Counts {
        long leftOut;
        long failOnRealJdk;
        final List<Outcome> outcomes = new ArrayList<>();
    }

    private final Options options;
    private final Path scratch = Path.of(System.getProperty("conformance.scratch"));
    private final Path cache = scratch.resolve("jdk-" + Runtime.version());
    private final Map<Suite, KnownDifferences> known = new EnumMap<>(Suite.class);
    private final Map<Suite, Counts> counts = new EnumMap<>(Suite.class);
    private final Queue<Job> jobs = new ConcurrentLinkedQueue<>();
    private final List<String> selected = new ArrayList<>();
    private final List<String> report = new ArrayList<>();
    private int errors;

    private Conformance(Options options) {
        this.options = options;
    }

    public static void main(String[] arguments) throws Exception {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
        try {
            System.exit(new Conformance(Options.parse(arguments)).run() ? 0 : 1);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
    }

    private boolean run() throws Exception {
        for (Suite suite : Suite.values()) {
            if (options.touches(suite)) {
                prepare(suite);
            }
        }
        for (String selector : options.selectors()) {
            if (Stream.of(Suite.values()).noneMatch(suite -> suite.toString().equals(selector))
                    && selected.stream().noneMatch(id -> Options.matches(selector, id))) {
                throw new IllegalArgumentException(selector + " is not a suite, a directory of one suite or a test. "
                        + "The suites are " + List.of(Suite.values()) + ". For tests that are left out, see " + cache);
            }
        }
        if (options.realOnly()) {
            System.out.printf("%d of %d tests pass on the real JDK; see %s%n", jobs.size(), selected.size(), cache);
            return true;
        }
        Path results = Files.createTempDirectory(Files.createDirectories(scratch.resolve("results")), "run");
        System.out.printf("Running %d tests on machines; logs are in %s%n", jobs.size(), results);
        runOnMachines(results);
        Files.write(results.resolve("differences.txt"), report.stream().sorted().toList());
        printTable();
        return errors == 0;
    }

    /** Compiles a suite, runs it on the real JDK, and queues the selected tests that pass there. */
    private void prepare(Suite suite) throws Exception {
        List<String> tools = List.of(System.getProperty("java.class.path").split(File.pathSeparator));
        Catalog catalog =
                new Catalog(scratch.resolve("openjdk-" + Runtime.version().feature()), cache.resolve("classes"), tools);
        List<TestCase> all;
        List<TestCase> tests;
        Map<String, String> real;
        Files.createDirectories(cache);
        try (FileChannel lock =
                FileChannel.open(cache.resolve(suite + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock(); // Several checkouts can share the cache.
            all = catalog.tests(suite);
            tests = all.stream()
                    .filter(test -> options.selects(suite, test.id()))
                    .map(test -> options.isVirtual() ? test.onVirtualThread() : test)
                    .toList();
            real = new RealRuns(cache.resolve(options.isVirtual() ? "real-virtual" : "real"), suite).verdicts(tests);
            Files.write(
                    cache.resolve(suite + ".left-out.txt"),
                    catalog.leftOut().entrySet().stream()
                            .map(entry -> entry.getKey() + " " + entry.getValue())
                            .toList());
        }
        Path list = Path.of(System.getProperty("conformance.known"), suite + ".txt");
        known.put(suite, new KnownDifferences(list, options.configuration()));
        for (String id : known.get(suite).ids()) {
            if (all.stream().noneMatch(test -> test.id().equals(id))) {
                error("STALE " + id + ": is listed as a known difference, but is not a test of " + suite);
            }
        }
        Counts row = new Counts();
        counts.put(suite, row);
        row.leftOut = catalog.leftOut().keySet().stream()
                .filter(id -> options.selects(suite, id))
                .count();
        for (TestCase test : tests) {
            selected.add(test.id());
            if (real.get(test.id()).equals(Launcher.PASSED)) {
                jobs.add(new Job(suite, test));
            } else {
                row.failOnRealJdk++;
            }
        }
    }

    private void runOnMachines(Path results) throws Exception {
        Callable<Void> worker = () -> {
            try (MachineRuns runs = new MachineRuns(options, results)) {
                for (Job job = jobs.poll(); job != null; job = jobs.poll()) {
                    boolean skips = !options.runsSlowTests()
                            && known.get(job.suite()).isSkipped(job.test().id());
                    record(job, skips ? new Result(Outcome.SKIPPED, "not run") : runs.run(job.test()));
                }
            }
            return null;
        };
        ExecutorService pool = Executors.newCachedThreadPool();
        try {
            for (Future<Void> task : pool.invokeAll(Collections.nCopies(options.jobs(), worker))) {
                task.get();
            }
        } finally {
            pool.shutdown();
        }
    }

    private synchronized void record(Job job, Result result) {
        String id = job.test().id();
        Outcome outcome = result.outcome();
        counts.get(job.suite()).outcomes.add(outcome);
        KnownDifferences differences = known.get(job.suite());
        boolean isListed = differences.ids().contains(id);
        if (outcome == Outcome.PASSED) {
            if (isListed && !differences.isSkipped(id)) {
                error("STALE " + id + ": is listed as a known difference, but passes");
            }
            return;
        }
        report.add(id + " " + outcome + " " + result.detail());
        if (!isListed || outcome.isNeverAccepted()) {
            error("%s %s: %.300s".formatted(outcome, id, result.detail()));
        }
    }

    private void error(String message) {
        errors++;
        System.out.println(message);
    }

    private void printTable() {
        System.out.printf(
                "%n" + ROW,
                "suite",
                "left out",
                "not real",
                "passed",
                "failed",
                "rejected",
                "skipped",
                "two hashes",
                "hung",
                "crashed",
                "percent");
        Counts total = new Counts();
        counts.forEach((suite, row) -> {
            printRow(suite.toString(), row);
            total.leftOut += row.leftOut;
            total.failOnRealJdk += row.failOnRealJdk;
            total.outcomes.addAll(row.outcomes);
        });
        printRow("total", total);
        System.out.println("\n\"not real\" tests do not pass on the real JDK. The percentage is of those that do.");
        System.out.println(errors == 0 ? "All differences are known." : errors + " results are not accepted.");
    }

    private static void printRow(String name, Counts row) {
        List<Object> cells = new ArrayList<>(List.of(name, row.leftOut, row.failOnRealJdk));
        for (Outcome outcome : Outcome.values()) {
            cells.add(Collections.frequency(row.outcomes, outcome));
        }
        double percent = 100.0 * Collections.frequency(row.outcomes, Outcome.PASSED) / row.outcomes.size();
        cells.add(row.outcomes.isEmpty() ? "-" : String.format(Locale.ROOT, "%.2f", percent));
        System.out.printf(ROW, cells.toArray());
    }
}
