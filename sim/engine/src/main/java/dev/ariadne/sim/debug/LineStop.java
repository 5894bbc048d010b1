package dev.ariadne.sim.debug;

import dev.ariadne.sim.agent.probe.Probes;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stops a run before the execution of a source line that a {@link LineSurvey} has found. */
public final class LineStop extends ObservedRun {
    private final StackTraceElement frame;
    private final String description;
    private final Breakpoint breakpoint;
    private long remaining;

    public LineStop(StackTraceElement frame, long pass, String description, Breakpoint breakpoint) {
        this.frame = frame;
        this.description = description;
        this.breakpoint = breakpoint;
        remaining = pass;
    }

    @Override
    Probes probes() {
        return new Probes(List.of(Objects.requireNonNull(Probes.Line.of(frame))), List.of());
    }

    @Override
    public void line(int probe, Class<?> owner, String names, @Nullable Object[] values) {
        if (--remaining == 0) {
            breakpoint.hit(description + ", before the line runs", frame);
        }
    }
}
