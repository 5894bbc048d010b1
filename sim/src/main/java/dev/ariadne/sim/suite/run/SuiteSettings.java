package dev.ariadne.sim.suite.run;

import com.google.common.collect.Sets;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Intensity;
import dev.ariadne.sim.engine.settings.OptionCheck;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.Seeds;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.junit.launch.Launchers;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.library.TestLibraries;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.summary.JvmResults.Search;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.platform.engine.ConfigurationParameters;

/** The options of one execution of the suite. The constructor rejects invalid values before any test runs. */
public final class SuiteSettings {
    public static final String METHOD_ORDER = "junit.jupiter.testmethod.order.default";
    private static final String CLASS_ORDER = "junit.jupiter.testclass.order.default";

    private static final int USUAL_PROCESSORS = 4;
    private static final int USUAL_SEEDS = 10;
    private static final Duration USUAL_HANG = Duration.ofMinutes(3);

    /** A suite can have many failures, so each gets less time than the failure of a single test. */
    private static final String USUAL_SHRINK_BUDGET = "20";

    public final Options options;
    public final Mode mode;
    public final Intensity intensity;
    public final Conditions conditionsOfBuild = Conditions.ofBuild();
    public final Conditions conditions;
    final int processors;
    public final Duration hang;
    public final Duration cpuBudget;
    public final Shard shard;
    public final List<Long> seeds;

    /** This shard's part of the seeds after the first. Every shard runs the first seed, which gives each test a verdict. A hunt has its own seeds. */
    final List<Long> furtherSeeds;

    /** Whether some runs search for data races. An option can also make all runs do so, through {@link #intensity}. */
    final boolean addsDataRaces;

    /** Whether tests with a single thread run all seeds too. */
    final boolean hasExplicitSeeds;

    /** Whether an option selects the runs, so that nothing is searched. */
    public final boolean isReplay;

    /** Whether an option lists tests that must always run together. */
    public final boolean hasOrder;

    /** Whether the project chooses the order of its classes. */
    public final boolean hasClassOrder;

    /** The order in which Surefire executes the classes, if it differs from the order of their discovery. */
    public final Optional<Comparator<SelectedTest>> classOrder;

    /** Whether the build gives each class its own JVM, so that no two classes may share a process. */
    public final boolean separatesClasses;

    /** Whether the tests that pass on a machine also run on a plain JVM. */
    public final boolean checksOnPlainJvm;

    /** Whether the tests that pass also get runs with variations. */
    public final boolean varies;

    final boolean savesHashes;
    public final SuiteAcceptance acceptance;
    final BuildContext build = BuildContext.ofThisJvm();
    public final List<String> setUpListeners = Launchers.setUpListeners();
    public final Deadline deadline;
    public final Progress progress = new Progress();

    /** Collects the differences between the containers of all runs and their images. */
    public final Set<String> differences = new ConcurrentSkipListSet<>();

    /** The configuration parameters for the tests' own engines. */
    public final Map<String, String> parameters = new TreeMap<>();

    public SuiteSettings(ConfigurationParameters given) {
        Options plain = new Options(given::get);
        mode = Mode.of(plain);
        isReplay = plain.isReplay();
        OptionCheck.rejectOptionsWithoutTheirReplay(plain);
        boolean shrinksBriefly = !isReplay && mode != Mode.REPRODUCE;
        options = shrinksBriefly ? plain.withDefault(SimOption.SHRINK, USUAL_SHRINK_BUDGET) : plain;
        boolean runsOnce = mode == Mode.FAST || mode == Mode.FAULTS || mode == Mode.REQUESTS;
        intensity = (runsOnce ? Intensity.CALM : Intensity.USUAL).with(options);
        conditions = (isReplay ? new Conditions(null, null, null) : conditionsOfBuild).with(options);
        processors = options.number(SimOption.PROCESSORS, 64, USUAL_PROCESSORS);
        hang = options.hang(USUAL_HANG);
        deadline = Deadline.after(options.time());
        cpuBudget = options.duration(SimOption.CPU, Duration.ofMinutes(5));
        if (options.get(SimOption.CPU).isPresent() && (mode == Mode.SEEDS || mode == Mode.FAST)) {
            throw new BadSettingException(
                    "-Dsim.cpu limits a search; use it only with -Dsim.all=hunt, reproduce, faults or requests");
        }
        Optional<String> requested = options.get(SimOption.SEEDS);
        hasExplicitSeeds = requested.isPresent();
        seeds = requested
                .map(text -> Seeds.parseMany(SimOption.SEEDS.toString(), text, 1))
                .orElseGet(() -> Seeds.range(1, runsOnce ? 1 : USUAL_SEEDS));
        shard = options.shard();
        int begin = 1 + (int) shard.before(seeds.size() - 1);
        furtherSeeds =
                mode == Mode.HUNT ? List.of() : seeds.subList(begin, begin + (int) shard.share(seeds.size() - 1));
        addsDataRaces = options.get(SimOption.DATA_RACES).isEmpty();
        hasOrder = options.get(SimOption.ORDER).isPresent();
        hasClassOrder = choosesOrder(given, CLASS_ORDER);
        Comparator<SelectedTest> alphabetical = Comparator.comparing(SelectedTest::group);
        classOrder = given.get(CLASS_ORDER)
                .filter(name -> name.matches(".*\\$(ClassName|ReverseClassOrder)"))
                .map(name -> name.endsWith("ClassName") ? alphabetical : alphabetical.reversed());
        separatesClasses = options.isOn(SimOption.PROCESS_PER_CLASS, false);
        checksOnPlainJvm = options.isOn(SimOption.PLAIN_JVM, !runsOnce);
        varies = options.isOn(SimOption.VARY, !runsOnce);

        savesHashes = options.path(SimOption.HASHES) != null;
        var unused = options.path(SimOption.RESULTS);
        acceptance = new SuiteAcceptance(options);
        copyParameters(given);
    }

