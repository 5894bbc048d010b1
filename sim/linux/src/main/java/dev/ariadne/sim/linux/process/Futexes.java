package dev.ariadne.sim.linux.process;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.tracer.Memory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The threads that wait on futexes, on which all locks and condition variables of a program are built. */
public final class Futexes {
    public static final int ANY_BITS = -1;

    // The bits of a futex that holds the ID of its owner.
    public static final int HAS_WAITERS = 0x8000_0000;
    public static final int OWNER_DIED = 0x4000_0000;
    public static final int OWNER = 0x3fff_ffff;

    /**
     * The futex that a call names.
     *
     * @param bits a waiter is woken only by a call that shares one of its bits
     * @param isPrivate whether only one process uses the futex
     */
    public record Futex(LinuxProcess process, long address, int bits, boolean isPrivate) {}

    private static final class Waiter {
        final Task task;
        final Futex futex;
        boolean isWoken;

        Waiter(Task task, Futex futex) {
            this.task = task;
            this.futex = futex;
        }
    }

    private final List<Waiter> waiters = new ArrayList<>();

    /** Waits to be woken, and returns false if the deadline comes first. */
    public boolean await(Task task, Futex futex, long deadline, Errno interruption) throws IOException {
        Waiter waiter = new Waiter(task, futex);
        waiters.add(waiter);
        try {
            return task.await(() -> waiter.isWoken, deadline, interruption, List.of());
        } finally {
            waiters.remove(waiter);
        }
    }

    void wakeAll(LinuxProcess process, long address) {
        wake(new Futex(process, address, ANY_BITS, false), Integer.MAX_VALUE);
    }

    /** Wakes at most the given number of the process's own threads, and returns the number of all woken threads. */
    public int wake(Futex futex, int most) {
        int own = 0;
        int others = 0;
        for (Waiter waiter : waiters) {
            if (waiter.isWoken || (waiter.futex.bits & futex.bits) == 0) {
                continue;
            } else if (waiter.futex.process == futex.process && waiter.futex.address == futex.address && own < most) {
                own++;
            } else if (waiter.futex.process != futex.process && mayBeShared(waiter.futex, futex)) {
                others++;
            } else {
                continue;
            }
            waiter.isWoken = true;
            waiter.task.wake();
        }
        return own + others;
    }

    /** Another process may map the same word at another address. Every candidate is woken, and checks its word again. */
    private static boolean mayBeShared(Futex one, Futex other) {
        return !one.isPrivate && !other.isPrivate && (one.address - other.address) % Memory.PAGE == 0;
    }
}
