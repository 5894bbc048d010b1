package dev.ariadne.sim.file;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Collects the real files that a machine's processes use, so that a cache can detect when their result is outdated. */
public final class UsedFiles {
    private final Predicate<Path> wouldBeReal;
    private final Set<Path> accessed = new LinkedHashSet<>();
    private final Set<Path> listed = new LinkedHashSet<>();

    /** @param wouldBeReal selects the missing files that the machine would see if the user created them */
    public UsedFiles(Predicate<Path> wouldBeReal) {
        this.wouldBeReal = wouldBeReal;
    }

    void addAccess(Path path, boolean isReal) {
        if (isReal || wouldBeReal.test(path)) {
            accessed.add(path);
        }
    }

    void addListing(Path directory) {
        listed.add(directory);
    }

    /** Returns the paths that a process has opened or examined. They include directories and missing files. */
    public List<Path> accessed() {
        return List.copyOf(accessed);
    }

    /** Returns the directories whose names a process has read. */
    public List<Path> listed() {
        return List.copyOf(listed);
    }
}
