package dev.ariadne.host.runtime;

import dev.ariadne.host.ActorBacklog;
import dev.ariadne.host.Booted;
import dev.ariadne.host.runtime.Dispatcher.Source;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Passes messages to the program, and pauses their sources while the process has no memory for them. A pause ends when an actor takes its jobs, or
 * when an incomplete message ends. Neither depends on the process's own sends, so two paused processes never wait for each other.
 *
 * <p>Only the event loop uses this class.
 */
final class Delivery {
    private final Dispatcher dispatcher;
    private final ActorBacklog jobs = new ActorBacklog();
    private final SharedSpace incompleteMessages = new SharedSpace();
    private final Set<Source> paused = new LinkedHashSet<>();
    private @Nullable Booted program;

    Delivery(Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    void start(Booted booted) {
        program = booted;
    }

    /** Returns true if the actors are too far behind. The source is then woken later. */
    boolean pauses(Source source) {
        boolean isFull = jobs.isFull();
        if (isFull) {
            paused.add(source);
        }
        return isFull;
    }

    void deliver(int from, byte[] message) {
        jobs.deliver(Objects.requireNonNull(program), from, message);
    }

    /** Reserves the memory for a message that arrives in parts. If this method returns false, the source is woken later. */
    boolean tryReserve(Source source, int length) {
        boolean fits = incompleteMessages.admits(length);
        if (fits) {
            incompleteMessages.add(length);
        } else {
            paused.add(source);
        }
        return fits;
    }

    void release(int length) {
        incompleteMessages.add(-length);
        resume();
    }

    boolean isSpaceScarce() {
        return incompleteMessages.isScarce();
    }

    /** Counts a submitted job, and returns its weight. */
    long addJob() {
        return jobs.addJob();
    }

    ActorBacklog.Results resultsOf(long weight, int count) {
        return jobs.resultsOf(weight, count);
    }

    void removeJobs(long weight) {
        boolean wasFull = jobs.isFull();
        jobs.removeJobs(weight);
        if (wasFull) {
            resume();
        }
    }

    /** Forgets a source that has ended. */
    void remove(Source source) {
        paused.remove(source);
    }

    /** Is called once a second. The paused sources repeat their requests, which keeps a shortage visible. */
    void tick() {
        incompleteMessages.tick();
        resume();
    }

    private void resume() {
        paused.forEach(dispatcher::wake);
        paused.clear();
    }
}
