package dev.ariadne.sim.engine.shrink;

import com.google.common.collect.Lists;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.HistoryHarness;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.harness.SwitchPasses;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Shrinker;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.DenseSchedule;
import dev.ariadne.sim.schedule.Switch;
import dev.ariadne.sim.world.Reseed;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Removes the operations of a history whose failure needs thread switches.
 *
 * <p>A switch names the nth pass of a site, so it moves when an earlier operation is removed. This class therefore anchors each switch to the last
 * operation that started before it. A first run of the smaller plan counts the passes up to that operation, and further runs get renumbered
 * switches. The removal also changes the latencies of the other operations, so those runs lengthen a single hold and try other latencies.
 */
final class OperationShrinker {
    private static final int TRIALS_MAX = 1_000;

    /** A plan with more operations gets only one renumbered run, because the shrinker has many other parts of it to try. */
    private static final int FEW_OPERATIONS = 12;

    /** The first trial keeps this many operations or rounds on each side of a switch. That usually saves most other trials. */
    private static final int NEIGHBOURS = 3;

    /** Each further set of latencies makes it likelier that a needless operation is removed, and costs a run for each necessary one. */
    private static final int RESEEDS = 3;

    private final Variants variants;
    private Ended failed;

    private OperationShrinker(Variants variants, Ended failed) {
        this.variants = variants;
        this.failed = failed;
    }

    /** Returns a run that fails in the same way, with fewer switches and operations. The plan of the given run must list both. */
    static Ended shrink(Variants variants, Ended failed) {
        OperationShrinker shrinker = new OperationShrinker(variants, failed);
        shrinker.removeFaultsAndSwitches();
        if (!passesOf(shrinker.failed).isEmpty()) {
            shrinker.tryOneLongHold();
            shrinker.removeOperations();
        }
        return shrinker.failed;
    }

    private void removeFaultsAndSwitches() {
        Plan whole = failed.plan();
        minimize(whole.faults(), List.of(), part -> fails(whole.withFaults(part.faults())));
    }

    /** A further hold often does nothing but make two operations overlap. One long hold achieves the same, and depends less on the latencies. */
    private void tryOneLongHold() {
        Plan plan = failed.plan();
        for (Switch each : Lists.reverse(switchesOf(plan))) {
            Switch longer = new Switch(each.machine(), each.site(), each.nth(), lengthen(each.nanos()));
            if (!longer.equals(each) && fails(Switches.withOnly(plan, List.of(Switches.toLine(longer))))) {
                return;
            }
        }
    }

    private void removeOperations() {
        List<TimedOperation> all = failed.plan().operations();
        List<Long> starts = List.copyOf(passesOf(failed).keySet());
        Set<Long> near = new LinkedHashSet<>();
        for (Switch each : switchesOf(failed.plan())) {
            int anchor = anchorOf(each, passesOf(failed)).map(starts::indexOf).orElse(0);
            near.addAll(
                    starts.subList(Math.max(0, anchor - NEIGHBOURS), Math.min(starts.size(), anchor + NEIGHBOURS + 1)));
        }
        List<TimedOperation> few =
                all.stream().filter(line -> near.contains(line.at())).toList();
        boolean areEnough = few.size() < all.size() && failsWith(few);
        minimize(List.of(), areEnough ? few : all, part -> failsWith(part.operations()));
    }

    private static List<Switch> switchesOf(Plan plan) {
        return Lists.transform(Switches.of(plan), line -> Switches.fromLine(line.fault()));
    }

    private void minimize(List<TimedFault> faults, List<TimedOperation> operations, Predicate<Plan> fails) {
        Plan lines = new Plan(failed.plan().scenario(), failed.seed(), new TreeMap<>(), faults, operations);
        var unused = Shrinker.shrink(lines, part -> part.equals(lines) || fails.test(part), TRIALS_MAX);
    }

    private boolean failsWith(List<TimedOperation> operations) {
        Plan plan = withOnly(operations);
        Ended counting = variants.perform(plan);
        if (counting == null) {
            return false;
        } else if (variants.failsLike(counting, failed)) {
            failed = counting;
            return true;
        }
        Set<Plan> attempts = new LinkedHashSet<>(attemptsFor(plan, passesOf(counting)));
        attempts.remove(plan);
        return attempts.stream().anyMatch(this::fails);
    }

