package dev.ariadne.sim.harness;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The part of a batch of seeds that one CI worker runs.
 *
 * @param index from 1 to {@code count}
 * @param count the number of shards
 */
@Internal
public record Shard(int index, int count) {
    /** The whole batch. */
    public static final Shard ALL = new Shard(1, 1);

    private static final Pattern TEXT = Pattern.compile("(\\d{1,6})/(\\d{1,6})");

    /** @throws IllegalArgumentException if there is no such part */
    public Shard {
        if (index < 1 || index > count) {
            throw new IllegalArgumentException(
                    "'" + index + "/" + count + "' is not a valid shard. Write 3/8 for the third of eight shards.");
        }
    }

    /**
     * Parses a shard such as {@code 3/8}.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    public static Shard parse(String text) {
        Matcher matcher = TEXT.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid shard. Write 3/8 for the third of eight shards.");
        }
        return new Shard(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
    }

    /**
     * Returns the shard that the user has requested. The variables of a CI service or a scheduler are not a request, because its jobs may run
     * different tests or the same tests on different JDKs.
     *
     * @param option a shard such as {@code 3/8}, {@code auto} for the shard that the scheduler has assigned, or an empty string
     * @param isCommand whether the process is one command, for which a Slurm array is a request
     * @throws IllegalArgumentException if the option or the variables are invalid
     */
    public static Shard requested(String option, Map<String, String> environment, boolean isCommand) {
        Map<String, String> scheduler = new TreeMap<>(environment);
        String variable = Objects.toString(scheduler.remove("SIM_SHARD"), "");
        String text = option.isEmpty() ? variable : option;
        if (!text.isEmpty()) {
            return text.equals("auto") ? of(scheduler) : parse(text);
        }
        boolean isRequested =
                scheduler.containsKey("SIM_SHARDS") || (isCommand && scheduler.containsKey("SLURM_ARRAY_TASK_ID"));
        return isRequested ? of(scheduler) : ALL;
    }

    /**
     * Returns the shard that a job scheduler has assigned to this process, or {@link #ALL} outside such a job. It recognizes {@code
     * SIM_SHARD=3/8}, Slurm arrays, Kubernetes indexed jobs with {@code SIM_SHARDS=8}, and parallel jobs of GitLab and CircleCI.
     *
     * @throws IllegalArgumentException if a variable is missing, or the variables contradict each other
     */
    public static Shard of(Map<String, String> environment) {
        if (environment.containsKey("SIM_SHARD")) {
            return parse(environment.getOrDefault("SIM_SHARD", ""));
        } else if (environment.containsKey("SLURM_ARRAY_TASK_ID")) {
            int first = number(environment, "SLURM_ARRAY_TASK_MIN");
            int step =
                    environment.containsKey("SLURM_ARRAY_TASK_STEP") ? number(environment, "SLURM_ARRAY_TASK_STEP") : 1;
            int task = number(environment, "SLURM_ARRAY_TASK_ID");
            return new Shard((task - first) / Math.max(1, step) + 1, number(environment, "SLURM_ARRAY_TASK_COUNT"));
        } else if (environment.containsKey("JOB_COMPLETION_INDEX")) {
            return new Shard(number(environment, "JOB_COMPLETION_INDEX") + 1, number(environment, "SIM_SHARDS"));
        } else if (environment.containsKey("CI_NODE_INDEX")) {
            return new Shard(number(environment, "CI_NODE_INDEX"), number(environment, "CI_NODE_TOTAL"));
        } else if (environment.containsKey("CIRCLE_NODE_INDEX")) {
            return new Shard(number(environment, "CIRCLE_NODE_INDEX") + 1, number(environment, "CIRCLE_NODE_TOTAL"));
        }
        return ALL;
    }

    private static int number(Map<String, String> environment, String name) {
        String text = environment.getOrDefault(name, "");
        if (!text.matches("\\d{1,9}")) {
            throw new IllegalArgumentException("this is a part of a job, but " + name + " is "
                    + (text.isEmpty() ? "missing" : "'" + text + "'") + "; set SIM_SHARD=3/8, or 1/1 to run all seeds");
        }
        return Integer.parseInt(text);
    }

    /** Returns how many of the given number of seeds belong to earlier shards. */
    public long before(long seeds) {
        return seeds / count * (index - 1) + seeds % count * (index - 1) / count;
    }

    /** Returns how many of the given number of seeds belong to this shard. */
    public long share(long seeds) {
        return seeds / count * index + seeds % count * index / count - before(seeds);
    }

    @Override
    public String toString() {
        return index + "/" + count;
    }
}
