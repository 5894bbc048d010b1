package dev.ariadne.sim.engine.search;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanFormatException;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Rule;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Script;
import dev.ariadne.sim.schedule.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The results of earlier jobs. They always order the trials, but they count as coverage only while the program and the test are {@linkplain #dependsOn
 * unchanged}. For the order, a step counts as changed if a class file of its callers differs, or if a library's line has moved.
 */
public final class SweepProgress {
    /** The results of {@link #orderOf} for the trials that have not passed yet. */
    static final int CHANGED = Integer.MIN_VALUE;

    static final int UNTRIED = 0;

    /** Is added to the order of a trial of the first stage that has not run on this code. Any change can break the recovery from its fault. */
    private static final int FIRST_STAGE = Integer.MIN_VALUE / 2;

    private static final String HEADER = "ariadne-progress 1";
    private static final Pattern ENTRY = Pattern.compile("(\\p{XDigit}{16}) ([1-9]\\d{0,7})");

    /** Each change of the code leaves entries behind, so only the newest ones are saved. */
    private static final int ENTRIES_MAX = 100_000;

    /** The number of the latest job that has seen a step or passed a trial, by the hash of that step or trial. */
    private final Map<String, Integer> earlier = new TreeMap<>();

    private final Map<String, Integer> updated;
    private final int job;

    /** The first job that has run the current code, and the tables of the previous job if that job has run this code too. */
    private long firstJobOfCode;

    private SavedTables inherited;
    private final SavedTables tables = new SavedTables();

    /** The job in which something last happened. */
    enum Age {
        NEVER,
        EARLIER_CODE,
        THIS_CODE,
    }

    /** A checksum of the code of all steps, on which the trials without a step depend. */
    private long program;

    private final long usedSeeds;
    private final List<Plan> findings = new ArrayList<>();

    /** Reads the lines of {@link #text}. It ignores the lines that are corrupted, and all lines of another format. */
    public SweepProgress(List<String> lines) {
        for (String line : lines.indexOf(HEADER) == 0 ? lines : List.<String>of()) {
            Matcher entry = ENTRY.matcher(line);
            if (entry.matches()) {
                earlier.put(entry.group(1), Integer.parseInt(entry.group(2)));
            }
        }
        updated = new TreeMap<>(earlier);
        job = 1 + earlier.values().stream().reduce(0, Math::max);
        inherited = SavedTables.parse(earlier.isEmpty() ? List.of() : lines);
        firstJobOfCode = inherited.number("since") == 0 ? job : inherited.number("since");
        usedSeeds = inherited.number("used-seeds");
        // Version 0.5.0 saved seeds instead of plans.
        inherited
                .rows("failed-seed")
                .forEach(row ->
                        findings.add(RunSpec.ofSeed(Long.parseLong(row.get(0))).asPlan()));
        for (List<String> row : inherited.rows("finding")) {
            try {
                findings.add(PlanText.read(row.get(0)));
            } catch (PlanFormatException e) {
                throw new IllegalArgumentException("a newer version has saved the progress; delete its folder", e);
            }
        }
    }

    /** Returns whether lines are the whole text of a saved progress. */
    public static boolean isIntact(List<String> lines) {
        return lines.indexOf(HEADER) == 0 && SavedTables.parse(lines).number("since") > 0;
    }

    public static SweepProgress none() {
        return new SweepProgress(List.of());
    }

    public boolean isResumed() {
        return !earlier.isEmpty();
    }

    /** Declares the checksum of a file or of the settings. If the earlier jobs have not used it, they have run other code. */
    public void dependsOn(String checksum) {
        tables.add("input", List.of(checksum));
        if (!inherited.rows("input").contains(List.of(checksum))) {
            codeChanged();
        }
    }

    /** Receives the hash of a run without faults. Another hash for the same run reveals a change that no checksum covers. */
    public void calmRunEnded(String run, String hash) {
        tables.add("calm", List.of(run, hash));
        if (inherited.rows("calm").stream()
                .anyMatch(row -> row.get(0).equals(run) && !row.get(1).equals(hash))) {
            codeChanged();
        }
    }

    private void codeChanged() {
        firstJobOfCode = job;
        inherited = new SavedTables();
    }

    /** Returns whether the previous job has run the same code, as far as this job knows yet. */
    boolean continuesSameCode() {
        return firstJobOfCode < job;
    }

    SavedTables inherited() {
        return inherited;
    }

    /** Returns the tables for the next job. */
    SavedTables tables() {
        return tables;
    }

    /** Returns the number of seeds that the earlier jobs have had in all shards, whether or not they had the time to run them. */
    public long usedSeeds() {
        return usedSeeds;
    }

