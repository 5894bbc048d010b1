package dev.ariadne.sim.engine.search.source;

import com.google.common.math.StatsAccumulator;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunSource;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.RunSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Shares a search among its sources. The next run comes from the source that has used the least for its weight. A search can be limited by seeds or by
 * time, so a source is charged either its runs or its counted work, whichever is the larger share.
 */
public final class Scheduler {
    /**
     * A run is chosen when the run this many places earlier has ended, regardless of the number of threads. A higher value keeps more threads busy, but
     * the sources learn later. The value grows by one in {@link #LOOKAHEAD_GROWTH} runs.
     */
    private static final int LOOKAHEAD_MIN = 4;

    private static final int LOOKAHEAD_GROWTH = 5;
    private static final int LOOKAHEAD_MAX = 256;

    /** A source that shares a search with others. */
    public interface Source extends RunSource {
        /** The weight of a source whose next run precedes those of all others. */
        double FIRST = Double.POSITIVE_INFINITY;

        /** Returns the current share of this source, relative to that of the random faults. */
        default double weight() {
            return 1;
        }

        /** Returns whether the runs come in addition to the test's seeds. */
        default boolean isAdditional() {
            return false;
        }

        /** Returns whether results can change this source's choices, so that the scheduler must not choose far ahead. */
        default boolean learns() {
            return false;
        }

        /** Returns whether the other sources must not take this source's turn while it waits for a result. */
        default boolean keepsTurn() {
            return false;
        }
    }

    private static final class Account {
        final Source source;
        final StatsAccumulator work = new StatsAccumulator();
        double used;

        Account(Source source) {
            this.source = source;
        }
    }

    /** @param isLeading whether the run has the weight {@link Source#FIRST} */
    record Turn(Source source, RunSpec run, boolean isLeading) {}

    private final List<Account> accounts;

    private final StatsAccumulator work = new StatsAccumulator();

    /** @param sources the earlier source wins a tie */
    public Scheduler(List<Source> sources) {
        accounts = sources.stream().map(Account::new).toList();
    }

    /** @param running the number of chosen runs whose results are still to come */
    Optional<Turn> next(int running) {
        if (running >= lookahead()) {
            return Optional.empty();
        }
        List<Account> order = accounts.stream()
                .sorted(Comparator.comparingDouble(account -> account.used + chargeOf(account)))
                .toList();
        for (Account account : order) {
            double charge = chargeOf(account);
            Optional<RunSpec> run = account.source.next();
            if (run.isPresent()) {
                for (Account idle : order.subList(0, order.indexOf(account))) {
                    idle.used = Math.max(idle.used, account.used); // an idle source saves no turns for later
                }
                account.used += charge;
                return Optional.of(new Turn(account.source, run.get(), charge == 0));
            } else if (account.source.keepsTurn() && running > 0) {
                break;
            }
        }
        return Optional.empty();
    }

    /** The first run is alone, because it shows which sources suit the test. */
    private long lookahead() {
        if (accounts.stream().noneMatch(account -> account.source.learns())) {
            return Long.MAX_VALUE;
        }
        return work.count() == 0 ? 1 : Math.min(LOOKAHEAD_MAX, LOOKAHEAD_MIN + work.count() / LOOKAHEAD_GROWTH);
    }

    private double chargeOf(Account account) {
        double runs = account.work.count() == 0 ? 1 : Math.max(1, account.work.mean() / (1 + work.mean()));
        return runs / account.source.weight();
    }

    void ended(Turn turn, RunResult run) {
        if (run instanceof Ended ended) {
            long counted = Simulator.of(ended.sim()).work();
            accounts.stream()
                    .filter(account -> account.source.equals(turn.source))
                    .forEach(account -> account.work.add((double) counted));
            work.add((double) counted);
        }
        accounts.forEach(account -> account.source.ended(turn.run, run));
    }
}
