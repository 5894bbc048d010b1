package dev.ariadne.sim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class AnnotationFilterTest {
    interface Methods {
        @OnMachine
        void onMachine();

        @SimTest
        void simTest();

        void plain();
    }

    @OnMachine
    interface AnnotatedClass {
        void plain();
    }

    @Test
    void annotated_tests_of_another_engine_are_rejected() {
        assertThatThrownBy(() -> discover(Methods.class.getName(), "onMachine"))
                .hasMessageContaining("Methods.onMachine has @OnMachine, but the engine other would run it without");
        assertThatThrownBy(() -> discover(Methods.class.getName(), "simTest")).hasMessageContaining("has @SimTest");
        assertThatThrownBy(() -> discover(AnnotatedClass.class.getName(), "plain"))
                .hasMessageContaining("has @OnMachine");
        assertThatThrownBy(() -> discover(AnnotatedClass.class.getName(), "a feature name"))
                .hasMessageContaining("has @OnMachine");
    }

    /** A Kotest spec has only its class as a source, and registers its tests later. */
    @Test
    void annotated_class_with_late_tests_is_rejected_but_an_empty_container_is_not() {
        assertThatThrownBy(() -> new AnnotationFilter().apply(container(true)))
                .hasMessageContaining("AnnotatedClass has @OnMachine, but the engine other would run it without");
        assertThat(new AnnotationFilter().apply(container(false)).included()).isTrue();
    }

    private static TestDescriptor container(boolean registersTests) {
        UniqueId id = UniqueId.forEngine("other").append("spec", "name");
        return new AbstractTestDescriptor(id, "name", ClassSource.from(AnnotatedClass.class)) {
            @Override
            public Type getType() {
                return Type.CONTAINER;
            }

            @Override
            public boolean mayRegisterTests() {
                return registersTests;
            }
        };
    }

    static final class WithoutTest {
        @OnMachine
        void forgotten() {}
    }

    static final class WithoutProperty {
        @SimProperty
        void forgotten() {}
    }

    @Test
    void annotated_method_that_is_not_a_test_is_rejected() {
        assertThatThrownBy(() -> select(WithoutTest.class, "false"))
                .hasMessageContaining("WithoutTest.forgotten has @OnMachine, which has no effect");
        assertThatThrownBy(() -> select(WithoutProperty.class, "false"))
                .hasMessageContaining("has @SimProperty, which has no effect without jqwik's @Property");
        select(WithoutTest.class, "fast"); // another engine may run the method on a machine
    }

    private static void select(Class<?> type, String all) {
        LauncherFactory.create()
                .discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClass(type))
                        .configurationParameter("sim.all", all)
                        .build());
    }

    @Test
    void annotated_suite_is_rejected() {
        UniqueId id = UniqueId.forEngine("junit-platform-suite").append("suite", "name");
        TestDescriptor suite = new AbstractTestDescriptor(id, "name", ClassSource.from(AnnotatedClass.class)) {
            @Override
            public Type getType() {
                return Type.CONTAINER;
            }
        };
        assertThatThrownBy(() -> new AnnotationFilter().apply(suite))
                .hasMessageContaining("the tests of a suite would run without a simulation");
    }

    @Test
    void other_tests_of_another_engine_are_kept() {
        assertThat(discover(Methods.class.getName(), "plain")).isOne();
        assertThat(discover(Methods.class.getName(), "a feature name")).isOne();
        assertThat(discover("a.feature.File", "a scenario")).isOne();
    }

    /** Returns the number of tests that a launcher with the default filters keeps. */
    private static long discover(String className, String method) {
        LauncherConfig config = LauncherConfig.builder()
                .enableTestEngineAutoRegistration(false)
                .addTestEngines(new OneTestEngine(MethodSource.from(className, method)))
                .build();
        return LauncherFactory.create(config)
                .discover(LauncherDiscoveryRequestBuilder.request().build())
                .countTestIdentifiers(TestIdentifier::isTest);
    }

    private record OneTestEngine(MethodSource source) implements TestEngine {
        @Override
        public String getId() {
            return "other";
        }

        @Override
        public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
            EngineDescriptor root = new EngineDescriptor(id, "other");
            root.addChild(new AbstractTestDescriptor(id.append("test", "one"), "one", source) {
                @Override
                public Type getType() {
                    return Type.TEST;
                }
            });
            return root;
        }

        @Override
        public void execute(ExecutionRequest request) {
            throw new UnsupportedOperationException();
        }
    }
}
