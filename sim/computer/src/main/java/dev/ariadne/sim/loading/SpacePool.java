package dev.ariadne.sim.loading;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Keeps the {@link ProgramSpace}s that no process is using, and chooses one for each new process. The choice affects only the speed of a run.
 *
 * <p>A process prefers a space that last ran its main class. Otherwise it takes another program's space, because the programs of successive tests
 * usually share their libraries. However, it leaves a large space to a program that runs together with its own. That program will soon restart
 * or begin its next run, and would have to load all its classes again.
 */
final class SpacePool {
    /** The most recently used space is first. */
    private final ArrayDeque<ProgramSpace> idle = new ArrayDeque<>();

    private final Multiset<String> running = HashMultiset.create();

    /** For each main class, the main classes that have run at the same time. */
    private final SetMultimap<String, String> companions = HashMultimap.create();

    private final Supplier<ProgramSpace> factory;
    private final Predicate<ProgramSpace> isLarge;

    SpacePool(Supplier<ProgramSpace> factory, Predicate<ProgramSpace> isLarge) {
        this.factory = factory;
        this.isLarge = isLarge;
    }

    synchronized ProgramSpace take(String mainClass) {
        for (String other : running.elementSet()) {
            companions.put(mainClass, other);
            companions.put(other, mainClass);
        }
        running.add(mainClass);
        ProgramSpace space = find(candidate -> candidate.lastMainClass.equals(mainClass))
                .or(() -> find(candidate -> !isReserved(candidate, mainClass)))
                .orElseGet(factory);
        idle.remove(space);
        space.lastMainClass = mainClass;
        return space;
    }

    private Optional<ProgramSpace> find(Predicate<ProgramSpace> condition) {
        return idle.stream().filter(condition).findFirst();
    }

    /** Ariadne's own tools load few classes, and may first run while the program is down. */
    private boolean isReserved(ProgramSpace space, String mainClass) {
        return isLarge.test(space)
                && (companions.containsEntry(mainClass, space.lastMainClass) || ProgramSource.isShared(mainClass));
    }

    void giveBack(ProgramSpace space) {
        boolean isReusable = space.isReusable();
        if (isReusable) {
            space.reset();
        }
        synchronized (this) {
            running.remove(space.lastMainClass);
            if (isReusable) {
                idle.push(space);
            }
        }
    }
}
