package dev.ariadne.sim.junit.launch;

import com.google.common.collect.Comparators;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Creates JUnit launchers that use only the given engines and listeners. */
public final class Launchers {
    /**
     * The tests that one call of a launcher executes.
     *
     * @param places the {@linkplain SelectedTest#place place} of each test
     * @param needsSorting whether these are the methods of a JUnit 4 class in an unusual order
     */
    public record Request(String engineClass, List<String> ids, List<String> places, boolean needsSorting)
            implements Serializable {}

    /** The configuration parameters that keep the tests on the launcher's thread, and leave the standard streams alone. */
    public static final Map<String, String> SEQUENTIAL = Map.of(
            "junit.jupiter.execution.parallel.enabled", "false",
            "junit.platform.output.capture.stdout", "false",
            "junit.platform.output.capture.stderr", "false");

    private Launchers() {}

    private static LauncherConfig.Builder bare() {
        return LauncherConfig.builder()
                .enableTestEngineAutoRegistration(false)
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableLauncherDiscoveryListenerAutoRegistration(false)
                .enablePostDiscoveryFilterAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false);
    }

    public static Launcher of(TestEngine engine) {
        return LauncherFactory.create(bare().addTestEngines(engine).build());
    }

    /** Opens a session, which can execute a test plan later than it has discovered the plan. */
    public static LauncherSession open(TestEngine engine) {
        return LauncherFactory.openSession(bare().addTestEngines(engine).build());
    }

    /**
     * Returns the classes of the listeners that may set up the tests: all session listeners, and the project's own execution listeners. The
     * execution listeners of libraries write reports, and they receive the verdicts from the build's launcher.
     */
    public static List<String> setUpListeners() {
        Stream<Class<?>> ofExecution = typesOf(TestExecutionListener.class)
                .filter(type -> String.valueOf(
                                type.getResource("/" + type.getName().replace('.', '/') + ".class"))
                        .startsWith("file:"));
        return Stream.concat(typesOf(LauncherSessionListener.class), ofExecution)
                .map(Class::getName)
                .filter(name -> !name.startsWith("dev.ariadne.sim.") && !name.startsWith("org.junit."))
                .distinct()
                .toList();
    }

    private static Stream<Class<?>> typesOf(Class<?> service) {
        return ServiceLoader.load(service).stream().map(ServiceLoader.Provider::type);
    }

    /**
     * Divides tests into as few requests as keep their order. JUnit 4 gets a request for each class, as it does from Surefire, because its discovery
     * already runs code of the tests.
     */
    public static List<Request> requestsFor(List<SelectedTest> tests) {
        List<Request> requests = new ArrayList<>();
        for (int from = 0, to = 1; from < tests.size(); to++) {
            SelectedTest first = tests.get(from);
            if (to == tests.size()
                    || !first.engineClass().equals(tests.get(to).engineClass())
                    || (first.isOfVintage()
                            && !first.group().equals(tests.get(to).group()))) {
                List<SelectedTest> part = tests.subList(from, to);
                boolean needsSorting = first.isOfVintage()
                        && !Comparators.isInOrder(part, Comparator.comparingInt(SelectedTest::position));
                requests.add(new Request(
                        first.engineClass(),
                        part.stream().map(SelectedTest::id).toList(),
                        part.stream().map(SelectedTest::place).toList(),
                        needsSorting));
                from = to;
            }
        }
        return requests;
    }

    /** Executes tests in one session on the current thread, with engines, listeners and test classes from the context class loader. */
    public static void execute(
            List<Request> requests,
            List<String> setUpListeners,
            Map<String, String> parameters,
            TestExecutionListener listener)
            throws ReflectiveOperationException {
        LauncherConfig.Builder config = bare();
        Map<String, String> engineIds = new LinkedHashMap<>();
        for (Request request : requests) {
            if (!engineIds.containsKey(request.engineClass())) {
                TestEngine engine = (TestEngine) create(request.engineClass());
                engineIds.put(request.engineClass(), engine.getId());
                config.addTestEngines(engine);
            }
        }
        for (String name : setUpListeners) {
            Object setUp = create(name);
            if (setUp instanceof LauncherSessionListener ofSession) {
                config.addLauncherSessionListeners(ofSession);
            }
            if (setUp instanceof TestExecutionListener ofExecution) {
                config.addTestExecutionListeners(ofExecution);
            }
        }
        try (LauncherSession session = LauncherFactory.openSession(config.build())) {
            for (Request request : requests) {
                LauncherDiscoveryRequestBuilder builder =
                        LauncherDiscoveryRequestBuilder.request().configurationParameters(parameters);
                TestExecutionListener own = listener;
                if (request.places().stream().allMatch(String::isEmpty)) {
                    request.ids().forEach(id -> builder.selectors(DiscoverySelectors.selectUniqueId(id)));
                } else {
                    VintagePlaces places = new VintagePlaces(request);
                    builder.selectors(DiscoverySelectors.selectUniqueId(places.classId()))
                            .filters(places);
                    own = places.reportingTo(listener);
                }
                if (request.needsSorting()) {
                    builder.filters(new VintageOrder(request.ids()));
                }
                if (engineIds.size() > 1) {
                    builder.filters(
                            EngineFilter.includeEngines(Objects.requireNonNull(engineIds.get(request.engineClass()))));
                }
                session.getLauncher().execute(builder.build(), own);
            }
        }
    }

    private static Object create(String className) throws ReflectiveOperationException {
        return Class.forName(className, true, Thread.currentThread().getContextClassLoader())
                .getConstructor()
                .newInstance();
    }
}
