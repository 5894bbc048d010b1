package dev.ariadne.sim.effects.learn;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import dev.ariadne.sim.effects.compare.Counters;
import dev.ariadne.sim.effects.compare.Learned;
import dev.ariadne.sim.effects.compare.OrderRules;
import dev.ariadne.sim.effects.compare.Specification;
import dev.ariadne.sim.effects.compare.Trial;
import dev.ariadne.sim.effects.compare.TrialGroup;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Settings;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** Decides which data of the trials can be compared, and rejects a service whose effects cannot be learned. */
record TrialAnalysis(Settings settings, Learned learned) {
    static final String IN_BACKGROUND = "it changes without requests";

    static final String IRREGULAR = "equal operations change it by different amounts";

    /** If more than one in this many orders leave different numbers of rows, their trials are too few to show all correct results. */
    private static final int VARYING_ORDERS_ONE_IN = 4;

    /** A shared number that fewer than one in this many trials change, and irregularly, allocates something in blocks. */
    private static final int RARE_CHANGES_ONE_IN = 10;

    /**
     * Selects the data that can be compared. Only trials with pauses must agree, because a request can otherwise overtake background work.
     *
     * @param followingKeys returns the shared numbers that follow the keys of a table
     */
    void complete(Set<String> changedMeanwhile, Supplier<Set<String>> followingKeys) {
        List<TrialGroup> groups = Trial.byOrder(learned.trials, pace -> pace == Trial.Pace.PAUSE_BEFORE_EACH);
        learned.masks.learnVaryingNames(groups);
        learned.masks.learn(groups).learn(Trial.byOrder(learned.trials, pace -> pace == Trial.Pace.NO_PAUSE));
        Set<String> places = new TreeSet<>(changedMeanwhile);
        learned.trials.forEach(trial -> places.addAll(trial.common.places()));
        places.removeAll(learned.skipped.keySet());
        places.forEach(place -> classify(groups, place, changedMeanwhile.contains(place), followingKeys));

        Specification specification = new Specification(settings, learned);
        Multiset<String> written = TreeMultiset.create();
        Multiset<String> varying = TreeMultiset.create();
        for (TrialGroup group : groups) {
            List<Counts> results = group.trials().stream()
                    .map(trial -> specification.effectOf(trial).all())
                    .toList();
            results.stream().flatMap(each -> each.tables().stream()).distinct().forEach(written::add);
            varying.addAll(OrderRules.varyingTables(results));
        }
        Set<String> irregular = Sets.filter(
                varying.elementSet(), table -> varying.count(table) * VARYING_ORDERS_ONE_IN > written.count(table));
        if (!irregular.isEmpty()) {
            throw impossible(
                    irregular,
                    "gets different rows from equal operations without faults. Give each operation its own entities with {id}");
        }
        checkState(
                !written.isEmpty(),
                "The effects of %s cannot be learned, because its requests change no data that can be compared in %s. Put {id} into the data, or add its store with observing.",
                settings.workload(),
                String.join(" or ", settings.stores().keySet()));
        // A single write overtakes no background work, so a rare result of it is a bug, and must not become the
        // specification.
        for (TrialGroup ofOrder : Trial.byOrder(learned.trials, any -> true)) {
            List<Trial> group = ofOrder.trials();
            if (group.get(0).order.stream()
                            .filter(step -> settings.requests().get(step).isWrite())
                            .count()
                    == 1) {
                Multiset<Counts> results = HashMultiset.create(Lists.transform(
                        group, trial -> specification.effectOf(trial).all()));
                learned.trials.removeIf(trial -> group.contains(trial)
                        && results.entrySet().stream()
                                .anyMatch(other -> other.getCount()
                                        > results.count(
                                                specification.effectOf(trial).all())));
            }
        }
    }

    private void classify(
            List<TrialGroup> groups, String place, boolean hasChangedMeanwhile, Supplier<Set<String>> followingKeys) {
        Function<Trial, Counts> change =
                trial -> trial.common.filter(row -> row.place().equals(place)).map(learned.masks::apply);
        List<Counts> changes = learned.trials.stream()
                .map(change)
                .filter(each -> !each.isEmpty())
                .toList();
        boolean isRegular = !changes.isEmpty() && agree(groups, change);
        boolean isRare = changes.size() * RARE_CHANGES_ONE_IN < learned.trials.size();
        if (isRegular && !(isRare && hasChangedMeanwhile)) {
            return; // a restart that changes this data is a finding
        } else if (hasChangedMeanwhile) {
            learned.skipped.put(place, IN_BACKGROUND);
        } else if (changes.stream().flatMap(Counts::rows).anyMatch(Row::isWhole)) {
            return; // such rows must be as regular as those with an owner
        } else if (isRare || changes.stream().flatMap(Counts::rows).noneMatch(Row::isNumber)) {
            learned.skipped.put(place, "its value in a shared row depends on the order of the operations");
        } else if (agree(groups, change.andThen(each -> each.map(Learned::asTotal)))) {
            learned.summed.add(place);
        } else if (groups.stream().anyMatch(group -> isOverwritten(Lists.transform(group.trials(), change::apply)))
                || new Counters(learned, learned.masks).containsShared(place)
                || followingKeys.get().contains(place)) {
            learned.skipped.put(place, IRREGULAR);
        } else {
            throw impossible(
                    Set.of(place),
                    "is shared, and equal operations change it by different amounts. Use constant amounts, or raise recoveringWithin above the delay of any later change");
        }
    }

    /**
     * Returns whether the changes of equal trials show that a number is not a sum of their amounts. It then moves in both directions, or resumes after a
     * pause as a counter of blocks does, or each trial sets it in another row.
     */
    private static boolean isOverwritten(List<Counts> changes) {
        List<Integer> signs = changes.stream()
                .map(change -> change.entries().values().stream()
                        .reduce(BigDecimal.ZERO, BigDecimal::add)
                        .signum())
                .toList();
        List<Row> cells = changes.stream().flatMap(Counts::rows).toList();
        return signs.containsAll(List.of(-1, 1))
                || signs.stream().dropWhile(sign -> sign != 0).anyMatch(sign -> sign != 0)
                || (!signs.contains(0) && Set.copyOf(cells).size() == cells.size());
    }

    private static boolean agree(List<TrialGroup> groups, Function<Trial, Counts> result) {
        return groups.stream().allMatch(group -> group.agreesOn(result));
    }

    IllegalStateException impossible(Set<String> places, String reason) {
        return new IllegalStateException("The effects of " + settings.workload() + " cannot be learned, because "
                + (places.size() == 1 ? "" : "each of ") + String.join(", ", places) + " " + reason + ", or add "
                + Learned.settingFor(places) + ".");
    }
}
