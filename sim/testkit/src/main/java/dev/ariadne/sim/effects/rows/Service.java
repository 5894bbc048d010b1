package dev.ariadne.sim.effects.rows;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The running service, as the check of effects uses it. The test's thread calls these methods, and each returns when its work has ended. */
public interface Service {
    Operation newOperation();

    /** Returns the ID of each operation so far, by its UUID. */
    Map<String, String> idsByUuid();

    /** Sends requests one after another, and adds them to the prefix until one fails. Returns the text of that failure. */
    Optional<String> advance(Operation operation, List<Integer> steps);

    /** Sends requests one after another, and adds them to the tail regardless of their results. */
    void send(Operation operation, List<Integer> steps);

    /** Sends a read that does not become part of the operation, and whose response the test does not check. */
    Operation.Attempt read(Operation operation, int step);

    /**
     * Sends a request slowly, adds it to the prefix if it succeeds, and waits for its background work.
     *
     * @param listener is called between the statements of the service, and at the end
     */
    void follow(Operation operation, int step, Duration wait, Runnable listener);

    /** Performs work that counts neither for the test's limits nor for its other checks. */
    <T> T unplanned(Supplier<T> work);

    Disturbance disturbance();

    void idle(Duration time);

    /** Returns the number of events so far, which measures the cost of the run. */
    long events();

    /** Reports the share of the serial orders that the learner has sent. */
    void hasLearned(double share);

    /** Restarts the servers that the test's faults can restart. */
    void restart();
}