    /** Returns the plans that have shown a finding in an earlier job, and have not passed since. */
    public List<Plan> findings() {
        return findings;
    }

    public void jobEnded(long seeds, List<Plan> failed) {
        updated.put(hash("job ended"), job);
        tables.add("used-seeds", List.of(usedSeeds + seeds));
        failed.forEach(plan -> tables.add("finding", List.of(PlanText.write(plan))));
    }

    /** Passes the coverage of the earlier jobs on, because this job has no sweep. */
    public void keepCoverage() {
        tables.addAll(
                inherited,
                table -> !List.of("failed-seed", "finding", "used-seeds").contains(table));
    }

    /** Receives the steps of the run without faults. */
    void seen(List<Step> steps) {
        steps.forEach(step -> updated.put(keyOf(step), job));
        program = steps.stream().mapToLong(Step::code).distinct().sum();
    }

    /** Orders the trials: changed steps and those with a failure, the open trials of the first stage, untried trials, and then the oldest ones. Lower values run first. */
    int orderOf(Trial trial) {
        if (!isResumed()) {
            return UNTRIED;
        }
        Trial.Goal goal = trial.goal();
        boolean isChanged =
                goal != null && trial.stage() != Stage.COMBINATIONS && !earlier.containsKey(keyOf(goal.step()));
        int latest = latestTurnOf(keyOf(trial));
        // Version 0.5.0 saved a mark instead of the plan of a failed trial.
        if (latest == UNTRIED && (isChanged || earlier.containsKey(hash("failed " + keyOf(trial))))) {
            return CHANGED;
        }
        return trial.stage() == Stage.EFFECTS && latest < firstJobOfCode ? FIRST_STAGE + latest : latest;
    }

    private int latestTurnOf(String key) {
        return Math.max(earlier.getOrDefault(key, UNTRIED), earlier.getOrDefault(missKeyOf(key), UNTRIED));
    }

    /** Returns whether a trial has passed or missed its step in an earlier job with this code. */
    boolean hasHadTurn(String key) {
        return latestTurnOf(key) >= firstJobOfCode;
    }

    /** Returns when a trial or a goal last passed in an earlier job. */
    Age ageOf(String key) {
        Integer latest = earlier.get(key);
        return latest == null ? Age.NEVER : latest < firstJobOfCode ? Age.EARLIER_CODE : Age.THIS_CODE;
    }

    /** Records a fault that has begun at a step, in any round. */
    void reached(Trial.Goal goal, boolean hasPassed) {
        if (hasPassed) {
            updated.put(keyOf(goal), job);
        } else {
            updated.remove(keyOf(goal));
        }
    }

    /** Records a trial whose step no run has reached. Every later job would otherwise begin with it. */
    void missed(Trial trial) {
        updated.put(missKeyOf(keyOf(trial)), job);
    }

    /** Records a trial whose fault has begun. If its run has failed, the next job treats its step as changed. */
    void tried(Trial trial, boolean hasPassed) {
        Trial.Goal goal = trial.goal();
        if (hasPassed) {
            updated.put(keyOf(trial), job);
        } else {
            updated.remove(keyOf(trial));
            updated.remove(missKeyOf(keyOf(trial)));
            if (goal != null) {
                updated.remove(keyOf(goal.step()));
            }
        }
    }

    public String text() {
        tables.add("since", List.of(firstJobOfCode));
        for (String table : List.of("input", "calm")) {
            inherited.rows(table).forEach(row -> tables.add(table, row));
        }
        return updated.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .limit(ENTRIES_MAX)
                .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                .collect(Collectors.joining("", HEADER + "\n", tables.text()));
    }

    private static String keyOf(Step step) {
        return hash(step.id() + " " + step.code());
    }

    static String keyOf(Trial.Goal goal) {
        return hash("goal " + goal.step().id() + " " + goal.label());
    }

    /** The key omits the faults that lead to a step, because the sweep uses whichever faults reach that step first. */
    String keyOf(Trial trial) {
        List<Script.Line> lines =
                trial.rule() == Rule.AFTER_FAULT ? List.of(Iterables.getLast(trial.lines())) : trial.lines();
        Trial.Goal goal = trial.goal();
        if (goal != null && trial.rule() == Rule.AFTER_RECOVERY) {
            // The step that follows a recovery depends on the seed.
            return hash(trial.group().phase().window() + " " + keyOf(goal.step()) + goal.label());
        }
        return hash(trial.group().phase().window() + " "
                + (goal == null ? program : goal.step().code())
                + Lists.transform(lines, line -> PlanText.write(line.fault())));
    }

    private static String missKeyOf(String key) {
        return hash("missed " + key);
    }

    private static String hash(String text) {
        return Hashing.farmHashFingerprint64().hashUnencodedChars(text).toString();
    }
}
