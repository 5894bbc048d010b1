package dev.ariadne.scenarios.lab.bench;

import com.sun.management.ThreadMXBean;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.Engine;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures how much processor time the calling thread needs to check an in-memory history. The check does not produce a
 * linearization.
 */
final class CheckerBench {
    /**
     * The duration of one sample. A sample is long enough for the clock to measure it, and short enough that a whole
     * table finishes quickly.
     */
    private static final long SAMPLE_NANOS = 2_000_000;

    private static final int SAMPLES = 11;

    /** The time limit for one cell of the table. A measurement that has taken this long is not repeated. */
    private static final long CELL_NANOS = 1_000_000_000;

    /**
     * The number of warm-up runs for each history, because the JVM compiles some code only once it meets a history of
     * that size. A time limit also applies.
     */
    private static final int WARM_UP_TIMES = 150;

    private static final long WARM_UP_NANOS = 1_500_000_000;

    /** The number of model steps allowed for each object. */
    private static final long STEP_BUDGET = 2_000_000;

    /** An engine and its name. */
    record Contender(String name, Engine engine) {}

    /** A history to check, and the correct verdict. */
    record Subject(String name, Model<?> model, History history, Answer expected) {}

    /**
     * The result of one engine on one history.
     *
     * @param answer null if the engine does not support such a history
     * @param nanos the median time
     */
    record Measured(@Nullable Answer answer, double nanos) {
        private static final Measured REFUSED = new Measured(null, Double.NaN);

        boolean contradicts(Answer expected) {
            return answer != null && answer != Answer.UNKNOWN && answer != expected;
        }
    }

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Warms up the JVM, so that it compiles the code that {@code contender} runs on these subjects. */
    void warmUp(Contender contender, List<Subject> subjects, long nanos) {
        long begin = threads.getCurrentThreadCpuTime();
        while (threads.getCurrentThreadCpuTime() - begin < nanos) {
            for (Subject subject : subjects) {
                run(contender, subject);
            }
        }
    }

    /** Warms up for one subject, long enough for the JVM to adapt to it. */
    void warmUp(Contender contender, Subject subject) {
        long begin = threads.getCurrentThreadCpuTime();
        for (int i = 0; i < WARM_UP_TIMES && threads.getCurrentThreadCpuTime() - begin < WARM_UP_NANOS; i++) {
            run(contender, subject);
        }
    }

    Measured measure(Contender contender, Subject subject) {
        Answer answer = run(contender, subject);
        if (answer == null) {
            return Measured.REFUSED;
        }
        double once = sample(contender, subject, 1);
        int times = (int) Math.max(1, Math.min(1_000, SAMPLE_NANOS / Math.max(1, once)));
        long begin = threads.getCurrentThreadCpuTime();
        double[] samples = new double[SAMPLES];
        int taken = 0;
        while (taken < SAMPLES && (taken == 0 || threads.getCurrentThreadCpuTime() - begin < CELL_NANOS)) {
            samples[taken++] = sample(contender, subject, times);
        }
        Arrays.sort(samples, 0, taken);
        return new Measured(answer, samples[taken / 2]);
    }

    private double sample(Contender contender, Subject subject, int times) {
        long begin = threads.getCurrentThreadCpuTime();
        for (int i = 0; i < times; i++) {
            run(contender, subject);
        }
        return (threads.getCurrentThreadCpuTime() - begin) / (double) times;
    }

    private static @Nullable Answer run(Contender contender, Subject subject) {
        try {
            return LinearizabilityChecker.check(
                            contender.engine(), subject.model(), subject.history(), Limits.steps(STEP_BUDGET))
                    .answer();
        } catch (IllegalArgumentException e) {
            return null; // the engine does not support this history
        }
    }
}
