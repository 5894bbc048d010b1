package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimProperty;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.junit.launch.JupiterIds;
import dev.ariadne.sim.junit.launch.Launchers;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.junit.launch.VintagePlaces;
import dev.ariadne.sim.suite.run.SuiteSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/** Asks the other engines for the tests of a request, and copies their trees below a root. */
final class Discovery {
    private final EngineDiscoveryRequest request;
    private final TestDescriptor root;
    private final ClassTemplates templates = new ClassTemplates();
    private final Catalog catalog;
    private final Set<String> taken = new HashSet<>();
    private final Map<UniqueId, String> places = new HashMap<>();

    /** Whether the project chooses the order of all Jupiter methods. Surefire's own choice and a random order do not count. */
    private final boolean hasMethodOrder;

    /** The tests that were discovered so far. A test keeps its number and its position if it is discovered again. */
    static final class Catalog {
        private final Map<String, SelectedTest> byId = new HashMap<>();
        private final Map<String, SelectedTest> byPlace = new HashMap<>();
        private final Map<String, Integer> countsByName = new HashMap<>();
    }

    Discovery(EngineDiscoveryRequest request, TestDescriptor root, Catalog catalog) {
        this.request = request;
        this.root = root;
        this.catalog = catalog;
        hasMethodOrder = SuiteSettings.choosesOrder(request.getConfigurationParameters(), SuiteSettings.METHOD_ORDER);
    }

    /** Returns the tests that the selectors name, even if the build has not selected them. */
    static List<SelectedTest> find(List<DiscoverySelector> selectors, Map<String, String> parameters) {
        return find(selectors, parameters, List.of());
    }

    static List<SelectedTest> find(
            List<DiscoverySelector> selectors, Map<String, String> parameters, List<PostDiscoveryFilter> filters) {
        EngineDescriptor root = new EngineDescriptor(UniqueId.forEngine(TestNode.ENGINE_ID), TestNode.ENGINE_ID);
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectors)
                .configurationParameters(parameters)
                // The caller reports a missing test, so JUnit must not log a stack trace for it.
                .configurationParameter("junit.platform.discovery.issue.failure.phase", "execution")
                .build();
        new Discovery(request, root, new Catalog()).run(List.of());
        root.getDescendants().stream()
                .filter(node -> node.getChildren().isEmpty())
                .filter(node ->
                        filters.stream().anyMatch(filter -> filter.apply(node).excluded()))
                .toList()
                .forEach(TestDescriptor::removeFromHierarchy);
        return TestNode.testsBelow(root);
    }

    /** Returns the original unique IDs of the tests that were copied. */
    Set<String> run(List<EngineFilter> engineFilters) {
        List<TestEngine> engines = ServiceLoader.load(TestEngine.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(engine -> !engine.getId().equals(TestNode.ENGINE_ID))
                .toList();
        if (engines.isEmpty()) {
            throw new BadSettingException("-Dsim.all finds no tests, because the class path has no test engine."
                    + " Add one, such as junit-vintage-engine for JUnit 4.");
        }
        for (TestEngine engine : engines) {
            if (engineFilters.stream().allMatch(filter -> filter.apply(engine).included())) {
                TestPlan plan = Launchers.of(engine).discover(requestFor(engine));
                places.putAll(VintagePlaces.of(plan));
                for (TestIdentifier top : plan.getRoots()) {
                    plan.getChildren(top).forEach(child -> copy(engine, plan, child, root, null));
                }
            }
        }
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
                .filters(templates)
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
        if (isSimulatedAlready(original.getUniqueIdObject(), source)) {
            return;
        }
        List<TestIdentifier> children = templates.childrenOf(original, plan);
        if (children.isEmpty()) {
            Class<?> owner = type == null ? engine.getClass() : type; // Cucumber's tests, for example, have no class
            parent.addChild(new TestNode(original, testOf(engine, original, owner)));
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

    private SelectedTest testOf(TestEngine engine, TestIdentifier original, Class<?> type) {
        String testId = JupiterIds.withoutClassInvocations(original.getUniqueId());
        SelectedTest known = catalog.byId.get(testId);
        String place = places.getOrDefault(original.getUniqueIdObject(), "");
        if (known == null
                && !place.isEmpty()
                && request.getSelectorsByType(UniqueIdSelector.class).isEmpty()) {
            known = catalog.byPlace.get(place);
        }
        if (known != null) {
            return known;
        }
        String method = original.getSource().orElse(null) instanceof MethodSource source ? source.getMethodName() : "*";
        UniqueId id = original.getUniqueIdObject();
        boolean isMovable = switch (engine.getId()) {
            case JupiterIds.ENGINE -> !hasMethodOrder && !declaresOrder(type) && !JupiterIds.isInClassTemplate(id);
            case "junit-vintage" -> id.getSegments().size() == 3 && !declaresOrder(type);
            default -> false; // the tests of other engines can depend on each other in their own ways
        };
        SelectedTest test = new SelectedTest(
                engine.getClass().getName(),
                testId,
                type,
                method,
                catalog.countsByName.merge(type.getName() + "#" + method, 1, Integer::sum),
                UniqueId.forEngine(engine.getId())
                        .append(id.getSegments().get(1))
                        .toString(),
                catalog.byId.size(),
                isMovable,
                place);
        catalog.byPlace.put(place, test);
        catalog.byId.put(test.id(), test);
        return test;
    }

    private static boolean declaresOrder(Class<?> type) {
        boolean declares = Stream.of(type.getAnnotations())
                .flatMap(each -> Stream.concat(
                        Stream.of(each), Stream.of(each.annotationType().getAnnotations())))
                .anyMatch(each -> each.annotationType()
                        .getSimpleName()
                        .matches("TestMethodOrder|TestClassOrder|FixMethodOrder|OrderWith"));
        return declares || (type.getEnclosingClass() != null && declaresOrder(type.getEnclosingClass()));
    }

    private static boolean isSimulatedAlready(UniqueId id, @Nullable TestSource source) {
        if (!JupiterIds.engineOf(id).equals(JupiterIds.ENGINE)) {
            return false;
        }
        if (source instanceof MethodSource method) {
            return Stream.of(SimTest.class, OnMachine.class, SimProperty.class)
                    .anyMatch(annotation -> AnnotationSupport.isAnnotated(method.getJavaMethod(), annotation));
        }
        return source instanceof ClassSource type
                && AnnotationSupport.isAnnotated(type.getJavaClass(), OnMachine.class);
    }
}
