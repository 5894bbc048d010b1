package dev.ariadne.scenarios;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;

/** Skips jars of tests and the relocated copies of ASM and Guava, which tests see only in a build that packages the modules. */
public final class OwnMainClasses implements ImportOption {
    @Override
    public boolean includes(Location location) {
        return !location.contains("/shaded/") && !location.contains("-tests.jar");
    }
}
