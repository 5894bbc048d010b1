package dev.ariadne.scenarios.lab.bench;

import com.sun.management.OperatingSystemMXBean;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileArgument;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.lab.bench.SimBench.Measured;
import dev.ariadne.scenarios.lab.bench.SimBench.Size;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.scenarios.zookeeper.ZooKeeper;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures the speed of the simulator, the checker or the real store. */
@Command(
        name = "bench",
        subcommands = {BenchStoreCommand.class, BenchSearchCommand.class},
        mixinStandardHelpOptions = true,
        description = {
            "Measures the speed of the simulator, the checker or the real store.",
            "",
            "sim: runs a fixed swarm workload on one thread with all oracles enabled, for clusters of 3, "
                    + "5 and 7 nodes and for 10, 60 and 600 simulated seconds. Prints the median of several "
                    + "measurements, based on the CPU time of the whole process. Then runs the machines benchmark.",
            "",
            "machines: measures three workloads on simulated machines: context switches between two threads, three"
                    + " ZooKeeper servers that are idle for ten simulated minutes, and ZooKeeper runs of one simulated"
                    + " minute with three clients. Prints the medians.",
            "",
            "checker: checks synthetic histories of transactions for isolation. Then checks recorded and synthetic"
                    + " histories for linearizability with each engine on one thread, and prints the median CPU time of"
                    + " each check, excluding parsing. A '-' means that the engine does not support the history.",
            "",
            "growth: times each feature of the simulator, the checker and the store at its usual size and at ten times that size."
                    + " A cost may grow at most " + GrowthTable.GROWTH_MAX + " times, and a page may cost at most "
                    + GrowthTable.PAGE_RATIO_MAX + " times as much as its traced run.",
            "",
            "Exit codes: 0 measured, 1 a run found a violation, an engine gave a wrong verdict or a cost exceeded its limit,"
                    + " 2 usage error.",
            ""
        })
public final class BenchCommand extends BaseCommand implements Callable<Integer>, FileArgument.Implied {
    enum What {
        sim,
        machines,
        checker,
        growth
    }

    private static final int QUICK_LENGTH = 10_000;

