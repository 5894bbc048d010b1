package dev.ariadne.sim.thread;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.hook.Baton;
import dev.ariadne.sim.hook.thread.Continuations;
import dev.ariadne.sim.option.SimOption;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The real threads that run a run's simulated threads as continuations, on JVMs that support this. One carrier is
 * enough unless a simulated thread is pinned. A pinned thread keeps its carrier, and another carrier runs the remaining
 * threads.
 *
 * <p>All methods are called by the thread that holds the baton.
 */
final class Carriers {
    private static final boolean ARE_USED = Continuations.areThere() && areWanted();

    private static final long STACK_BYTES = 16 << 20;

    private final ArrayDeque<Carrier> idle = new ArrayDeque<>();

    /** The threads that were unmounted while holding monitors that the JVM entered directly. */
    private final Set<Execution> holders = ConcurrentHashMap.newKeySet();

    /** The thread that runs after the one being unmounted; null if the driver decides. */
    private @Nullable Execution successor;

    /** Returns whether to use carriers. A debugger needs the program's own threads instead, and JDWP aborts the JVM if it meets a carried thread. */
    private static boolean areWanted() {
        return !Jdwp.isLoaded()
                && Boolean.parseBoolean(SimOption.CONTINUATIONS.value().orElse("true"));
    }

    boolean areUsed() {
        return ARE_USED;
    }

    /** Mounts and resumes an unmounted thread. Returns false if the thread has been mounted in the meantime. */
    boolean carry(Execution thread) {
        Carrier carrier = idle.isEmpty() ? started() : idle.pop();
        if (thread.take(carrier.thread)) {
            carrier.goOn(thread);
            return true;
        }
        idle.push(carrier);
        return false;
    }

    private Carrier started() {
        Carrier carrier = new Carrier();
        carrier.thread.start();
        return carrier;
    }

    /**
     * Unmounts the current simulated thread. Returns true at its next turn, or false immediately if it is pinned.
     *
     * @param holds whether the thread holds a monitor that the JVM entered directly
     */
    boolean leave(Execution thread, @Nullable Execution next, boolean holds) {
        successor = next;
        if (holds) {
            holders.add(thread);
        }
        boolean isLeft = Continuations.leave();
        if (holds) {
            holders.remove(thread);
        }
        if (!isLeft) {
            successor = null;
        }
        return isLeft;
    }

    /**
     * Mounts each thread that holds a JVM-entered monitor on a carrier of its own, because the JVM reports only mounted
     * threads as monitor owners. The driver calls this when the running thread appears to be blocked on such a monitor.
     * The monitor may belong to another run, so the running thread may resume during this call.
     */
    void settle() {
        Thread asker = Continuations.carrier();
        for (Execution holder : holders) {
            Carrier carrier = started();
            if (holder.take(carrier.thread)) {
                Baton arrived = new Baton();
                holder.stay(() -> arrived.give(asker));
                carrier.goOn(holder);
                arrived.take();
            } else {
                carrier.baton.give(carrier.thread); // this ends the carrier
            }
        }
    }

    /** Ends the idle carriers. */
    void close() {
        for (Carrier carrier : idle) {
            carrier.baton.give(carrier.thread);
            Uninterruptibles.joinUninterruptibly(carrier.thread);
        }
        idle.clear();
    }

    private final class Carrier implements Runnable {
        final Baton baton = new Baton();
        final Thread thread = new Thread(null, this, "simulated threads", STACK_BYTES, false);

        /** The next thread to run; null if the carrier is to end. */
        @Nullable
        Execution next;

        Carrier() {
            thread.setDaemon(true);
            thread.setContextClassLoader(null);
        }

        /** Resumes this carrier with a thread that has been assigned to it. */
        void goOn(Execution taken) {
            next = taken;
            baton.give(thread);
        }

        @Override
        public void run() {
            baton.take();
            for (Execution now = next; now != null; now = next) {
                next = null;
                while (now != null) {
                    now = carry(now);
                }
                baton.take();
            }
        }

        /**
         * Runs a thread until it unmounts. Returns its successor, or null if this carrier is not to run the successor.
         */
        private @Nullable Execution carry(Execution now) {
            now.carry(thread);
            Execution after = successor;
            successor = null;
            if (after != null && after.take(thread)) {
                return after;
            }
            idle.push(this);
            if (after == null) {
                now.giveWay();
            } else {
                after.resume();
            }
            return null;
        }
    }
}
