package dev.ariadne.sim.suite;

import dev.ariadne.sim.batch.BadSettingException;
import dev.ariadne.sim.batch.ReplayLine;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.DiscoveryFilter;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.Filter;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.discovery.UniqueIdSelector;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/** Asks all other engines for the tests of a request, and copies their trees below the root of {@link SuiteEngine}. */
final class Discovery {
    private final EngineDiscoveryRequest request;
    private final TestDescriptor root;
    private final Set<String> taken = new HashSet<>();
    private final Session session = Session.current().orElseGet(Session::new);

    Discovery(EngineDiscoveryRequest request, TestDescriptor root) {
        this.request = request;
        this.root = root;
    }

    /** Returns the original unique IDs of the tests that were copied. */
    Set<String> run() {
        List<TestEngine> engines = ServiceLoader.load(TestEngine.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(engine -> !engine.getId().equals(SuiteEngine.ID))
                .toList();
        if (engines.isEmpty()) {
            throw new BadSettingException("-Dsim.all finds no tests, because the class path has no test engine."
                    + " Add one, such as junit-vintage-engine for JUnit 4.");
        }
        for (TestEngine engine : engines) {
            TestPlan plan = Launchers.of(engine).discover(requestFor(engine));
            for (TestIdentifier top : plan.getRoots()) {
                plan.getChildren(top).forEach(child -> copy(engine, plan, child, root, null));
            }
        }
        session.discovered.add(root);
        return taken;
    }

    private LauncherDiscoveryRequest requestFor(TestEngine engine) {
        List<DiscoverySelector> selectors = new ArrayList<>();
        for (DiscoverySelector selector : request.getSelectorsByType(DiscoverySelector.class)) {
            if (selector instanceof UniqueIdSelector byId) {
                UniqueId id = TestNode.originalId(byId.getUniqueId());
                if (id.getEngineId().orElse("").equals(engine.getId())) {
                    selectors.add(DiscoverySelectors.selectUniqueId(id));
                }
            } else {
                selectors.add(selector);
            }
        }
        @SuppressWarnings("unchecked") // a class literal has no type arguments
        Filter<?>[] filters = request.getFiltersByType(DiscoveryFilter.class).toArray(Filter<?>[]::new);
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(selectors)
                .filters(filters)
                .enableImplicitConfigurationParameters(false)
                .parentConfigurationParameters(request.getConfigurationParameters())
                .build();
    }

    /** @param outerClass the class of the nearest container that has one */
    private void copy(
            TestEngine engine,
            TestPlan plan,
            TestIdentifier original,
            TestDescriptor parent,
            @Nullable Class<?> outerClass) {
        TestSource source = original.getSource().orElse(null);
        Class<?> type = source instanceof ClassSource ofClass ? ofClass.getJavaClass() : outerClass;
        if (isSimulatedAlready(engine, source)) {
            return;
        }
        Set<TestIdentifier> children = plan.getChildren(original);
        if (children.isEmpty()) {
            String method = source instanceof MethodSource ofMethod ? ofMethod.getMethodName() : "*";
            Class<?> owner = type == null ? engine.getClass() : type; // Cucumber's tests, for example, have no class
            int number = session.numberOf(ReplayLine.nameOf(owner) + "#" + method, original.getUniqueId());
            ExistingTest test =
                    new ExistingTest(engine.getClass().getName(), original.getUniqueId(), owner, method, number);
            parent.addChild(new TestNode(original, test));
            taken.add(original.getUniqueId());
            return;
        }
        TestNode container = new TestNode(original, null);
        children.forEach(child -> copy(engine, plan, child, container, type));
        if (!container.getChildren().isEmpty()) {
            parent.addChild(container);
            taken.add(original.getUniqueId());
        }
    }

    private static boolean isSimulatedAlready(TestEngine engine, @Nullable TestSource source) {
        if (!engine.getId().equals("junit-jupiter")) {
            return false;
        }
        if (source instanceof MethodSource method) {
            return Stream.of(SimTest.class, OnMachine.class)
                    .anyMatch(annotation -> AnnotationSupport.isAnnotated(method.getJavaMethod(), annotation));
        }
        return source instanceof ClassSource type
                && AnnotationSupport.isAnnotated(type.getJavaClass(), OnMachine.class);
    }
}
