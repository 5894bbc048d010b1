package dev.ariadne.sim.engine.cause;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dev.ariadne.sim.engine.cause.FactFinder.FactKey;
import dev.ariadne.sim.engine.cause.FactFinder.Occurrence;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.text.Lines;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the facts of a failing run that its passing variants lack. It keeps only the keys of each variant, because a chronicle is large. */
final class Differences {
    /** Any fault changes many branches, so a branch must separate most failing runs from most passing ones. */
    private static final double BRANCH_MISMATCH_MAX = 0.35;

    private final SourceFile.Finder sources;
    private final Map<FactKey, Occurrence> facts;
    private final Multiset<FactKey> inPassing = LinkedHashMultiset.create();
    private final Multiset<FactKey> inFailing = LinkedHashMultiset.create();

    /** The facts that disappear together with one of the faults or thread switches. */
    private final Set<FactKey> effects = new LinkedHashSet<>();

    /** The lines that a passing run has reached. A branch from any other line only follows from an earlier difference. */
    private final Set<String> reached = new TreeSet<>();

    /** The time at which the request behind wrong data began, or 0. */
    private final long requestStart;

    private int passing;
    private int failing;

    Differences(Chronicle run, SourceFile.Finder sources) {
        this.sources = sources;
        facts = FactFinder.find(run, sources);
        requestStart = DisputedValues.wrongData(run).map(WrongData::from).orElse(0L);
    }

    /** Adds a passing run that lacks one of the faults or thread switches. */
    void addUndisturbed(Chronicle run) {
        effects.addAll(Sets.difference(facts.keySet(), addPassing(run)));
    }

    /** Omits the operations that merely failed. They add nothing to a confirmed cause. */
    void omitFailedOperations() {
        effects.removeIf(FactKey::isFailedOperation);
    }

    /** Adds a run in which a fault is moved or shortened. */
    void add(Reruns.Rerun variant) {
        if (variant.passes()) {
            addPassing(variant.chronicle());
        } else if (variant.fails()) {
            failing++;
            inFailing.addAll(FactFinder.find(variant.chronicle(), sources).keySet());
        }
    }

    private Set<FactKey> addPassing(Chronicle run) {
        Set<FactKey> keys = FactFinder.find(run, sources).keySet();
        passing++;
        inPassing.addAll(keys);
        keys.stream().filter(key -> key.type() == Fact.Type.BRANCH).forEach(key -> reached.add(key.place()));
        return keys;
    }

    /**
     * Returns the few facts that agree best with the results of the variants. Without a passing run, returns the latest ones, but no log line that
     * preceded the request behind wrong data, such as the output of the boot.
     */
    private Stream<Fact> select(Fact.Type type) {
        Comparator<Map.Entry<FactKey, Occurrence>> byTime =
                Comparator.comparingLong(each -> each.getValue().time());
        Comparator<Map.Entry<FactKey, Occurrence>> byMismatch =
                Comparator.comparingDouble(each -> mismatch(each.getKey()));
        return facts.entrySet().stream()
                .filter(each -> each.getKey().type() == type && isRelevant(each.getKey()))
                .filter(each -> passing > 0
                        || type != Fact.Type.LOG_LINE
                        || each.getValue().time() >= requestStart)
                .sorted(passing == 0 ? byTime.reversed() : byMismatch.thenComparing(byTime))
                .limit(type.shownMax)
                .map(each -> each.getValue().fact().get());
    }

    /** Lists the methods that handled the faults, in the order of their first calls. */
    Section methods() {
        String names = select(Fact.Type.METHOD)
                .sorted(Comparator.comparingLong(Fact::time))
                .map(Fact::text)
                .distinct()
                .collect(Collectors.joining(", "));
        return new Section(
                Section.Kind.DIFFERENCES,
                "Methods that only the failing run went through:",
                passing == 0 || names.isEmpty() ? List.of() : Lines.wrap(names, 2 * Lines.WIDTH));
    }

    boolean hasPassingRun() {
        return passing > 0;
    }

    /** Omits the exceptions that another section shows. */
    void omit(List<Activity> shown) {
        facts.entrySet()
                .removeIf(each -> each.getKey().type() == Fact.Type.EXCEPTION
                        && !Collections.disjoint(
                                shown, each.getValue().fact().get().activities()));
    }

    Section events() {
        List<Fact> shown = Stream.of(Fact.Type.values())
                .filter(type -> type != Fact.Type.METHOD)
                .flatMap(this::select)
                .collect(Collectors.toCollection(ArrayList::new));
        shown.sort(Comparator.comparingLong(Fact::time)
                .thenComparingInt(fact -> fact.activities().stream()
                        .mapToInt(Activity::number)
                        .min()
                        .orElse(Integer.MAX_VALUE)));
        return new Section(
                Section.Kind.DIFFERENCES,
                passing == 0 ? "Last log lines and exceptions:" : "Only in the failing run:",
                shown.stream()
                        .flatMap(fact -> Lines.timedLines(fact.time(), fact.text()))
                        .toList(),
                shown.stream().flatMap(fact -> fact.activities().stream()).toList());
    }

    private boolean isRelevant(FactKey key) {
        return key.type() == Fact.Type.BRANCH
                ? effects.contains(key) && reached.contains(key.place()) && mismatch(key) <= BRANCH_MISMATCH_MAX
                : (passing == 0 && !key.isEndOfStream()) || effects.contains(key);
    }

    /** Returns the share of the passing variants that have a fact, plus the share of the failing variants that lack it. */
    private double mismatch(FactKey key) {
        return (double) inPassing.count(key) / Math.max(1, passing)
                + (double) (failing - inFailing.count(key)) / Math.max(1, failing);
    }
}
