package dev.ariadne.sim.machine;

import dev.ariadne.sim.loading.ClassSource;
import dev.ariadne.sim.loading.CodeLocation;
import dev.ariadne.sim.loading.ProgramSpace;
import java.util.Arrays;
import java.util.Optional;

/** Distinguishes the user's own classes from the libraries of a process. */
final class UserClasses {
    private final ProgramSpace space;
    private final Body body;

    UserClasses(ProgramSpace space, Body body) {
        this.space = space;
        this.body = body;
    }

    /** The user's own classes come from the project, from a declared package, or from the same jar as a main class that is not just a launcher. */
    boolean contain(String name) {
        Optional<CodeLocation> location = locationOf(name);
        return location.isPresent()
                && (space.isUserCode(name.replace('.', '/'))
                        || (!space.program().hasSeparateLauncher()
                                && location.equals(locationOf(body.command().get(0)))));
    }

    Optional<byte[]> fileOf(String className) {
        return contain(className)
                ? space.file(className.replace('.', '/')).map(ClassSource.ClassFile::bytes)
                : Optional.empty();
    }

    long checksumOf(String className) {
        return space.file(className.replace('.', '/'))
                .map(file -> Arrays.hashCode(file.bytes()))
                .orElse(0);
    }

    boolean isBesideEntryClass(String name) {
        Optional<CodeLocation> location = locationOf(name);
        return location.isPresent() && location.equals(locationOf(body.testClass()));
    }

    private Optional<CodeLocation> locationOf(String className) {
        return space.file(className.replace('.', '/')).map(ClassSource.ClassFile::location);
    }
}
