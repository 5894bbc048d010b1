package dev.ariadne.sim.engine.search;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.engine.search.TrialFinder.Applied;
import dev.ariadne.sim.nemesis.Costs;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultHistory.Begun;
import dev.ariadne.sim.nemesis.FaultHistory.Window;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Rule;
import dev.ariadne.sim.nemesis.Script;
import dev.ariadne.sim.nemesis.Script.Line;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The trials of one run, as many as the cost of its boot or of its window justifies. Unlike a {@link Pack}, a series mixes kinds of faults, uses all fault windows, and leaves the order and the
 * times to the run. Times are nanoseconds.
 */
final class Series implements TrialRun {
    /** The trials may cost this many boots. A longer run spreads its own boot over more faults, but delays its result and is slower to shrink. */
    private static final int BOOTS_MAX = 12;

    /** A series hides more damage than a pack, so this part of a boot is not worth sharing. {@code .ci/measure/search-speed} measures the effect. */
    private static final long NEGLIGIBLE_BOOT = 1_000_000;

    /** A busy test pays for its whole window anyway, so its series may fill a window of this many seconds. */
    private static final int BUSY_SECONDS_MAX = 60;

    private static final int TRIALS_MAX = 200;

    private final Costs costs;
    private final int lastWindow;
    private final List<Trial> trials = new ArrayList<>();

    /** The time that the trials are expected to take in each window. */
    private final Map<Phase, Long> used = new LinkedHashMap<>();

    private long cost;

    Series(Costs costs, int lastWindow) {
        this.costs = costs;
        this.lastWindow = lastWindow;
    }

    /** Returns whether a trial can run in a series. A disk error cannot, because a crash must follow it. A silently lost connection cannot either, because that fault never ends. */
    static boolean accepts(Trial trial) {
        return trial.rule() == Rule.AT_STEP
                && !trial.group().isAlone()
                && trial.faultGroup() != FaultVariants.Group.DISK
                && !(FaultVariants.immediate(trial.lines().get(0).fault()) instanceof Fault.BlackHole);
    }

    /** Returns whether a series can have more than one trial. */
    boolean hasBudget() {
        return budget(/* fillsWindow= */ true) > 0;
    }

    /** @param fillsWindow whether the clients work until the end of the window */
    private long budget(boolean fillsWindow) {
        long ofBoot = costs.ownBoot() <= NEGLIGIBLE_BOOT ? 0 : BOOTS_MAX * (costs.boot() - NEGLIGIBLE_BOOT);
        return Math.max(ofBoot, fillsWindow && costs.isBusy() ? BUSY_SECONDS_MAX * costs.second() : 0);
    }

    /** Adds a trial if the budget and its window have space for it. Returns whether it was added. */
    boolean add(Trial trial) {
        Phase phase = trial.group().phase();
        FaultSpace.Timing timing = phase.space().timing();
        long start = used.getOrDefault(phase, 0L);
        boolean hasTime = isExtensible(phase)
                ? start < timing.outageLimit()
                : start + (timing.mayOverrun() ? 0 : trial.span()) < timing.window();
        boolean isAffordable = cost + trial.cost(costs) <= budget(!phase.endsEarly()) && trials.size() < TRIALS_MAX;
        if (!trials.isEmpty() && !(hasTime && isAffordable)) {
            return false;
        }
        long wait = Math.min(phase.gap(), phase.usableLength() / trial.times().size());
        wait /= costs.isBusy() ? 1 + trials.size() : 1; // all faults wait for their steps at once
        used.put(phase, start + (phase.space().isStartup() ? 0 : wait + trial.span()));
        cost += trial.cost(costs);
        return trials.add(trial);
    }

    /** A window may grow if the test has limited neither it nor its outages. An earlier window must not, because a plan has absolute times. */
    private boolean isExtensible(Phase phase) {
        return phase.window() == lastWindow
                && phase.space().timing().isUnlimited()
                && costs.outweighs(phase.space().timing());
    }

    boolean isInUsersCode(Trial trial) {
        return !Objects.requireNonNull(trial.goal()).step().lines().isEmpty()
                && !costs.infrastructure().contains(trial.group().machine());
    }

    boolean extendsWindow() {
        return used.keySet().stream().anyMatch(this::isExtensible);
    }

    Set<Phase> phases() {
        return used.keySet();
    }

    @Override
    public List<Trial> trials() {
        return trials;
    }

    private List<Trial> trialsIn(Phase phase) {
        return trials.stream()
                .filter(trial -> trial.group().phase().equals(phase))
                .toList();
    }

    @Override
    public Script script() {
        return Script.ofSeries(phases().stream()
                .map(phase -> new Script(
                        phase.window(),
                        Optional.of(phase.space()),
                        trialsIn(phase).stream()
                                .map(Series::lineOf)
                                .sorted(Comparator.comparingLong(Line::offset))
                                .toList()))
                .toList());
    }

    /** A fault waits until the program has data to lose, unless its step is passed only before that. */
    private static Line lineOf(Trial trial) {
        return trial.lines()
                .get(0)
                .shiftedBy(isEarly(trial) ? 0 : trial.group().phase().warmUp());
    }

    /** Returns whether the program stops passing a trial's step, as with the opening of a connection. Without restarts, a series hits few such steps. */
    static boolean isRare(Trial trial) {
        return isEarly(trial) || trial.effectAfter(trial.group().phase().usableLength() / 2) < 0;
    }

    private static boolean isEarly(Trial trial) {
        Phase phase = trial.group().phase();
        return phase.space().isStartup() || trial.effectAfter(phase.warmUp()) < 0;
    }

    @Override
    public List<Applied> applied(Survey run) {
        return phases().stream()
                .flatMap(phase -> applied(phase, trialsIn(phase), run).stream())
                .toList();
    }

    private static List<Applied> applied(Phase phase, List<Trial> trials, Survey run) {
        List<Window> windows = run.faults().windows();
        if (phase.window() >= windows.size()) {
            return List.of();
        }
        long from = windows.get(phase.window()).from();
        long to = run.faults().healAfter(from, run.end());
        List<Trial> left = new ArrayList<>(trials);
        List<Applied> applied = new ArrayList<>();
        for (Begun begun : run.faults().begun()) {
            int index = Iterables.indexOf(
                    left,
                    trial -> trial.lines().get(0).fault().equals(begun.line().fault()));
            if (index >= 0 && begun.time() >= from && begun.time() <= to) {
                applied.add(new Applied(left.remove(index), begun.time() - from, begun.time() - from));
            }
        }
        return applied;
    }

    /** The other faults may have used up the window, or a failure may have ended the run. */
    @Override
    public boolean excuses(Trial missed, boolean isFirstMiss, Survey run) {
        return isFirstMiss || (!run.faults().begun().isEmpty() && (!run.hasPassed() || hasPassedStepOf(missed, run)));
    }

    private static boolean hasPassedStepOf(Trial trial, Survey run) {
        String step = Objects.requireNonNull(trial.goal()).step().id();
        return run.schedule().steps().visits().stream()
                .anyMatch(visits -> visits.window() == trial.group().phase().window()
                        && visits.step().id().equals(step));
    }
}
