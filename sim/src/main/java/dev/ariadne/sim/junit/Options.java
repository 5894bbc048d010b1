package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.search.Corpus;
import dev.ariadne.sim.search.Inevitability;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The options that a user passes to a test from outside. Each is a system property such as {@code -Dsim.seed=17}, or an environment variable
 * such as {@code SIM_SEED=17} for build tools that do not forward system properties.
 */
record Options(ExtensionContext context) {
    private static final Duration SHRINK_DEFAULT = Duration.ofSeconds(60);
    private static final int INEVITABILITY_RUNS = 160;

    static String variable(String name) {
        return name.replaceAll("(?=[A-Z])|\\.", "_").toUpperCase(Locale.ROOT);
    }

    Optional<String> get(String name) {
        return context.getConfigurationParameter(name).or(() -> Optional.ofNullable(System.getenv(variable(name))));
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
        return isTrue("sim.keepGoing", get("sim.keepGoing").orElse("false"), "true or false");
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
                : new Corpus(ReplayLine.top().resolve(folder).resolve(test));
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

    int threads() {
        String value = get("sim.threads").orElse(null);
        if (value != null && !value.matches("[1-9]\\d{0,2}")) {
            throw new BadSettingException("-Dsim.threads must be a number from 1 to 999, but is '" + value + "'");
        }
        return value == null ? Runtime.getRuntime().availableProcessors() : Integer.parseInt(value);
    }

    Shard shard() {
        try {
            return context.getConfigurationParameter("sim.shard")
                    .map(Shard::parse)
                    .orElseGet(() -> Shard.of(System.getenv()));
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
