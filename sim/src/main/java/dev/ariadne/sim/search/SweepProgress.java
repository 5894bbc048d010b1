package dev.ariadne.sim.search;

import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.schedule.Step;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The steps that earlier jobs have seen, and the trials that have passed in them. It changes only the order of the trials and omits none, so stale
 * progress costs only time. A step counts as changed if a class file of its callers differs, or if a library's line has moved.
 */
public final class SweepProgress {
    /** The results of {@link #orderOf} for the trials that have not passed yet. */
    static final int CHANGED = -1;

    static final int UNTRIED = 0;

    private static final String HEADER = "ariadne-progress 1";
    private static final Pattern ENTRY = Pattern.compile("(\\p{XDigit}{16}) ([1-9]\\d{0,7})");

    /** Each change of the code leaves entries behind, so only the newest ones are saved. */
    private static final int ENTRIES_MAX = 100_000;

    /** The number of the latest job that has seen a step or passed a trial, by the hash of that step or trial. */
    private final Map<String, Integer> earlier = new TreeMap<>();

    private final Map<String, Integer> updated;
    private final int job;

    /** A checksum of the code of all steps, on which the trials without a step depend. */
    private long program;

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
    }

    public static SweepProgress none() {
        return new SweepProgress(List.of());
    }

    boolean isResumed() {
        return !earlier.isEmpty();
    }

    /** Receives the steps of the run without faults. */
    void seen(List<Step> steps) {
        steps.forEach(step -> updated.put(keyOf(step), job));
        program = steps.stream().mapToLong(Step::code).distinct().sum();
    }

    /** Returns {@link #CHANGED}, {@link #UNTRIED}, or the number of the job in which the trial last passed or missed its step. Lower values run first. */
    int orderOf(Trial trial) {
        if (!isResumed()) {
            return UNTRIED;
        }
        Trial.Goal goal = trial.goal();
        boolean isChanged =
                goal != null && trial.stage() != Stage.COMBINATIONS && !earlier.containsKey(keyOf(goal.step()));
        int latest =
                Math.max(earlier.getOrDefault(keyOf(trial), UNTRIED), earlier.getOrDefault(missKeyOf(trial), UNTRIED));
        return latest == UNTRIED && isChanged ? CHANGED : latest;
    }

    boolean hasPassedEarlier(Trial trial) {
        return isResumed() && earlier.containsKey(keyOf(trial));
    }

    /** Records a trial whose step no run has reached. Every later job would otherwise begin with it. */
    void missed(Trial trial) {
        updated.put(missKeyOf(trial), job);
    }

    /** Records a trial whose fault has begun. If its run has failed, the next job treats the step as changed, and therefore begins there. */
    void tried(Trial trial, boolean hasPassed) {
        Trial.Goal goal = trial.goal();
        if (hasPassed) {
            updated.put(keyOf(trial), job);
        } else {
            updated.remove(keyOf(trial));
            updated.remove(missKeyOf(trial));
            if (goal != null) {
                updated.remove(keyOf(goal.step()));
            }
        }
    }

    public String text() {
        return updated.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .limit(ENTRIES_MAX)
                .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                .collect(Collectors.joining("", HEADER + "\n", ""));
    }

    private static String keyOf(Step step) {
        return hash(step.id() + " " + step.code());
    }

    private String keyOf(Trial trial) {
        Trial.Goal goal = trial.goal();
        return hash(trial.group().phase().window() + " "
                + (goal == null ? program : goal.step().code())
                + Lists.transform(trial.lines(), line -> PlanText.write(line.fault())));
    }

    private String missKeyOf(Trial trial) {
        return hash("missed " + keyOf(trial));
    }

    private static String hash(String text) {
        return Hashing.farmHashFingerprint64().hashUnencodedChars(text).toString();
    }
}
