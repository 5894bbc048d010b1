package dev.ariadne.scenarios.cli.check;

import dev.ariadne.checker.transaction.workload.WorkloadOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options of the bank, set-full and long-fork workloads. */
final class WorkloadSwitches {
    @Option(names = "--allow-negative-balances", description = "For bank: allow overdrawn accounts.")
    private boolean negativeBalances;

    @Option(
            names = "--total",
            paramLabel = "AMOUNT",
            description = "For bank: the sum of all accounts (default: the sum in the first read).")
    private @Nullable Long total;

    @Option(
            names = "--linearizable",
            description = "For set-full: once an element is known to be in the set, require every read that begins"
                    + " later to contain it.")
    private boolean linearizable;

    @Option(
            names = "--group-size",
            paramLabel = "KEYS",
            description = "For long-fork: the number of keys per read (default: the number in the first read).")
    private @Nullable Integer groupSize;

    WorkloadOptions options() {
        return new WorkloadOptions(negativeBalances, total, linearizable, groupSize);
    }
}
