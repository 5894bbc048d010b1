package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.finding.AcceptedFinding;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.junit.AnnotatedTestCount;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.run.Progress;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.run.TestOutcome;
import dev.ariadne.sim.suite.summary.BuildReport;
import dev.ariadne.sim.suite.summary.Endpoint;
import dev.ariadne.sim.suite.summary.JvmResults;
import dev.ariadne.sim.suite.summary.JvmResults.Search;
import dev.ariadne.sim.suite.summary.TestResult;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * The state of one launcher session. Surefire discovers all test classes first, and may then execute each of them separately. One examination and
 * one summary must span all those executions.
 */
public final class Session implements LauncherSessionListener {
    private static final ThreadLocal<Deque<Session>> OPEN = ThreadLocal.withInitial(ArrayDeque::new);

    final Discovery.Catalog catalog = new Discovery.Catalog();

    /** The roots of all discoveries. The build's filters remove tests from them after each discovery. */
    final List<TestDescriptor> discovered = new ArrayList<>();

    /** The outcomes by the tests' IDs. */
    final Map<String, TestOutcome> outcomes = new HashMap<>();

    final List<TestResult> results = new ArrayList<>();

    final List<String> triedFaults = new ArrayList<>();
    final List<Endpoint> endpoints = new ArrayList<>();

    /** The differences between the tests' containers and their images. */
    final Set<String> differences = new TreeSet<>();

    /** The settings of the latest execution, or null if the engine has not been executed. */
    @Nullable
    SuiteSettings settings;

    private final int earlierAnnotatedTests = AnnotatedTestCount.count();

    /** Called by the service loader. */
    public Session() {}

    /** Returns the innermost session of this thread, if its launcher notifies listeners. */
    static Optional<Session> current() {
        return Optional.ofNullable(OPEN.get().peek());
    }

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        OPEN.get().push(this);
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        OPEN.get().remove(this);
        publish();
    }

    /** Returns the tests of an execution, followed by those that the build has discovered and will execute later. */
    List<SelectedTest> unexaminedTests(TestDescriptor root) {
        List<SelectedTest> later = discovered.stream()
                .flatMap(each -> TestNode.testsBelow(each).stream())
                .collect(Collectors.toList());
        Objects.requireNonNull(settings).classOrder.ifPresent(later::sort);
        return Stream.concat(TestNode.testsBelow(root).stream(), later.stream())
                .distinct()
                .filter(test -> !outcomes.containsKey(test.id()))
                .toList();
    }

    private JvmResults ownResults(String module, SuiteSettings used) {
        return new JvmResults(
                module,
                used.requiredSearch(),
                results,
                AnnotatedTestCount.count() - earlierAnnotatedTests,
                List.copyOf(differences),
                triedFaults,
                endpoints,
                results.stream()
                        .flatMap(used.acceptance::staleEntriesOf)
                        .map(AcceptedFinding::toString)
                        .toList());
    }

    /**
     * Passes the results to the build tool's integration. Without one, prints the summary of the build's JVMs so far.
     *
     * @throws BadSettingException if the build has checked nothing so far, and no other fork of this module has tests left to report
     */
    void publish() {
        SuiteSettings used = settings;
        if (used == null) {
            return;
        }
        Path top = BuildTool.top();
        JvmResults own = ownResults(BuildTool.withSlashes(top.relativize(BuildTool.module())), used);
        Optional<Path> folder = BuildFolder.ofMaven();
        if (SimOption.BUILD.value().isPresent()) {
            own.saveIn(Path.of(SimOption.BUILD.value().orElseThrow()));
        } else if (used.isReplay || (results.isEmpty() && (own.search() == Search.NONE || !outcomes.isEmpty()))) {
            return; // this session has only repeated failed tests, or its module has no test to examine
        } else if (folder.isPresent()) {
            own.saveIn(folder.get());
            BuildFolder.exclusively(
                    folder.get(), () -> report(JvmResults.allIn(folder.get()), top.resolve("target/sim"), used));
        } else { // without Maven's process, the results of the other modules are unknown
            report(List.of(ownResults("", used)), new OutputFolder("").folder(), used);
        }
    }

    private static void report(List<JvmResults> jvms, Path output, SuiteSettings used) {
        BuildReport report = BuildReport.write(jvms, BuildTool.top(), output, used.options);
        Progress.print(report.text());
        if (!report.lack().isEmpty() && !report.hasFailures() && !awaitsOtherFork(jvms, used)) {
            throw new BadSettingException(
                    report.lack()
                            + " If a later fork or module would check something, use the Maven plugin or the Gradle script, which wait for the whole build.");
        }
    }

    /** Returns whether the build has a class with tests that no JVM has reported yet. The fork that reports last decides instead. */
    private static boolean awaitsOtherFork(List<JvmResults> jvms, SuiteSettings used) {
        Set<String> reported = jvms.stream()
                .flatMap(jvm -> jvm.tests().stream())
                .map(TestResult::key)
                .collect(Collectors.toSet());
        SurefireFork fork = SurefireFork.current();
        return BuildFolder.ofMaven().isPresent()
                && fork.distributedClasses().stream()
                        .map(name -> Discovery.find(
                                List.of(DiscoverySelectors.selectClass(name)), used.parameters, fork.tagFilters()))
                        .anyMatch(tests -> !tests.isEmpty()
                                && tests.stream().map(SelectedTest::key).noneMatch(reported::contains));
    }
}
