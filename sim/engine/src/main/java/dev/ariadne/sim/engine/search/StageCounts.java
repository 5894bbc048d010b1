package dev.ariadne.sim.engine.search;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.ariadne.sim.engine.search.SweepProgress.Age;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts the trials of each {@link Stage} in the first round of a sweep, over all jobs that have run the same code. A trial is <em>open</em> until it
 * has had its turn. A job can run a trial that follows another fault only after it has repeated that fault, which is the trial's <em>parent</em>.
 */
public final class StageCounts {
    /** The parent of the trials that the run without faults reveals. */
    private static final String CALM_RUN = "calm";

    private final SweepProgress progress;

    /** The trials that this job has found, and those that only earlier jobs have found, by their keys. */
    private final Map<String, Entry> planned = new LinkedHashMap<>();

    private final Map<String, Entry> inherited = new LinkedHashMap<>();
    private final ListMultimap<String, String> inheritedChildren = LinkedListMultimap.create();
    private final Set<String> ancestorsOfOpenTrials = new LinkedHashSet<>();
    private final Set<String> tried = new LinkedHashSet<>();
    private final Set<String> missed = new LinkedHashSet<>();

    private record Entry(Stage stage, String parent) {}

    /**
     * The state of one stage. A complete stage can have untried trials, whose steps no further run has reached.
     *
     * @param tried includes the resumed trials
     * @param resumed the trials that have passed in earlier jobs with the same code, and have not run in this one
     * @param onEarlierCode the trials that have passed only before the code changed
     */
    public record StageReport(Stage stage, int trials, int tried, int resumed, boolean isComplete, int onEarlierCode) {}

    StageCounts(SweepProgress progress) {
        this.progress = progress;
        for (List<String> row : progress.inherited().rows("trial")) {
            inherited.put(row.get(0), new Entry(Stage.valueOf(row.get(1)), row.get(2)));
            inheritedChildren.put(row.get(2), row.get(0));
        }
        for (String key : inherited.keySet()) {
            Entry entry = isOpen(key) ? inherited.get(key) : null;
            while (entry != null && ancestorsOfOpenTrials.add(entry.parent)) {
                entry = inherited.get(entry.parent);
            }
        }
    }

    /** @param causes the trials of the run that has revealed the new trial */
    void planned(Trial trial, List<Trial> causes) {
        String parent = causes.stream()
                .filter(cause -> cause.lines()
                        .equals(trial.lines().subList(0, trial.lines().size() - 1)))
                .findFirst()
                .or(() -> causes.stream().findFirst())
                .map(progress::keyOf)
                .orElse(CALM_RUN);
        String key = progress.keyOf(trial);
        planned.putIfAbsent(key, new Entry(trial.stage(), parent));
        inherited.remove(key);
    }

    /** Returns whether a trial must run again, so that this job finds the trials that an earlier job has left open. */
    boolean leadsToOpenTrials(Trial trial) {
        return progress.continuesSameCode() && ancestorsOfOpenTrials.contains(progress.keyOf(trial));
    }

    void tried(Trial trial) {
        tried.add(progress.keyOf(trial));
    }

    /** Records a trial that the sweep abandons, because its fault has not begun in any run. */
    void missed(Trial trial) {
        missed.add(progress.keyOf(trial));
    }

    private boolean isOpen(String key) {
        return !tried.contains(key) && !missed.contains(key) && !progress.hasHadTurn(key);
    }

    /** Returns the inherited trials that this job has not found again, although their parents have run. They are no longer open, but remain untried. */
    private Set<String> lost() {
        Set<String> lost = new LinkedHashSet<>();
        ArrayDeque<String> parents = new ArrayDeque<>(Sets.union(tried, missed));
        if (!planned.isEmpty()) {
            parents.add(CALM_RUN);
        }
        while (!parents.isEmpty()) {
            for (String child : inheritedChildren.get(parents.remove())) {
                if (inherited.containsKey(child) && lost.add(child)) {
                    parents.add(child);
                }
            }
        }
        return lost;
    }

    private Map<String, Entry> all() {
        Map<String, Entry> all = new LinkedHashMap<>(planned);
        if (progress.continuesSameCode()) {
            all.putAll(inherited);
        }
        return all;
    }

    Set<String> openTrials() {
        Set<String> open = new LinkedHashSet<>(Sets.filter(all().keySet(), this::isOpen));
        open.removeAll(lost());
        return open;
    }

    /** Returns whether this job has found the trials of the first round. */
    boolean hasTrials() {
        return !planned.isEmpty();
    }

    /** Returns the stages that have trials. Any run can add trials to the last stage, so that stage ends only with the round. */
    List<StageReport> report(boolean isRoundComplete) {
        Map<String, Entry> all = all();
        Set<String> open = openTrials();
        List<StageReport> reports = new ArrayList<>();
        for (Stage stage : Stage.values()) {
            Set<String> keys =
                    Maps.filterValues(all, entry -> entry.stage == stage).keySet();
            List<Age> others =
                    Sets.difference(keys, tried).stream().map(progress::ageOf).toList();
            int resumed = Collections.frequency(others, Age.THIS_CODE);
            int done = keys.size() - others.size() + resumed;
            boolean isComplete =
                    done > 0 && Collections.disjoint(open, keys) && (isRoundComplete || stage != Stage.COMBINATIONS);
            if (!keys.isEmpty()) {
                reports.add(new StageReport(
                        stage,
                        keys.size(),
                        done,
                        resumed,
                        isComplete,
                        Collections.frequency(others, Age.EARLIER_CODE)));
            }
        }
        return reports;
    }

    void save() {
        all().forEach((key, entry) -> progress.tables().add("trial", List.of(key, entry.stage, entry.parent)));
    }
}
