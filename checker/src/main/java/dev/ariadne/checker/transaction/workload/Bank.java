package dev.ariadne.checker.transaction.workload;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks transfers between accounts. Every read of all accounts must have the same total. No balance may be negative,
 * unless the options allow it.
 */
final class Bank {
    private final WorkloadOptions options;
    private final Findings findings = new Findings();
    private @Nullable Set<?> accounts;
    private @Nullable Long total;
    private long lowest = Long.MAX_VALUE;
    private long highest = Long.MIN_VALUE;

    private Bank(WorkloadOptions options) {
        this.options = options;
        this.total = options.total();
    }

    static Findings check(History history, WorkloadOptions options) {
        Bank bank = new Bank(options);
        int reads = 0;
        for (Operation operation : history.operations()) {
            if (operation.ok() && operation.function().equals("read")) {
                bank.read(operation);
                reads++;
            }
        }
        bank.findings.fact("reads", reads);
        if (reads == 0) {
            bank.findings.undecided("no read succeeded");
        } else {
            bank.findings.fact("total", bank.total);
            bank.findings.fact("lowest total", bank.lowest);
            bank.findings.fact("highest total", bank.highest);
        }
        return bank.findings;
    }

    private void read(Operation read) {
        if (!(read.output() instanceof Map<?, ?> balances)) {
            throw new IllegalArgumentException(
                    Findings.place(read) + ": a read of a bank must return a map of accounts to balances, not "
                            + Findings.name(read.output()));
        }
        String place = Findings.place(read);
        accounts = accounts == null ? balances.keySet() : accounts;
        long sum = 0;
        boolean complete = true;
        for (Map.Entry<?, ?> balance : balances.entrySet()) {
            String account = Findings.name(balance.getKey());
            if (!accounts.contains(balance.getKey())) {
                findings.forbidden(
                        "unexpected-key",
                        balance.getKey(),
                        place + " read account " + account + ", which is not in the first read");
            }
            if (balance.getValue() instanceof Long amount) {
                sum += amount;
                if (amount < 0 && !options.negativeBalances()) {
                    findings.forbidden("negative-value", amount, place + " read " + amount + " in account " + account);
                }
            } else {
                complete = false;
                findings.forbidden("nil-balance", balance.getKey(), place + " read no balance in account " + account);
            }
        }
        if (!complete) {
            return;
        }
        total = total == null ? Long.valueOf(sum) : total;
        lowest = Math.min(lowest, sum);
        highest = Math.max(highest, sum);
        if (sum != total) {
            findings.forbidden("wrong-total", sum, place + " read a total of " + sum + ", not " + total);
        }
    }
}
