package dev.ariadne.sim.junit;

import dev.ariadne.sim.settings.BadSettingException;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;

/** Rejects a JUnit that is too old for the annotations. A repackaged jar may have another version in its manifest, so the check looks at the API. */
final class JupiterVersion {
    private static final boolean IS_SUPPORTED = Stream.of(RepeatedTest.class.getDeclaredMethods())
            .anyMatch(attribute -> attribute.getName().equals("failureThreshold"));

    private JupiterVersion() {}

    static void check() {
        if (!IS_SUPPORTED) {
            String version = RepeatedTest.class.getPackage().getImplementationVersion();
            throw new BadSettingException("@SimTest and @OnMachine need JUnit 5.10 or later, so upgrade JUnit from "
                    + Objects.requireNonNullElse(version, "its current version") + ".");
        }
    }
}
