package dev.ariadne.sim.engine.settings;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.engine.search.Inevitability;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options that a user passes to a batch or a replay. For a test, each is a system property such as {@code -Dsim.seed=17}, or an environment
 * variable such as {@code SIM_SEED=17} for build tools that do not forward system properties. On the command line, each is a flag.
 *
 * @param parameters looks up a system property, its replacement in the test framework, or a flag
 */
public record Options(Function<String, Optional<String>> parameters, boolean isCommandLine) {
    /** A time limit that is never reached. */
    public static final Duration UNLIMITED = Duration.ofDays(3_650);

    public static final long SHRINK_DEFAULT = 60;

    private static final int INEVITABILITY_RUNS = 160;

    /** The flags whose names do not follow from those of their properties. */
    private static final Map<String, String> FLAGS =
            Map.of(SimOption.THREADS.property, "--jobs", SimOption.SHRINK.property, "--shrink-seconds");

    /** Creates the options of a test. */
    public Options(Function<String, Optional<String>> parameters) {
        this(parameters, false);
    }

    /** Returns the flag that corresponds to a system property. */
    public static String flag(String name) {
        return FLAGS.getOrDefault(
                name,
                "-"
                        + name.substring("sim".length())
                                .replaceAll("(?=[A-Z])|\\.", "-")
                                .toLowerCase(Locale.ROOT));
    }

    /** Returns an option's name as the user writes it. */
    public String name(SimOption option) {
        return isCommandLine ? flag(option.property) : option.toString();
    }

    public Optional<String> get(SimOption option) {
        return isCommandLine
                ? parameters.apply(flag(option.property))
                : parameters.apply(option.property).or(() -> Optional.ofNullable(System.getenv(option.variable())));
    }

    /** Returns options in which an option has the given value, unless the user has set it. */
    public Options withDefault(SimOption option, String value) {
        String key = isCommandLine ? flag(option.property) : option.property;
        Optional<String> chosen = Optional.of(get(option).orElse(value));
        return new Options(name -> name.equals(key) ? chosen : parameters.apply(name), isCommandLine);
    }

    private Optional<String> get(SimOption option, SimOption.Type type) {
        checkArgument(option.type == type, "%s has the type %s, not %s", option, option.type, type);
        return get(option);
    }

    /** Returns whether an option selects the runs, which then replace the usual batch. */
    public boolean isReplay() {
        return Stream.of(SimOption.SEED, SimOption.PLAN, SimOption.REPEAT, SimOption.VERIFY)
                .anyMatch(option -> get(option).isPresent());
    }

    /** Returns the budget for shrinking and examining a failure, which is zero if shrinking is off. */
    public long shrinkBudget(boolean isOnByDefault) {
        String value = get(SimOption.SHRINK).orElse(String.valueOf(isOnByDefault));
        if (value.matches("\\d{1,15}")) {
            return Long.parseLong(value);
        }
        return isTrue(SimOption.SHRINK, value, "a number, true or false") ? SHRINK_DEFAULT : 0;
    }

    public boolean isOn(SimOption option, boolean byDefault) {
        return isTrue(option, get(option, SimOption.Type.FLAG).orElse(String.valueOf(byDefault)), "true or false");
    }

    /** Returns the file for the hashes of a batch, or null. A build runs many tests, so its option names a folder with one file for each. */
    public @Nullable Path hashFile(String test) {
        Path path = path(SimOption.HASHES);
        return path == null || isCommandLine ? path : path.resolve(test + ".txt");
    }

    public @Nullable Path path(SimOption option) {
        String path = get(option, SimOption.Type.PATH).orElse(null);
        if (path != null && !isCommandLine && List.of("", "true", "false").contains(path)) {
            throw new BadSettingException(
                    option + " must name a folder, as in " + option + "=" + option.property.substring("sim.".length()));
        }
        return path == null ? null : resolve(path);
    }

    private Path resolve(String path) {
        return isCommandLine ? Path.of(path) : BuildTool.top().resolve(path);
    }

