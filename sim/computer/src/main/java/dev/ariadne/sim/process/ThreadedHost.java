package dev.ariadne.sim.process;

import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.World;
import java.util.OptionalLong;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Extends {@link Host} for programs that have their own threads. The threads run on the event loop, one time slice at a time. */
@Internal
public interface ThreadedHost extends Host {
    /** Returns the global simulated time, which clock faults do not affect. */
    long worldNow();

    /** Returns the total duration of this process's pauses that have ended, in global simulated time. */
    long pausedNanos();

    /** Returns the wall clock time at which the run began, in nanoseconds since the epoch. */
    long epochNanos();

    World world();

    /** Returns how often the process has started. Unlike {@link #incarnation}, this number keeps growing when the process loses its disk. */
    int starts();

    /** Returns the ID that the operating system has given to this process. */
    long processId();

    /** Returns the time of the local clock at which the machine booted after its latest power loss, if it has had one. */
    OptionalLong rebootedAt();

    /** Returns the world's trace. */
    Trace trace();

    /**
     * Runs code as a separate event of the process after the given delay in world time.
     *
     * @param kind names the event in traces
     */
    void later(long nanos, String kind, Runnable event);

    /** Like {@link #later}, for code that may run on any JVM thread and does not terminate a thread. */
    void laterAnywhere(long nanos, String kind, Runnable event);

    /**
     * Runs a thread's disk calls. The code runs immediately, but the calls complete only after the disk's latency. Their effects are undone if
     * the process ends before then.
     *
     * @param calls blocking code that uses {@link #disk}; its exceptions propagate to the caller
     * @param whenOver runs as an event of the process when the calls have completed
     */
    void useDisk(Runnable calls, Runnable whenOver);
}
