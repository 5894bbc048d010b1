package dev.ariadne.sim.machine;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.socket.Sockets;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The exit of a process, which runs its shutdown hooks, closes its files and sockets, and then halts it. */
final class ProcessExit {
    private static final long FLUSH_NANOS = 1_000_000_000;

    private final ThreadedHost host;
    private final Threads threads;
    private final Sockets sockets;
    private final Runnable beforeHalt;

    /** A list, because a set would assign identity hashes to threads, which the program could observe. */
    private final List<Thread> shutdownHooks = new ArrayList<>();

    /** The exit status, once the process has begun to exit. */
    private @Nullable Integer exit;

    private boolean awaitsHooks;
    private boolean mayHalt = true;

    ProcessExit(ThreadedHost host, Threads threads, Sockets sockets, Runnable beforeHalt) {
        this.host = host;
        this.threads = threads;
        this.sockets = sockets;
        this.beforeHalt = beforeHalt;
    }

    boolean hasBegun() {
        return exit != null;
    }

    /** Returns the exit status, once the process has begun to exit. */
    OptionalInt exitStatus() {
        return exit == null ? OptionalInt.empty() : OptionalInt.of(exit);
    }

    void exit(int status, boolean runsHooks) {
        if (exit == null) {
            exit = status;
            List<Thread> hooks = runsHooks ? List.copyOf(shutdownHooks) : List.of();
            host.later(
                    0,
                    "exit",
                    () -> hooks.stream().filter(hook -> Guest.of(hook) == null).forEach(threads::start));
            host.later(0, "exit", this::haltOnceOver);
            awaitsHooks = runsHooks;
        } else if (!runsHooks && awaitsHooks) { // Runtime.halt does not wait for a shutdown in progress
            exit = status;
            awaitsHooks = false;
        }
    }

    /** Lets the remaining threads run on after the test has ended. */
    void cancelHalt() {
        mayHalt = false;
    }

    private void haltOnceOver() {
        if (!mayHalt) {
            return;
        }
        if (awaitsHooks
                && shutdownHooks.stream()
                        .anyMatch(hook -> Guest.of(hook) instanceof SimThread thread && thread.isAlive())) {
            host.later(1_000_000, "exit", this::haltOnceOver);
        } else {
            beforeHalt.run();
            threads.end();
            sockets.stack().close();
            haltOnceFlushed(host.worldNow() + FLUSH_NANOS);
        }
    }

    /** Delays the halt so that data written before the exit still arrives, unless the network is faulty. */
    private void haltOnceFlushed(long until) {
        if (sockets.stack().isFlushed() || host.worldNow() >= until) {
            throw host.halt("exit " + exit);
        }
        host.later(1_000_000, "exit", () -> haltOnceFlushed(until));
    }

    void addShutdownHook(Thread hook) {
        if (exit != null) {
            throw new IllegalStateException("Shutdown in progress");
        }
        if (hook.isAlive()) {
            throw new IllegalArgumentException("Hook already running");
        }
        if (shutdownHooks.contains(hook)) {
            throw new IllegalArgumentException("Hook previously registered");
        }
        shutdownHooks.add(hook);
    }

    boolean removeShutdownHook(Thread hook) {
        if (exit != null) {
            throw new IllegalStateException("Shutdown in progress");
        }
        return shutdownHooks.remove(Objects.requireNonNull(hook));
    }

    void releaseHooks() {
        shutdownHooks.clear();
    }
}
