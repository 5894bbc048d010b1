package dev.ariadne.sim.process;

import dev.ariadne.sim.disk.Crash;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Receives the lifecycle events of processes. An exception from a listener ends the run. */
@Internal
public interface SupervisorListener {
    /** Called when an incarnation has finished booting. */
    default void started(SimProcess process) {}

    /** Called when the boot code threw an exception. The process is down. */
    default void bootFailed(SimProcess process, Throwable cause) {}

    /** Called when an incarnation stopped itself with {@link Host#halt}. The process is down. */
    default void halted(SimProcess process, String reason) {}

    /** Called when an incarnation threw an uncaught exception. The process is down. */
    default void failed(SimProcess process, Throwable cause) {}

    /** Called when the disk of a process is about to exhaust the JVM's heap. The process is then killed and loses its files, so the run must fail. */
    default void exceedsHeap(SimProcess process, String files) {
        throw new IllegalStateException("process " + process.id() + ": " + files);
    }

    /** Called when the nemesis crashed an incarnation. The process is down. */
    default void crashed(SimProcess process, Crash crash) {}
}
