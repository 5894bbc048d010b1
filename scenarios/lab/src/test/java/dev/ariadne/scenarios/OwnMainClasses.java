package dev.ariadne.scenarios;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;

/**
 * Skips test jars and the relocated copies of libraries. They are on the class path only if the build packages the
 * modules.
 */
public final class OwnMainClasses implements ImportOption {
    @Override
    public boolean includes(Location location) {
        return !location.contains("/shaded/") && !location.contains("-tests.jar");
    }
}
