package dev.ariadne.sim.engine.shrink;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.ariadne.sim.engine.cause.DisputedValues;
import dev.ariadne.sim.engine.cause.FaultEffects;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.workload.checks.Symptoms.Symptom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects faults from a run of the sweep with as few and as short runs as possible. The system recovers between the faults of such a run, so one fault
 * usually causes the failure. A fault at a step hits the same code whenever it begins, so the selected faults move to the start of their window.
 */
public final class Suspects {
    /** The second attempt has this many faults. More faults would succeed more often, but each can cost a restart. */
    private static final int FEW = 4;

    /** If nothing points to a fault, bisecting fewer faults than this costs less than guessing. */
    private static final int MANY = 20;

    private final Plan whole;
    private final boolean hasClue;
    private final FaultHistory history;

    /** Runs a plan, and returns whether it shows the failure. */
    private final Predicate<Plan> fails;

    /** The faults that may cause the failure, the most likely first. */
    private List<TimedFault> ranked;

    /** Whether a run with exactly the ranked faults has failed. */
    private boolean isConfirmed = true;

    public Suspects(Ended failed, Predicate<Plan> fails) {
        Sim sim = failed.sim();
        this.fails = fails;
        history = sim.nemesis().history();
        whole = history.resolve(failed.plan());
        DisputedValues disputed = DisputedValues.in(failed.violation().detail());
        long end = failed.violation().at();
        // A failure amid the faults usually follows its cause at once, and the operations that are unfinished then say
        // nothing.
        boolean isAmidFaults = !history.begun().isEmpty()
                && history.healAfter(
                                Objects.requireNonNull(Iterables.getLast(history.begun()))
                                        .time(),
                                Long.MAX_VALUE)
                        > end;
        List<Symptom> symptoms = isAmidFaults
                ? List.of()
                : Simulator.of(sim).symptoms(id -> disputed.inData(id).isPresent());
        hasClue = isAmidFaults || !symptoms.isEmpty();
        boolean isOfSweep = failed.given() != null
                && whole.faults().stream().anyMatch(line -> FaultVariants.waitsForStep(line.fault()));
        ranked = isOfSweep ? rank(symptoms, end) : List.of();
    }

    /** The next fault after the symptom comes early, because it can hit the background work of an acknowledged operation. */
    private List<TimedFault> rank(List<Symptom> symptoms, long end) {
        long symptom = symptoms.stream().mapToLong(Symptom::firstEnd).min().orElse(end);
        List<TimedFault> before = begun(time -> time <= symptom);
        List<TimedFault> after = begun(time -> time > symptom);
        return Streams.concat(
                        hitting(symptoms),
                        Lists.reverse(before).stream().limit(1),
                        after.stream().limit(1),
                        Lists.reverse(before).stream(),
                        after.stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the faults that have hit the operations of the symptoms. Those at the user's lines come first, because they still hit the same statement
     * when they move. After that, the fewer faults have hit an operation, the more likely each of them is.
     */
    private Stream<TimedFault> hitting(List<Symptom> symptoms) {
        return symptoms.stream()
                .map(symptom -> begun(symptom::includes))
                .sorted(Comparator.comparingInt(List::size))
                .flatMap(faults -> Lists.reverse(faults).stream())
                .sorted(Comparator.comparing(line -> !FaultEffects.namesItsLine(line.fault())));
    }

    private List<TimedFault> begun(LongPredicate isInRange) {
        return history.begun().stream()
                .filter(each -> isInRange.test(each.time()))
                .flatMap(each -> history.resolve(whole.withFaults(List.of(each.line()))).faults().stream())
                .filter(line -> whole.faults().contains(line) && FaultVariants.isMovable(line.fault()))
                .toList();
    }

    /** Tries the most likely fault alone, and then the few most likely faults together. This takes at most two runs. */
    public void tryLikeliest() {
        if (ranked.size() < (hasClue ? 2 : MANY)) {
            return;
        }
        List<TimedFault> all = ranked;
        split(1);
        if (!isConfirmed && all.size() > FEW) {
            isConfirmed = fails.test(planOf(all.subList(0, FEW)));
            ranked = isConfirmed ? all.subList(0, FEW) : all.subList(FEW, all.size());
        }
    }

    /** Halves the remaining faults with one run for each step. If one half passes, the other half is assumed to fail until the last run checks that. */
    public void bisect() {
        while (ranked.size() > 1) {
            split(ranked.size() / 2);
        }
        isConfirmed = isConfirmed || fails.test(planOf(ranked));
    }

    private void split(int count) {
        isConfirmed = fails.test(planOf(ranked.subList(0, count)));
        ranked = isConfirmed ? ranked.subList(0, count) : ranked.subList(count, ranked.size());
    }

    /** Removes each other fault together with the time until its successor, so that each kept fault keeps its time for recovery. */
    private Plan planOf(List<TimedFault> kept) {
        List<TimedFault> lines = new ArrayList<>();
        TimedFault previous = null;
        long removedNanos = 0;
        for (TimedFault line : whole.faults()) {
            if (!FaultVariants.isMovable(line.fault())) {
                lines.add(line);
                continue;
            }
            if (previous == null || windowOf(previous) != windowOf(line)) {
                removedNanos = 0;
            } else if (!kept.contains(previous) && !isInLimitedWindow(line)) {
                removedNanos += line.at() - previous.at();
            }
            if (kept.contains(line)) {
                lines.add(new TimedFault(line.at() - removedNanos, line.fault()));
            }
            previous = line;
        }
        return whole.withSortedFaults(lines);
    }

    /** A limited window does not become shorter, so moving its faults would only change the state that they meet. */
    private boolean isInLimitedWindow(TimedFault line) {
        int window = (int) windowOf(line);
        return window > 0 && !history.windows().get(window - 1).space().timing().isUnlimited();
    }

    private long windowOf(TimedFault line) {
        return history.windows().stream()
                .filter(window -> window.from() <= line.at())
                .count();
    }
}
