package dev.ariadne.sim.debug;

import dev.ariadne.sim.agent.probe.Probes;
import dev.ariadne.sim.thread.RunningThread;
import dev.ariadne.sim.world.Activity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the execution of a source line that led to an activity or to the failure. Some activities are recorded after their thread has left the line,
 * such as an uncaught exception, or by another thread, such as a deadlock. A {@link LineStop} then stops the next run before that execution.
 */
public final class LineSurvey extends ObservedRun {
    private final Probes.Line line;
    private long passes;
    private long found;

    /** The number of the latest pass by each machine and thread. The name is null for any thread of the machine. */
    private final Map<Passer, Long> latest = new HashMap<>();

    private record Passer(int machine, @Nullable String thread) {}

    /** @param target the activity, or null for the end of the run */
    public LineSurvey(Probes.Line line, @Nullable Activity target) {
        this.line = line;
        found = target == null ? -1 : 0;
        chronicle.onActivity(activity -> {
            if (target != null && activity.number() == target.number()) {
                // Another thread queued the work of an indirect activity.
                String thread = activity.origin().isIndirect()
                        ? null
                        : activity.origin().thread();
                found = latest.getOrDefault(
                        new Passer(activity.machine(), thread),
                        latest.getOrDefault(new Passer(activity.machine(), null), passes));
            }
        });
    }

    /** Returns the number of the pass, from 1, or 0 if no thread had executed the line. */
    public long pass() {
        return found < 0 ? passes : found;
    }

    @Override
    Probes probes() {
        return new Probes(List.of(line), List.of());
    }

    @Override
    public void line(int probe, Class<?> owner, String names, @Nullable Object[] values) {
        passes++;
        RunningThread thread = reporter();
        if (thread != null) {
            latest.put(new Passer(thread.machine(), thread.name()), passes);
            latest.put(new Passer(thread.machine(), null), passes);
        }
    }
}
