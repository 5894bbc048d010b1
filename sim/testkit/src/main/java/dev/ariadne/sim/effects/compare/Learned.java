package dev.ariadne.sim.effects.compare;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Settings;
import dev.ariadne.sim.effects.rows.Vocabulary;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** The observations of a {@code Learner}. They do not change once the learning has ended, and all runs of a test share them. */
@SuppressWarnings("serial")
public final class Learned implements Serializable {
    public static final String IN_BACKGROUND = "it changes without requests";

    public static final String IRREGULAR = "equal operations change it by different amounts";

    /** If more than one in this many orders leave different numbers of rows, their trials are too few to show all correct results. */
    private static final int VARYING_ORDERS_ONE_IN = 4;

    /** A shared number that fewer than one in this many trials change, and irregularly, allocates something in blocks. */
    private static final int RARE_CHANGES_ONE_IN = 10;

    public final List<Trial> trials = new ArrayList<>();
    public final Masks masks = new Masks();
    public final Rounding rounding = new Rounding();
    public final FurtherDatabases further = new FurtherDatabases();
    public final LearnedResponses responses = new LearnedResponses();

    /** The reason for each place whose common data is not compared. */
    public final Map<String, String> skipped = new TreeMap<>();

    /** The shared columns of which only the total is compared, because equal operations change different rows. */
    final Set<String> summed = new TreeSet<>();

    /** The shared columns that equal operations change equally, but whose names suggest that they count attempts or allocate keys. */
    final Set<String> sharedBookkeeping = new TreeSet<>();

    /** The rows that an operation has between its commits. Only the learning run records them, because races need none. */
    public final Set<Row> passingRows = new LinkedHashSet<>();

    /** The tables whose rows change after the response. */
    public final Set<String> lateTables = new TreeSet<>();

    public List<Row> sharedRows = List.of();

    /** The rows of the first operations, at once and after the background work. */
    public Counts primed = Counts.NONE;

    /** The time after which the rows of an operation stop changing, and the time for which the learner has watched them. */
    public Duration delay = Duration.ZERO;

    public Duration watched = Duration.ZERO;

    /** The time within which a request has changed the common data. */
    public Duration commonWait = Duration.ZERO;

    public Learned() {}

    /** Returns a time that is ample for the background work of a request. */
    public Duration settlingTime() {
        return delay.plus(commonWait).multipliedBy(4).plusSeconds(2);
    }

    /** Selects the data that can be compared. Only trials with pauses must agree, because a request can otherwise overtake background work. */
    public void complete(Settings settings, Set<String> changedMeanwhile) {
        List<TrialGroup> groups = Trial.byOrder(trials, pace -> pace == Trial.Pace.PAUSE_BEFORE_EACH);
        masks.learnVaryingNames(groups);
        masks.learn(groups).learn(Trial.byOrder(trials, pace -> pace == Trial.Pace.NO_PAUSE));
        Set<String> places = new TreeSet<>(changedMeanwhile);
        trials.forEach(trial -> places.addAll(trial.common.places()));
        places.removeAll(skipped.keySet());
        places.forEach(place -> classify(settings, groups, place, changedMeanwhile.contains(place)));

        Specification specification = new Specification(settings, this, masks.copy());
        Multiset<String> written = TreeMultiset.create();
        Multiset<String> varying = TreeMultiset.create();
        for (TrialGroup group : groups) {
            List<Counts> results = group.trials().stream()
                    .map(trial -> specification.effectOf(trial).all())
                    .toList();
            results.stream().flatMap(each -> each.tables().stream()).distinct().forEach(written::add);
            results.stream()
                    .flatMap(each -> each.minus(results.get(0)).tables().stream())
                    .distinct()
                    .forEach(varying::add);
        }
        Set<String> irregular = Sets.filter(
                varying.elementSet(), table -> varying.count(table) * VARYING_ORDERS_ONE_IN > written.count(table));
        if (!irregular.isEmpty()) {
            throw impossible(
                    settings,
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
        for (TrialGroup ofOrder : Trial.byOrder(trials, any -> true)) {
            List<Trial> group = ofOrder.trials();
            if (group.get(0).order.stream()
                            .filter(step -> settings.requests().get(step).isWrite())
                            .count()
                    == 1) {
                Multiset<Counts> results = HashMultiset.create(Lists.transform(
                        group, trial -> specification.effectOf(trial).all()));
                trials.removeIf(trial -> group.contains(trial)
                        && results.entrySet().stream()
                                .anyMatch(other -> other.getCount()
                                        > results.count(
                                                specification.effectOf(trial).all())));
            }
        }
    }

    private void classify(Settings settings, List<TrialGroup> groups, String place, boolean hasChangedMeanwhile) {
        Function<Trial, Counts> change =
                trial -> trial.common.filter(row -> row.place().equals(place)).map(masks::apply);
        List<Counts> changes =
                trials.stream().map(change).filter(each -> !each.isEmpty()).toList();
        boolean isRegular = !changes.isEmpty() && agree(groups, change);
        boolean isRare = changes.size() * RARE_CHANGES_ONE_IN < trials.size();
        if (changes.stream().flatMap(Counts::rows).anyMatch(masks::isBookkeeping)
                || (Vocabulary.SEQUENCE.matches(place)
                        && changes.stream().flatMap(Counts::rows).allMatch(Row::isNumber))) {
            if (isRegular && !hasChangedMeanwhile) {
                sharedBookkeeping.add(place);
            } else {
                skipped.put(place, hasChangedMeanwhile ? IN_BACKGROUND : IRREGULAR);
            }
        } else if (isRegular && !(isRare && hasChangedMeanwhile)) {
            return; // a restart that changes this data is a finding
        } else if (hasChangedMeanwhile) {
            skipped.put(place, IN_BACKGROUND);
        } else if (changes.stream().flatMap(Counts::rows).anyMatch(Row::isWhole)) {
            return; // such rows must be as regular as those with an owner
        } else if (isRare
                || Vocabulary.POSITION.matches(place)
                || changes.stream().flatMap(Counts::rows).noneMatch(Row::isNumber)) {
            skipped.put(place, "its value in a shared row depends on the order of the operations");
        } else if (agree(groups, change.andThen(each -> each.map(Learned::asTotal)))) {
            summed.add(place);
        } else {
            throw impossible(
                    settings,
                    Set.of(place),
                    "is shared, and equal operations change it by different amounts. Use constant amounts, or raise recoveringWithin above the delay of any later change");
        }
    }

    private static boolean agree(List<TrialGroup> groups, Function<Trial, Counts> result) {
        return groups.stream().allMatch(group -> group.agreesOn(result));
    }

    static Row asTotal(Row number) {
        return new Row(number.table(), "all shared rows", number.cells());
    }

    public static IllegalStateException impossible(Settings settings, Set<String> places, String reason) {
        return new IllegalStateException("The effects of " + settings.workload() + " cannot be learned, because "
                + (places.size() == 1 ? "" : "each of ") + String.join(", ", places) + " " + reason + ", or add "
                + settingFor(places) + ".");
    }

    static String settingFor(Set<String> places) {
        return ".ignoring(\"" + String.join("\", \"", places) + "\")";
    }
}
