package dev.ariadne.sim.engine.settings;

import com.google.common.collect.Sets;
import dev.ariadne.sim.option.OptionNames;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.option.SimOption.Scope;
import dev.ariadne.sim.text.Console;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Reports the options that a test would otherwise ignore: misspelt ones, unknown ones, and those for another kind of test. */
public final class OptionCheck {
    private static final Set<String> PRINTED = ConcurrentHashMap.newKeySet();

    /** The options that control a search, which a replay does not perform. */
    private static final Set<SimOption> OF_SEARCH = Sets.immutableEnumSet(
            SimOption.SEEDS,
            SimOption.TIME,
            SimOption.SHARD,
            SimOption.RESULTS,
            SimOption.HASHES,
            SimOption.SWEEP,
            SimOption.DENSE,
            SimOption.VARY,
            SimOption.PROGRESS,
            SimOption.KEEP_GOING,
            SimOption.FAILURES,
            SimOption.STATS,
            SimOption.CRASH_AT_EVERY_DISK_CALL,
            SimOption.CPU,
            SimOption.PLAIN_JVM,
            SimOption.ACCEPT);

    /** The options that also limit the report of a replayed {@code SimTest}. */
    private static final Set<SimOption> DEADLINES = Sets.immutableEnumSet(SimOption.TIME, SimOption.CPU);

    /** A way to run tests in the simulator. */
    public enum TestKind {
        SIM_TEST("@SimTest", Scope.BATCH, Scope.REPLAY, Scope.ANNOTATED, Scope.SIM_TEST),
        PROPERTY("@SimProperty", Scope.REPLAY, Scope.ANNOTATED),
        ON_MACHINE("@OnMachine", Scope.ANNOTATED),
        EXISTING("-Dsim.all", Scope.BATCH, Scope.REPLAY, Scope.EXISTING_TESTS);

        private final String label;

        @SuppressWarnings("ImmutableEnumChecker") // only the constructor changes the set
        private final Set<Scope> scopes = EnumSet.of(Scope.DEBUGGING, Scope.SCHEDULE, Scope.JVM, Scope.INTERNAL);

        TestKind(String label, Scope... scopes) {
            this.label = label;
            this.scopes.addAll(List.of(scopes));
        }
    }

    private OptionCheck() {}

    /**
     * Checks the names of this JVM's properties and environment variables, and prints each warning once.
     *
     * @throws BadSettingException if a name is a near miss
     */
    public static void check(Options options, TestKind kind) {
        Stream.of(checkNames(namesOfThisJvm()), withoutEffect(options, kind), ignoredByReplay(options, kind))
                .flatMap(List::stream)
                .filter(PRINTED::add)
                .forEach(warning -> Console.println("warning: " + warning));
    }

    /** Returns the names of the system properties and of the environment variables. */
    public static Collection<String> namesOfThisJvm() {
        return Sets.union(
                System.getProperties().stringPropertyNames(), System.getenv().keySet());
    }

    /** Returns a warning for each unknown name. Such a name is not an error, because it may be the user's own. */
    static List<String> checkNames(Collection<String> names) {
        rejectMisspeltNames(names);
        return unknown(names).stream()
                .map(name -> asWritten(name) + " is not an option of Ariadne, which ignores it.")
                .toList();
    }

    /** @throws BadSettingException if a name is a near miss of an option's name */
    public static void rejectMisspeltNames(Collection<String> names) {
        for (String name : unknown(names)) {
            OptionNames.nearMiss(name).ifPresent(meant -> {
                throw new BadSettingException("Unknown option " + asWritten(name) + ". Did you mean "
                        + (name.startsWith("sim.") ? meant : meant.variable()) + "?");
            });
        }
    }

    private static List<String> unknown(Collection<String> names) {
        return names.stream()
                .filter(name -> OptionNames.hasPrefix(name) && !OptionNames.isKnown(name))
                .sorted()
                .toList();
    }

    private static String asWritten(String name) {
        return name.startsWith("sim.") ? "-D" + name : name;
    }

    static List<String> withoutEffect(Options options, TestKind kind) {
        boolean runsExistingTests = !options.get(SimOption.ALL).orElse("false").equals("false");
        return Stream.of(SimOption.values())
                .filter(option -> option != SimOption.ALL && !kind.scopes.contains(option.scope))
                .filter(option -> !(kind == TestKind.EXISTING && option == SimOption.VARY))
                .filter(option -> !(kind == TestKind.ON_MACHINE
                        && (option == SimOption.ACCEPT
                                || option == SimOption.PLAN
                                || option == SimOption.SHRINK
                                || DEADLINES.contains(option))))
                .filter(option -> !(kind == TestKind.PROPERTY && DEADLINES.contains(option)))
                .filter(option -> !(runsExistingTests && option.scope == Scope.EXISTING_TESTS))
                .filter(option -> options.get(option).isPresent())
                .map(option -> option + " has no effect on the tests that run with " + kind.label + ". It applies to "
                        + option.scope.tests.replace("`", "") + ".")
                .toList();
    }

    static List<String> ignoredByReplay(Options options, TestKind kind) {
        return OF_SEARCH.stream()
                .filter(option -> options.isReplay() && kind.scopes.contains(option.scope))
                .filter(option -> options.get(SimOption.VERIFY).isEmpty())
                .filter(option -> kind != TestKind.SIM_TEST || !DEADLINES.contains(option))
                .filter(option -> options.get(option).isPresent())
                .map(option -> option + " has no effect on a replay.")
                .toList();
    }

    /** @throws BadSettingException if an option modifies a replay that the other options do not request */
    public static void rejectOptionsWithoutTheirReplay(Options options) {
        for (SimOption other : List.of(SimOption.SEED, SimOption.PLAN, SimOption.REPEAT)) {
            if (options.get(other).isPresent() && options.get(SimOption.VERIFY).isPresent()) {
                throw new BadSettingException(SimOption.VERIFY + " excludes " + other + "; remove one");
            }
        }
        boolean replaysPlan = options.get(SimOption.PLAN).isPresent();
        boolean replaysSeed = !replaysPlan
                && options.get(SimOption.SEED).isPresent()
                && options.get(SimOption.REPEAT).isEmpty();
        if (options.get(SimOption.FAULTS).isPresent() && !replaysSeed) {
            throw new BadSettingException(
                    SimOption.FAULTS + " selects faults of a seed; use it only together with -Dsim.seed");
        }
        for (SimOption option : List.of(
                SimOption.STOP_AT,
                SimOption.PRINT,
                SimOption.WRITES,
                SimOption.LOG,
                SimOption.WITHOUT,
                SimOption.BESIDE)) {
            if (options.get(option).isPresent() && !replaysPlan && !replaysSeed) {
                throw new BadSettingException(
                        option + " applies to a replay; use it only together with -Dsim.seed or -Dsim.plan");
            }
        }
    }
}
