package dev.ariadne.sim.linux.host;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Limits the real time of one wait for a real server. No simulated time passes during such a wait, so no simulated timeout can end it. */
public final class Watchdog {
    /** The system property that holds the limit in seconds. */
    public static final String PROPERTY = SimOption.SERVERS_TIMEOUT.property;

    private static final long DEFAULT_SECONDS = 30;

    private final long seconds = limitSeconds();
    private final long startNanos = System.nanoTime();
    private final Supplier<String> task;

    /** @param task names the server and its task, such as "PostgreSQL on db did not finish the statement X" */
    public Watchdog(Supplier<String> task) {
        this.task = task;
    }

    /** Returns the limit. */
    public static long limitSeconds() {
        String text = SimOption.SERVERS_TIMEOUT.value().orElse(Long.toString(DEFAULT_SECONDS));
        if (!text.matches("[1-9]\\d{0,5}")) {
            throw new IllegalArgumentException(
                    "-D" + PROPERTY + " must be a positive number of seconds, but is '" + text + "'.");
        }
        return Long.parseLong(text);
    }

    /** Returns the remaining milliseconds, which are at least 1, or throws if the time is up or the thread is interrupted. */
    public long remainingMillis() throws IOException {
        long remaining = 1_000 * seconds - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException(task.get() + " before the test was interrupted.");
        } else if (remaining <= 0) {
            throw new ServerException(
                    FailureType.SERVER_STUCK,
                    task.get() + " within " + seconds
                            + " s of real time. The server's clock stands still while it computes, so"
                            + " its own timeouts cannot end a loop. If it only needs more time, raise -D" + PROPERTY
                            + ".");
        }
        return remaining;
    }

    /** Waits for a process to end, and returns its exit status. */
    public int awaitExit(Process process) throws IOException {
        while (process.isAlive()) {
            try {
                process.waitFor(remainingMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // remainingMillis reports it
            }
        }
        return process.exitValue();
    }
}
