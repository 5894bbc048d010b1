package dev.ariadne.sim.world;

import static com.google.common.base.Verify.verify;

import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The local time of a job, which runs ahead of the world's clock. A job runs immediately, as plain blocking code. Each
 * call that would take time advances the cursor, and the job's effects carry the cursor's time.
 *
 * <p>The job's effects reach the {@link Trace} as one digest when the world's clock catches up. They are not recorded
 * earlier because a crash may still undo them, and because the order in which jobs really execute must not affect the
 * trace.
 */
@Internal
public final class Cursor {
    private final List<Line> lines = new ArrayList<>();
    private boolean running;
    private long begun;
    private long now;
    private long digest;

    /**
     * Opens the cursor at the given time. Cursors do not nest.
     *
     * @param begun the world's time at which the job logically began, even if its code really runs later
     */
    public void open(long at, long begun) {
        verify(!running, "cursor opened twice, at %s and %s", now, at);
        running = true;
        this.begun = begun;
        now = at;
        digest = 0;
        lines.clear();
    }

    /** Closes the cursor and returns the notes that were taken while it was open. */
    public Notes close() {
        verify(running, "cursor is not open");
        running = false;
        return new Notes(now, digest, lines.isEmpty() ? List.of() : List.copyOf(lines));
    }

    public boolean isRunning() {
        return running;
    }

    /** Returns the time that the running job has reached. */
    public long now() {
        verify(running, "no job is running");
        return now;
    }

    /** Returns the time at which the job began. Later events cannot affect the job, except for a crash. */
    public long begun() {
        verify(running, "no job is running");
        return begun;
    }

    public void advance(long nanos) {
        verify(running && nanos >= 0, "cursor cannot advance by %s", nanos);
        now += nanos;
    }

    /** Adds a value to the job's digest. */
    public void note(long value) {
        digest = Mixer.fold(Mixer.fold(digest, now), value);
    }

    /** Adds a line of text for a traced run. */
    public void tell(String kind, String text) {
        lines.add(new Line(now, kind, text));
    }

    /** The end time, digest and trace lines of a job. There are no lines unless the run is traced. */
    public record Notes(long end, long digest, List<Line> lines) {
        /** Reports the trace lines of a job up to the time of a crash. A call ends when the next one begins. */
        public void tellUntil(long time, Trace trace, long subject) {
            for (int i = 0; i < lines.size() && lines.get(i).time() <= time; i++) {
                Line line = lines.get(i);
                if ((i + 1 < lines.size() ? lines.get(i + 1).time() : end) <= time) {
                    trace.tell(line.time(), line.kind(), subject, subject, line.text());
                } else {
                    trace.tell(line.time(), EventKind.INTERRUPTED, subject, subject, line.kind() + " " + line.text());
                }
            }
        }

        /** Adds the notes to a trace as one record. */
        public void into(Trace trace, String kind, long subject, String label) {
            for (Line line : lines) {
                trace.tell(line.time(), line.kind(), subject, subject, line.text());
            }
            trace.record(end, kind, subject, subject, digest, label);
        }
    }

    /** A trace line that has not been reported yet. */
    public record Line(long time, String kind, String text) {}
}