    /** The seed of a dense run may generate the switches of its first rounds. Their number falls when such a round is removed. */
    private Plan withOnly(List<TimedOperation> operations) {
        RunSpec run = RunSpec.replaying(failed.plan().withOperations(operations));
        if (run.randomRounds().isEmpty()) {
            return run.given();
        }
        long rounds = operations.stream()
                .flatMap(line -> Optional.ofNullable(passesOf(failed).get(line.at())).stream())
                .mapToInt(SwitchPasses::round)
                .filter(round -> round <= run.randomRounds().getAsInt())
                .distinct()
                .count();
        return run.withRandomRounds((int) rounds).given();
    }

    /** @param counted the passes in the run of the plan, which has fewer operations than the failing run */
    private List<Plan> attemptsFor(Plan plan, SortedMap<Long, SwitchPasses> counted) {
        List<Switch> switches = switchesOf(plan);
        Optional<Long> firstAnchor = switches.stream()
                .flatMap(each -> anchorOf(each, counted).stream())
                .min(Long::compare);
        if (firstAnchor.isEmpty()) {
            return List.of();
        }
        Plan same = renumber(plan, switches, counted, 0);
        if (plan.operations().size() > FEW_OPERATIONS) {
            return List.of(same);
        }
        // A removed operation may have passed the site between the anchor and the switch.
        int removed = failed.plan().operations().size() - plan.operations().size();
        Plan earlier = renumber(plan, switches, counted, removed);
        List<Plan> attempts = new ArrayList<>(List.of(same, earlier));
        for (int salt = 1; salt <= RESEEDS; salt++) {
            attempts.add(reseed(salt % 2 == 1 ? earlier : same, new Reseed(firstAnchor.get(), salt)));
        }
        return attempts;
    }

    /** Returns the time of the last remaining operation that has started before the switch in the failing run. */
    private Optional<Long> anchorOf(Switch planned, SortedMap<Long, SwitchPasses> counted) {
        return passesOf(failed).entrySet().stream()
                .filter(start ->
                        counted.containsKey(start.getKey()) && start.getValue().of(planned) < planned.nth())
                .map(Map.Entry::getKey)
                .max(Long::compare);
    }

    /** @param advance moves each switch this many passes closer to its anchor */
    private Plan renumber(Plan plan, List<Switch> switches, SortedMap<Long, SwitchPasses> counted, int advance) {
        List<TimedFault> lines = new ArrayList<>();
        for (Switch each : switches) {
            long nth = anchorOf(each, counted)
                    .map(time -> passesAt(counted, time, each)
                            + Math.max(1, each.nth() - passesAt(passesOf(failed), time, each) - advance))
                    .orElse(each.nth());
            long nanos = switches.size() == 1 ? lengthen(each.nanos()) : each.nanos();
            lines.add(Switches.toLine(new Switch(each.machine(), each.site(), nth, nanos)));
        }
        return Switches.withOnly(plan, lines);
    }

    private static long passesAt(SortedMap<Long, SwitchPasses> passes, long time, Switch planned) {
        return Objects.requireNonNull(passes.get(time)).of(planned);
    }

    /** The hold stays within the test's limit, and does not become a stall. */
    private long lengthen(long nanos) {
        long permitted = Simulator.of(failed.sim()).schedule().longestHoldNanos();
        return nanos >= 0 ? Math.max(nanos, Math.min(permitted, DenseSchedule.LONGEST_HOLD_NANOS)) : nanos;
    }

    private static Plan reseed(Plan plan, Reseed last) {
        List<Reseed> reseeds = new ArrayList<>(plan.reseeds());
        reseeds.removeIf(later -> later.at() >= last.at());
        reseeds.add(last);
        return plan.withReseeds(reseeds);
    }

    private static SortedMap<Long, SwitchPasses> passesOf(Ended run) {
        return HistoryHarness.of(run.sim()).switchPasses();
    }

    /** Runs a plan, and keeps that run if it fails in the same way. */
    private boolean fails(Plan plan) {
        Ended run = variants.failingLike(failed, plan);
        failed = run == null ? failed : run;
        return run != null;
    }
}
