package dev.ariadne.sim.effects.compare;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One execution of a serial order without faults. It does not change once the learning has ended. */
@SuppressWarnings("serial")
public final class Trial implements Serializable {
    public final Operation operation;
    public final List<Integer> order;
    public final Pace pace;
    public boolean precedesRestart;

    public List<Snapshot.Owned> rows = List.of();

    /** The changes of the shared rows, and the rows without an owner. */
    public Counts common = Counts.NONE;

    /** The response to each request of the order, and the result of each final read by its step. Some trials have no final reads. */
    public final List<Row> responses = new ArrayList<>();

    public final Map<Integer, Row> finalReads = new TreeMap<>();

    /** Says before which requests the service has had the time to complete its background work. */
    public enum Pace {
        NO_PAUSE,
        PAUSE_BEFORE_LAST,
        PAUSE_BEFORE_EACH;

        public List<List<Integer>> split(List<Integer> order) {
            return Lists.partition(
                    order,
                    Math.max(1, this == NO_PAUSE ? order.size() : this == PAUSE_BEFORE_LAST ? order.size() - 1 : 1));
        }
    }

    public Trial(Operation operation, List<Integer> order, Pace pace) {
        this.operation = operation;
        this.order = order;
        this.pace = pace;
    }

    Counts owned() {
        return Counts.of(rows.stream().map(Snapshot.Owned::renamed));
    }

    /** Returns the whole rows that the trial has left, with or without an owner. */
    Counts newRows() {
        return owned().plus(common.filter(Row::isWhole).positive());
    }

    public static List<Row> finalReadsOf(List<Trial> trials, int step) {
        return trials.stream()
                .flatMap(trial -> Stream.ofNullable(trial.finalReads.get(step)))
                .toList();
    }

    /** Returns the groups of trials that should have equal results. */
    public static List<TrialGroup> byOrder(List<Trial> trials, Predicate<Pace> pace) {
        return Multimaps.asMap(
                        Multimaps.index(Iterables.filter(trials, trial -> pace.test(trial.pace)), trial -> trial.order))
                .values()
                .stream()
                .filter(group -> group.size() > 1)
                .map(TrialGroup::new)
                .toList();
    }
}
