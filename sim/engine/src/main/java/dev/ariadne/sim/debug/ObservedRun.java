package dev.ariadne.sim.debug;

import dev.ariadne.sim.agent.probe.Probes;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Inspection;
import dev.ariadne.sim.hook.ProbeHooks;
import dev.ariadne.sim.thread.RunningThread;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One run with {@link Probes}. Subclasses receive the calls of the probes. The agent must be installed before this class is loaded. */
public abstract class ObservedRun implements ProbeHooks.Listener {
    final Chronicle chronicle = new Chronicle();

    private final Trace trace = new Trace(chronicle);
    private volatile @Nullable Thread driver;

    abstract Probes probes();

    /**
     * Performs the run. Other tests of this JVM wait before they perform an observed run of their own.
     *
     * @param run performs a run, and requests its trace on the thread that runs the test's code
     */
    public final <T> T perform(Function<Supplier<Trace>, T> run) {
        synchronized (ObservedRun.class) {
            trace.withProbes(probes());
            ProbeHooks.listen(this);
            try {
                return run.apply(() -> {
                    driver = Thread.currentThread();
                    return trace;
                });
            } finally {
                ProbeHooks.listen(null);
            }
        }
    }

    @Override
    public final boolean observesCurrentThread() {
        if (Guest.of(Thread.currentThread()) == null) {
            return Thread.currentThread().equals(driver);
        }
        RunningThread thread = RunningThread.current();
        return thread != null && thread.trace().equals(trace);
    }

    /** Returns the simulated thread that has reached a probe, or null if the test's own code has. */
    static @Nullable RunningThread reporter() {
        return Inspection.inspected() == null ? null : RunningThread.current();
    }

    /** Returns the simulated time, the machine and the name of the thread that has reached a probe. */
    final String actor() {
        RunningThread thread = reporter();
        return thread == null
                ? "test"
                : String.format(
                        Locale.ROOT,
                        "%.6f s  %s \"%s\"",
                        thread.time() / 1e9,
                        chronicle.nameOf(thread.machine()),
                        thread.name());
    }

    static String oneLine(String text) {
        return text.replace("\r", "\\r").replace("\n", "\\n");
    }

    static boolean isCurrentThread(Activity activity) {
        RunningThread thread = RunningThread.current();
        return thread != null
                && thread.machine() == activity.machine()
                && thread.name().equals(activity.origin().thread());
    }

    @Override
    public void log(String place, String method, @Nullable Object[] arguments) {}

    @Override
    public void skipped(String place) {}
}
