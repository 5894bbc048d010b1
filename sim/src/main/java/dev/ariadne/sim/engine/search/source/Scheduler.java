package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.nemesis.RunSpec;
import com.google.common.math.StatsAccumulator;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunSource;
import dev.ariadne.sim.harness.Simulator;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Shares a search among its sources. The next run comes from the source that has used the least for its weight. A search can be limited by seeds or by
 * time, so a source is charged either its runs or its counted work, whichever is the larger share.
 */
public final class Scheduler implements RunSource {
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
        double weight();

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

    private record Chosen(Account account, RunSpec spec, RunSpec played) {}

    private final List<Account> accounts;
    private final BiFunction<RunSpec, Boolean, RunSpec> knobs;
    private final Queue<Chosen> running = new ArrayDeque<>();
    private final StatsAccumulator work = new StatsAccumulator();

    /**
     * @param sources the earlier source wins a tie
     * @param knobs adds the knobs of the variations and of the known findings to a run, given whether that run has the weight {@link Source#FIRST}
     */
    public Scheduler(List<Source> sources, BiFunction<RunSpec, Boolean, RunSpec> knobs) {
        accounts = sources.stream().map(Account::new).toList();
        this.knobs = knobs;
    }

    @Override
    public Optional<RunSpec> next() {
        if (running.size() >= lookahead()) {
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
                RunSpec played = knobs.apply(run.get(), charge == 0);
                running.add(new Chosen(account, run.get(), played));
                return Optional.of(played);
            } else if (account.source.keepsTurn() && !running.isEmpty()) {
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

    /** Returns the source of the run whose result is the next one. */
    public Source sourceOfOldestRun() {
        return running.element().account.source;
    }

    @Override
    public void cancel(Predicate<RunSpec> condition) {
        running.removeIf(each -> condition.test(each.played));
    }

    @Override
    public void ended(RunSpec played, RunResult run) {
        Chosen chosen = running.remove();
        if (run instanceof Ended ended) {
            long counted = Simulator.of(ended.sim()).work();
            chosen.account.work.add((double) counted);
            work.add((double) counted);
        }
        accounts.forEach(account -> account.source.ended(chosen.spec, run));
    }
}
