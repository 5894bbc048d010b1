package dev.ariadne.sim.batch;

import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.search.Inevitability;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The options that a user passes to a test from outside. Each is a system property such as {@code -Dsim.seed=17}, or an environment variable
 * such as {@code SIM_SEED=17} for build tools that do not forward system properties.
 *
 * @param parameters looks up a system property, or its replacement in the test framework
 */
public record Options(Function<String, Optional<String>> parameters) {
    private static final Duration SHRINK_DEFAULT = Duration.ofSeconds(60);
    private static final int INEVITABILITY_RUNS = 160;

    static String variable(String name) {
        return name.replaceAll("(?=[A-Z])|\\.", "_").toUpperCase(Locale.ROOT);
    }

    public Optional<String> get(String name) {
        return parameters.apply(name).or(() -> Optional.ofNullable(System.getenv(variable(name))));
    }

    /** Returns the time for which a failure may be shrunk, which is zero if shrinking is off. */
    Duration shrinkTime(boolean isOnByDefault) {
        String value = get("sim.shrink").orElse(String.valueOf(isOnByDefault));
        if (value.matches("\\d{1,5}")) {
            return Duration.ofSeconds(Long.parseLong(value));
        }
        return isTrue("sim.shrink", value, "a number of seconds, true or false") ? SHRINK_DEFAULT : Duration.ZERO;
    }

    /** Returns whether a batch runs all its seeds even after a failure. */
    boolean keepsGoing() {
        return isTrue(
                "sim.keepGoing",
                get("sim.keepGoing").orElse(String.valueOf(get("sim.failures").isPresent())),
                "true or false");
    }

    /** Returns whether the search is guided. The argument is the test's own setting, which an option can override. */
    boolean isGuided(boolean isDeclared) {
        boolean byDefault = isDeclared || get("sim.corpus").isPresent();
        return isTrue("sim.guided", get("sim.guided").orElse(String.valueOf(byDefault)), "true or false");
    }

    /** Returns the corpus of a test, or null if none is kept. */
    @Nullable
    Corpus corpus(String test) {
        String folder = get("sim.corpus").orElse(null);
        if (folder != null && List.of("", "true", "false").contains(folder)) {
            throw new BadSettingException("-Dsim.corpus must name a folder, as in -Dsim.corpus=corpus");
        }
        return folder == null
                ? null
                : new Corpus("-Dsim.corpus", BuildTool.top().resolve(folder).resolve(test));
    }

    /** Returns the number of runs that may be spent on finding out when a failure became inevitable, which is zero by default. */
    int inevitabilityRuns() {
        String value = get("sim.inevitable").orElse("false");
        if (value.matches("\\d{1,6}") && Integer.parseInt(value) >= Inevitability.RUNS_MIN) {
            return Integer.parseInt(value);
        }
        String expected = "true, false or a number of runs from " + Inevitability.RUNS_MIN + " to 999999";
        return isTrue("sim.inevitable", value, expected) ? INEVITABILITY_RUNS : 0;
    }

    Search.Limits limits() {
        Duration time =
                get("sim.time").map(text -> duration("-Dsim.time", text)).orElse(Search.UNLIMITED);
        if (time.isZero()) {
            throw new BadSettingException("-Dsim.time must be at least 1s");
        }
        return new Search.Limits(
                number("sim.threads", 999, Runtime.getRuntime().availableProcessors()),
                time,
                number("sim.failures", 999_999_999, Integer.MAX_VALUE));
    }

    /** Parses the value of an option such as {@code --time 10m}. */
    public static Duration duration(String option, String text) {
        if (!text.matches("\\d{1,9}[smh]")) {
            throw new BadSettingException(option + " must be a duration such as 90s, 10m or 2h, not '" + text + "'");
        }
        return Duration.parse("PT" + text);
    }

    public int number(String name, int max, int byDefault) {
        String value = get(name).orElse(null);
        if (value != null && !(value.matches("[1-9]\\d{0,8}") && Integer.parseInt(value) <= max)) {
            throw new BadSettingException(
                    "-D" + name + " must be a number from 1 to " + max + ", but is '" + value + "'");
        }
        return value == null ? byDefault : Integer.parseInt(value);
    }

    Shard shard() {
        try {
            return parameters.apply("sim.shard").map(Shard::parse).orElseGet(() -> Shard.of(System.getenv()));
        } catch (IllegalArgumentException e) {
            throw new BadSettingException("-Dsim.shard: " + e.getMessage());
        }
    }

    private static boolean isTrue(String name, String value, String expected) {
        return switch (value) {
            case "", "true" -> true;
            case "false" -> false;
            default -> throw new BadSettingException("-D" + name + " must be " + expected + ", but is '" + value + "'");
        };
    }
}