    /** Returns whether a parameter names an orderer of the project's choice, as opposed to a random one or one that Surefire sets. */
    public static boolean choosesOrder(ConfigurationParameters given, String name) {
        return given.get(name)
                .filter(value -> !value.isBlank() && !value.matches("org\\.apache\\.maven\\..*|.*\\$Random"))
                .isPresent();
    }

    private void copyParameters(ConfigurationParameters given) {
        for (String name : namesOf(given)) {
            if (name.matches(TestLibraries.PARAMETERS)) {
                given.get(name).ifPresent(value -> parameters.put(name, value));
            }
        }
        // The orderers have already sorted the discovered tests, and each run lists its tests in the order that it
        // needs.
        parameters.computeIfPresent(METHOD_ORDER, (name, value) -> "");
        parameters.computeIfPresent(CLASS_ORDER, (name, value) -> "");
        parameters.put(SimOption.ALL.property, "false");
        parameters.putAll(Launchers.SEQUENTIAL);
        parameters.computeIfPresent("junit.vintage.execution.parallel.enabled", (name, value) -> "false");
    }

    private static Set<String> namesOf(ConfigurationParameters given) {
        try {
            return given.keySet();
        } catch (NoSuchMethodError | AbstractMethodError e) {
            // JUnit Platform 1.8 cannot list its parameters, and Gradle 8 supplies the launcher of that version if the
            // build declares none. The engines read junit-platform.properties themselves.
            return Sets.union(
                    System.getProperties().stringPropertyNames(),
                    Set.of(
                            METHOD_ORDER,
                            CLASS_ORDER,
                            "junit.jupiter.extensions.autodetection.enabled",
                            "junit.jupiter.testinstance.lifecycle.default",
                            "junit.jupiter.conditions.deactivate",
                            "junit.jupiter.execution.timeout.default"));
        }
    }

    /** Returns the first tests of a list that the build would run in one JVM. */
    public List<SelectedTest> firstProcessOf(List<SelectedTest> tests) {
        return separatesClasses ? SelectedTest.groupsOf(tests).get(0) : tests;
    }

    /** Returns whether a CPU budget decides how many seeds run. */
    public boolean isSearch() {
        return !isReplay && (mode == Mode.HUNT || mode == Mode.REPRODUCE);
    }

    /** The tests of one shard may all lack a step for a fault, so a shard need not inject one. */
    public Search requiredSearch() {
        if (isReplay) {
            return Search.NONE;
        }
        return switch (mode) {
            case REQUESTS -> Search.REQUESTS;
            case FAULTS -> shard.count() == 1 ? Search.FAULTS : Search.NONE;
            default -> Search.NONE;
        };
    }

    /** Returns whether a failed test gets further seeds. Each would start the application again, at the cost of the search of requests. */
    public boolean repeatsFailures() {
        return mode != Mode.REQUESTS;
    }

    /** Returns the options that a replay needs in order to use the same machine. */
    Map<String, String> replayOptions() {
        Map<String, String> all = new TreeMap<>(Map.of(SimOption.ALL.property, "true"));
        if (processors != USUAL_PROCESSORS) {
            all.put(SimOption.PROCESSORS.property, Integer.toString(processors));
        }
        if (!hang.equals(USUAL_HANG)) {
            all.put(SimOption.HANG_SECONDS.property, Long.toString(hang.toSeconds()));
        }
        return all;
    }
}
