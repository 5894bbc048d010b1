package dev.ariadne.sim.engine.search;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Locale;

/** The number of ordinary seeds that had one kind of failure, and the number of seeds that ran. */
public record FailureRate(long failed, long seeds) {
    private static final double MISS_CHANCE = 0.01;

    public FailureRate {
        checkArgument(failed >= 1 && failed <= seeds, "%s of %s seeds cannot have failed", failed, seeds);
    }

    /**
     * Returns how many new seeds must run so that an unfixed bug fails at least once with a probability of 99%. The true failure rate may be lower
     * than the observed one, so the calculation averages over the posterior of the rate, assuming a uniform prior (Laplace's rule of succession).
     */
    public long seedsToConfirmFix() {
        long passing = 0;
        for (double chance = 1; chance > MISS_CHANCE; passing++) {
            chance *= (double) (seeds - failed + 1 + passing) / (seeds + 2 + passing);
        }
        return passing;
    }

    /** Returns a clause for a report. */
    public String advice() {
        return String.format(Locale.ROOT, "%d passing seeds would confirm a fix (99%%)", seedsToConfirmFix());
    }
}
