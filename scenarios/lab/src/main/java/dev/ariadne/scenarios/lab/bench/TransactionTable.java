package dev.ariadne.scenarios.lab.bench;

import com.google.common.base.Verify;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.isolation.IsolationChecker;
import dev.ariadne.checker.transaction.isolation.IsolationVerdict;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Measures the cost of checking the isolation of an in-memory list-append history, and compares it with Elle. For our
 * checker, the cost is the processor time of the calling thread. For Elle, it is the processor time of the whole
 * process.
 */
final class TransactionTable {
    private static final long SEED = 7193;
    private static final int SAMPLES = 15;
    private static final double WARM_UP_NANOS = 2e9;

    /**
     * A history size, and the CPU time that Elle needed for its first check in a new JVM, if that time was measured.
     * Elle was built from its commit ccdee6f and ran on JDK 17.
     */
    private record Size(int transactions, String elleValid, String elleSkew) {}

    private static final List<Size> SIZES =
            List.of(new Size(10_000, "-", "-"), new Size(100_000, "-", "13.2 s"), new Size(1_000_000, "70.2 s", "-"));

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private final PrintWriter out;

    TransactionTable(PrintWriter out) {
        this.out = out;
    }

    void print(int longest) throws IOException {
        TransactionHistory shortest = history(new SyntheticTransactions(SIZES.get(0).transactions, true));
        for (double spent = 0; spent < WARM_UP_NANOS; spent += check(shortest, true)) {
            // JIT warm-up
        }
        out.printf(
                Locale.ROOT,
                "%n%-44s %12s %12s %12s %8s %10s%n",
                "list-append",
                "transactions",
                "first",
                "later",
                "growth",
                "Elle");
        for (boolean skew : new boolean[] {false, true}) {
            print(SIZES.stream().filter(size -> size.transactions <= longest).toList(), skew);
        }
    }

    /** Interleaves the sizes, so that other load on the computer slows all of them equally. */
    private void print(List<Size> sizes, boolean skew) throws IOException {
        List<TransactionHistory> histories = sizes.stream()
                .map(size -> history(new SyntheticTransactions(size.transactions, skew)))
                .toList();
        double[][] samples = new double[sizes.size()][SAMPLES];
        for (int i = 0; i < SAMPLES; i++) {
            for (int size = 0; size < samples.length; size++) {
                samples[size][i] = check(histories.get(size), skew);
            }
        }
        double before = Double.NaN;
        for (int i = 0; i < samples.length; i++) {
            Arrays.sort(samples[i]);
            double median = samples[i][SAMPLES / 2];
            print(sizes.get(i), skew, median, before);
            before = median;
        }
    }

    private void print(Size size, boolean skew, double median, double before) throws IOException {
        out.printf(
                Locale.ROOT,
                "%-44s %,12d %9.1f ms %9.1f ms %8s %10s%n",
                skew ? "strictly serializable except one write skew" : "strictly serializable",
                size.transactions,
                FirstCheck.millis(size.transactions, skew),
                median / 1e6,
                Double.isNaN(before) ? "" : String.format(Locale.ROOT, "x %.1f", median / before),
                skew ? size.elleSkew : size.elleValid);
    }

    static TransactionHistory history(SyntheticTransactions shape) {
        return shape.play(SEED);
    }

    /** The nanoseconds that a check takes. */
    static double check(TransactionHistory history, boolean skew) {
        long begin = THREADS.getCurrentThreadCpuTime();
        IsolationVerdict verdict = IsolationChecker.check(history, ConsistencyModel.STRICT_SERIALIZABLE);
        long nanos = THREADS.getCurrentThreadCpuTime() - begin;
        Verify.verify(verdict.decision() == Decision.of(!skew), "a wrong verdict: %s", verdict.decision());
        return nanos;
    }
}
