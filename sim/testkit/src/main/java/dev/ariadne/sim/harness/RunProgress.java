package dev.ariadne.sim.harness;

import dev.ariadne.sim.workload.load.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Says how far a run has come. Nothing in this class affects the events of the run. */
@Internal
public final class RunProgress {
    private final Runnable renewal = ParallelRuns.timeLimitRenewal();
    private volatile @Nullable Supplier<Phase> phase;
    private Consumer<List<String>> announcements = lines -> {};
    private boolean isInSetup;

    /** The conditions of {@link #isInconclusive}. */
    final List<BooleanSupplier> doubts = new ArrayList<>();

    /** The thread of the run must call this constructor. */
    RunProgress() {}

    /** Returns the current phase, once the test has called {@code Sim.run}. Any thread may call this, and the result may be stale. */
    public Optional<Phase> phase() {
        return Optional.ofNullable(phase).map(Supplier::get);
    }

    void enter(Supplier<Phase> next) {
        phase = next;
        renewTimeLimit();
    }

    /** A run that advances does not hang, even if a large service needs minutes to start. */
    void renewTimeLimit() {
        renewal.run();
    }

    public void announceTo(Consumer<List<String>> listener) {
        announcements = listener;
    }

    void announce(List<String> lines) {
        announcements.accept(lines);
    }

    /** Returns whether the run has learned the effects of its requests itself, and its service has then stopped behaving as learned. */
    public boolean isInconclusive() {
        return doubts.stream().anyMatch(BooleanSupplier::getAsBoolean);
    }

    void beginSetup() {
        isInSetup = true;
        phase = () -> Phase.of("start of the servers");
    }

    void endSetup() {
        isInSetup = false;
    }

    /**
     * Returns whether a failure shows a mistake in the test's setup: the run has not started its servers.
     *
     * @param followsFault whether a fault may explain the failure
     */
    public boolean hasFailedInSetup(boolean followsFault) {
        return isInSetup && !followsFault;
    }
}
