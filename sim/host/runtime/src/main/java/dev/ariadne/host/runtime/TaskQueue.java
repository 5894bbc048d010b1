package dev.ariadne.host.runtime;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/** Passes tasks from other threads to the event loop, in order, and slows down a thread that is faster than the loop. */
final class TaskQueue extends Dispatcher.Source {
    /** A larger queue needs more memory, and wakes a waiting thread less often. */
    static final int CAPACITY = 4096;

    private final Dispatcher dispatcher;
    private final StopSignal stop;
    private final BooleanSupplier isPaused;
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    /** @param isPaused is true while the tasks must wait; the queue must be woken afterwards */
    TaskQueue(Dispatcher dispatcher, StopSignal stop, BooleanSupplier isPaused) {
        this.dispatcher = dispatcher;
        this.stop = stop;
        this.isPaused = isPaused;
        stop.whenGiven(this::discardTasks);
    }

    /** Waits until the queue has space, the process is stopping, or the thread is interrupted. */
    synchronized void awaitSpace() {
        try {
            while (tasks.size() >= CAPACITY) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Adds a task even if the queue is full. */
    void add(Runnable task) {
        synchronized (this) {
            if (stop.isGiven()) {
                return;
            }
            tasks.add(task);
        }
        dispatcher.wake(this);
    }

    @Override
    boolean runNext() {
        if (isPaused.getAsBoolean()) {
            return false;
        }
        Runnable task;
        synchronized (this) {
            task = tasks.poll();
            if (tasks.size() == CAPACITY / 2) {
                notifyAll();
            }
        }
        if (task != null) {
            task.run();
        }
        return task != null;
    }

    private synchronized void discardTasks() {
        tasks.clear();
        notifyAll();
    }
}
