package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.junit.AnnotatedTestCount;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.summary.Advice;
import dev.ariadne.sim.suite.summary.BuildReport;
import dev.ariadne.sim.suite.summary.JvmResults;
import dev.ariadne.sim.suite.summary.RequestResults;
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

    /** The verdicts by the tests' IDs. */
    final Map<String, Verdict> verdicts = new HashMap<>();

    final List<TestResult> results = new ArrayList<>();

    final List<Advice> advice = new ArrayList<>();

    final List<RequestResults> requests = new ArrayList<>();

    /** The differences between the tests' containers and their images. */
    final Set<String> differences = new TreeSet<>();

    /** The settings of the latest execution, or null if the engine has not been executed. */
    @Nullable
    SuiteSettings settings;

    private final int earlierAnnotatedTests = AnnotatedTestCount.count();

    /** Whether the launcher has discovered a test with {@code @SimTest} or {@code @OnMachine}, which may run after the other tests. */
    boolean hasAnnotatedTests;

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
                .filter(test -> !verdicts.containsKey(test.id()))
                .toList();
    }

    private JvmResults ownResults() {
        return new JvmResults(
                BuildTool.withSlashes(BuildTool.top().relativize(BuildTool.module())),
                results,
                AnnotatedTestCount.count() - earlierAnnotatedTests,
                advice,
                List.copyOf(differences),
                requests);
    }

    /**
     * Returns whether this JVM must fail because the build has simulated nothing. The Maven plugin and the Gradle script decide that themselves.
     * One of several Surefire forks cannot decide it, and receives its classes without discovering them first.
     */
    boolean mustFailForLackOfSimulation() {
        boolean isOneOfSeveralForks = BuildFolder.ofMaven().isPresent() && discovered.size() == 1;
        return SimOption.BUILD.value().isEmpty()
                && !isOneOfSeveralForks
                && !hasAnnotatedTests
                && results.stream().noneMatch(result -> result.isSimulated() || result.failsBuild())
                && BuildFolder.ofMaven().map(JvmResults::allIn).orElse(List.of()).stream()
                        .noneMatch(JvmResults::hasSimulated);
    }

    /**
     * Like {@link #mustFailForLackOfSimulation}, for a build in which {@code -Dsim.all=requests} has checked no endpoint so far. One of several forks
     * fails too, although a later fork may check an endpoint, because no fork knows that it is the last one.
     */
    boolean mustFailForLackOfEndpoints() {
        if (requests.isEmpty()) {
            return false;
        }
        Stream<RequestResults> earlier = BuildFolder.ofMaven().map(JvmResults::allIn).orElse(List.of()).stream()
                .flatMap(jvm -> jvm.requests().stream());
        return SimOption.BUILD.value().isEmpty()
                && results.stream().noneMatch(TestResult::failsBuild)
                && Stream.concat(requests.stream(), earlier).noneMatch(RequestResults::hasChecked);
    }

    /** Passes the results to the build tool's integration. Without one, prints the summary of the build's JVMs so far. */
    void publish() {
        JvmResults own = ownResults();
        SuiteSettings used = settings;
        if (SimOption.BUILD.value().isPresent() && used != null) {
            own.saveIn(Path.of(SimOption.BUILD.value().orElseThrow()));
        } else if (used != null && !used.isReplay && !results.isEmpty()) {
            Optional<Path> folder = BuildFolder.ofMaven();
            folder.ifPresent(own::saveIn);
            BuildFolder.exclusively(
                    folder, () -> report(folder.map(JvmResults::allIn).orElse(List.of(own)), used));
        }
    }

    private void report(List<JvmResults> all, SuiteSettings used) {
        boolean isMaven = BuildFolder.ofMaven().isPresent();
        Path top = BuildTool.top();
        boolean isWholeBuild = isMaven
                && top.equals(BuildTool.module())
                && discovered.size() > 1
                && all.size() == 1
                && System.getProperty("test") == null;
        // Without Maven's process, the results of the other modules are unknown.
        Progress.print(
                isMaven
                        ? BuildReport.writeAll(all, top, top.resolve("target/sim"), isWholeBuild, used.options)
                        : BuildReport.writeAll(
                                List.of(new JvmResults(
                                        "",
                                        results,
                                        all.get(0).annotatedTests(),
                                        advice,
                                        List.copyOf(differences),
                                        requests)),
                                top,
                                new OutputFolder("").folder(),
                                false,
                                used.options));
    }
}
