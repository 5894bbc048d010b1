package dev.ariadne.sim.junit;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.junit.launch.JupiterIds;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.Launcher;

/** Rejects a JUnit that is too old. A repackaged jar may have another version in its manifest, so the checks look at the API. */
@Internal
public final class JunitVersion {
    private JunitVersion() {}

    /** Checks that Jupiter can run the annotations. */
    static void checkJupiter() {
        if (Stream.of(RepeatedTest.class.getDeclaredMethods())
                .noneMatch(attribute -> attribute.getName().equals("failureThreshold"))) {
            throw rejection("@SimTest and @OnMachine need JUnit 5.10", RepeatedTest.class);
        }
    }

    /**
     * Rejects a request that needs a simulation on a JUnit Platform before 1.8. Such a launcher may not load {@link AnnotationFilter}, so this method
     * looks for annotated tests itself. Ordinary tests keep running there.
     *
     * @param simulatesAll whether {@code -Dsim.all} is set
     */
    public static void checkPlatform(EngineDiscoveryRequest request, boolean simulatesAll) {
        if (Launcher.class.getResource("LauncherSession.class") != null) {
            return;
        } else if (simulatesAll) {
            throw rejection("-Dsim.all needs JUnit Platform 1.8", Launcher.class);
        }
        for (TestEngine engine : ServiceLoader.load(TestEngine.class)) {
            if (engine.getId().equals(JupiterIds.ENGINE)) {
                engine.discover(request, UniqueId.forEngine(JupiterIds.ENGINE)).accept(node -> {
                    if (node.getSource().orElse(null) instanceof ClassSource type
                            && hasAnnotatedTest(type.getJavaClass())) {
                        checkJupiter();
                    }
                });
            }
        }
    }

    private static boolean hasAnnotatedTest(Class<?> type) {
        return AnnotationSupport.isAnnotated(type, OnMachine.class)
                || Stream.of(SimTest.class, OnMachine.class)
                        .anyMatch(kind -> !AnnotationSupport.findAnnotatedMethods(
                                        type, kind, HierarchyTraversalMode.TOP_DOWN)
                                .isEmpty());
    }

    private static BadSettingException rejection(String requirement, Class<?> ofJunit) {
        String version = ofJunit.getPackage().getImplementationVersion();
        return new BadSettingException(requirement + " or later, so upgrade JUnit from "
                + Objects.requireNonNullElse(version, "its current version") + ".");
    }
}