    private static final List<Integer> NODES = List.of(3, 5, 7);
    private static final List<Integer> SECONDS = List.of(10, 60, 600);

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "WHAT",
            description =
                    "Benchmark to run: sim, machines, checker or growth. 'bench store' and 'bench search' are separate commands.")
    private @Nullable What what;

    @Option(
            names = "--quick",
            description = "For sim, measure only 5 nodes and 60 simulated seconds. For checker, skip synthetic "
                    + "histories of more than 10,000 operations.")
    private boolean quick;

    @Option(
            names = "--simulate",
            defaultValue = "1200",
            paramLabel = "SECONDS",
            description = "Simulated seconds per measurement (default: ${DEFAULT-VALUE}).")
    private int simulate;

    @Option(
            names = "--times",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of measurements for each row (default:" + " ${DEFAULT-VALUE}).")
    private int times;

    @Option(
            names = "--warm-up",
            defaultValue = "12000",
            paramLabel = "SECONDS",
            description = "Simulated seconds of JIT warm-up before the first measurement (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "20",
            description = "For machines: number of ZooKeeper runs to measure. The same number of warm-up runs precedes"
                    + " them (default: ${DEFAULT-VALUE}).")
    private int seeds;

    @Option(
            names = "--against",
            paramLabel = "FILE",
            description = "Compare the results of the sim and machines benchmarks with the baseline in this file. If"
                    + " the file does not exist, write the results to it.")
    @FileUse(Role.READS)
    private @Nullable Path against;

    @Option(
            names = "--histories",
            paramLabel = "DIR",
            defaultValue = "${sys:checker.histories}",
            description = "For checker: directory with recorded histories and their expected.tsv.")
    @FileUse(Role.READS)
    private @Nullable Path histories;

    private final Figures figures = new Figures();
    private boolean violated;

    @Override
    public List<FileArgument> impliedFiles() {
        return against == null || Files.exists(against)
                ? List.of()
                : List.of(FileArgument.of("--against", against, Role.WRITES_FILE));
    }

    @Override
    public Integer call() throws IOException {
        Arguments.require(what != null, "name a benchmark: sim, machines, checker, growth, search or store");
        if (what == What.checker) {
            return checker();
        }
        Arguments.require(times > 0, "--times must be at least 1, not " + times);
        Arguments.require(seeds > 0, "--seeds must be at least 1, not " + seeds);
        if (what == What.growth) {
            return growth();
        } else if (what == What.sim) {
            sim();
        }
        machines();
        if (against != null) {
            figures.compare(against, out());
        }
        return violated ? 1 : 0;
    }

    private int checker() throws IOException {
        PrintWriter out = out();
        new TransactionTable(out).print(quick ? QUICK_LENGTH : Integer.MAX_VALUE);
        CheckerTable table = new CheckerTable(out);
        if (histories == null) {
            out.println("no recorded histories: pass their directory with --histories");
        } else if (!Files.exists(histories.resolve("expected.tsv"))) {
            out.println("no recorded histories: there is no " + histories.resolve("expected.tsv"));
        } else {
            table.printFiles(histories);
        }
        table.printSynthetic(quick ? QUICK_LENGTH : Integer.MAX_VALUE);
        return table.contradicted() ? 1 : 0;
    }

    private int growth() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        List<String> problems = new GrowthTable(out(), system::getProcessCpuTime).print(GrowthFeatures.all(), times);
        problems.forEach(err()::println);
        return problems.isEmpty() ? 0 : 1;
    }

    private void machines() {
        PrintWriter out = out();
        MachineBench bench;
        try {
            bench = new MachineBench();
        } catch (IOException e) {
            out.println("\ncannot run the machines benchmark: " + e.getMessage());
            return;
        }
        Map<String, Double> medians = bench.measure(seeds, quick ? 3 : seeds);
        out.printf(Locale.ROOT, "%n%-52s %12s%n", "machines (ZooKeeper " + ZooKeeper.USUAL_VERSION + ")", "median");
        medians.forEach((name, figure) -> {
            figures.add(name, figure);
            out.printf(Locale.ROOT, "%-52s %,12.0f%n", name, figure);
        });
    }

    private void sim() {
        Arguments.require(simulate > 0, "--simulate must be at least 1, not " + simulate);
        PrintWriter out = out();
        SimBench bench = new SimBench(this::violated);
        bench.measure(Size.STANDARD, Math.max(1, warmUp / Size.STANDARD.seconds()), 1);
        out.printf(
                Locale.ROOT,
                "%5s %8s %6s %16s %12s %18s %12s %12s %10s%n",
                "nodes",
                "seconds",
                "seeds",
                "deliveries/CPU-s",
                "ticks/CPU-s",
                "simulated s/CPU-s",
                "seeds/CPU-h",
                "bytes/event",
                "heap MiB");
        for (Size size : quick ? List.of(Size.STANDARD) : sizes()) {
            Measured measured = bench.measure(size, seeds(size), times);
            figures.add(
                    "simulated s/CPU-s, %d nodes, %d s".formatted(size.nodes(), size.seconds()),
                    measured.simulatedPerSecond());
            print(out, measured);
        }
    }

    private static List<Size> sizes() {
        List<Size> sizes = new ArrayList<>();
        for (int nodes : NODES) {
            SECONDS.forEach(seconds -> sizes.add(new Size(nodes, seconds)));
        }
        return sizes;
    }

    private int seeds(Size size) {
        return Math.max(1, simulate / size.seconds());
    }

    private void violated(RunReport report) {
        violated = true;
        err().println("the figures include an incomplete run: seed "
                + report.plan().seed() + " FAILED " + report.violation());
    }

    private static void print(PrintWriter out, Measured measured) {
        out.printf(
                Locale.ROOT,
                "%5d %8d %6d %,16.0f %,12.0f %,18.1f %,12.0f %,12.0f %10s%n",
                measured.size().nodes(),
                measured.size().seconds(),
                measured.seeds(),
                measured.deliveriesPerSecond(),
                measured.ticksPerSecond(),
                measured.simulatedPerSecond(),
                measured.seedsPerHour(),
                measured.bytesPerEvent(),
                measured.heapPeak() == 0
                        ? "-"
                        : String.format(Locale.ROOT, "%,.1f", measured.heapPeak() / (double) (1 << 20)));
    }
}