    /** Returns the plan files that the options name. They need not exist. */
    public List<Path> planFiles() {
        return Stream.of(SimOption.PLAN, SimOption.VERIFY, SimOption.BESIDE)
                .flatMap(option -> get(option).stream())
                .map(this::resolve)
                .toList();
    }

    /** Reads the plan file that an option names. */
    public Plan plan(SimOption option, String file) {
        Path path = resolve(file);
        try {
            return PlanText.read(path);
        } catch (NoSuchFileException e) {
            throw new BadSettingException(name(option) + ": there is no file " + path);
        } catch (IOException e) {
            throw new BadSettingException(name(option) + ": cannot read " + path + ": " + e.getMessage());
        }
    }

    /** Returns the number of runs that may be spent on finding out when a failure became inevitable, which is zero by default. */
    public int inevitabilityRuns() {
        String value = get(SimOption.INEVITABLE).orElse("false");
        if (value.matches("\\d{1,6}") && Integer.parseInt(value) >= Inevitability.RUNS_MIN) {
            return Integer.parseInt(value);
        }
        String expected = "true, false or a number of runs from " + Inevitability.RUNS_MIN + " to 999999";
        return isTrue(SimOption.INEVITABLE, value, expected) ? INEVITABILITY_RUNS : 0;
    }

    /** Returns the real time that a batch may take. */
    public Duration time() {
        return duration(SimOption.TIME, UNLIMITED);
    }

    /** Returns the deadline of work that begins now. */
    public Deadline deadline() {
        return Deadline.after(time()).or(Deadline.afterCpuTime(duration(SimOption.CPU, UNLIMITED)));
    }

    public boolean hasDeadline() {
        return get(SimOption.TIME).isPresent() || get(SimOption.CPU).isPresent();
    }

    public Duration duration(SimOption option, Duration byDefault) {
        String text = get(option, SimOption.Type.DURATION).orElse(null);
        if (text != null && !text.matches("\\d{1,9}[smh]")) {
            throw new BadSettingException(
                    name(option) + " must be a duration such as 90s, 10m or 2h, not '" + text + "'");
        }
        Duration time = text == null ? byDefault : Duration.parse("PT" + text);
        if (time.isZero() && !isCommandLine) {
            throw new BadSettingException(name(option) + " must be at least 1s");
        }
        return time;
    }

    /** Returns the number of concurrent runs. Under a debugger the default is one, so that a breakpoint does not alternate between seeds. */
    public int threads() {
        return number(
                SimOption.THREADS,
                9_999,
                Jdwp.isLoaded() ? 1 : Runtime.getRuntime().availableProcessors());
    }

    public int holdMillis(int byDefault) {
        return get(SimOption.HOLD_MILLIS).orElse("").equals("0") ? 0 : number(SimOption.HOLD_MILLIS, 60_000, byDefault);
    }

    /** Returns the real time after which a run is abandoned. */
    public Duration hang(Duration byDefault) {
        int seconds = number(SimOption.HANG_SECONDS, 86_400, 0);
        return seconds == 0 ? byDefault : Duration.ofSeconds(seconds);
    }

    public int number(SimOption option, int max, int byDefault) {
        String value = get(option, SimOption.Type.NUMBER).orElse(null);
        if (value != null && !(value.matches("[1-9]\\d{0,8}") && Integer.parseInt(value) <= max)) {
            throw new BadSettingException(
                    name(option) + " must be a number from 1 to " + max + ", but is '" + value + "'");
        }
        return value == null ? byDefault : Integer.parseInt(value);
    }

    public Shard shard() {
        try {
            return Shard.requested(get(SimOption.SHARD).orElse(""), System.getenv(), isCommandLine);
        } catch (IllegalArgumentException e) {
            throw new BadSettingException(name(SimOption.SHARD) + ": " + e.getMessage());
        }
    }

    private boolean isTrue(SimOption option, String value, String expected) {
        return switch (value) {
            case "", "true" -> true;
            case "false" -> false;
            default ->
                throw new BadSettingException(name(option) + " must be " + expected + ", but is '" + value + "'");
        };
    }
}
