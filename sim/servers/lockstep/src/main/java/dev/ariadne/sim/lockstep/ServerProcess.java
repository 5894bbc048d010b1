package dev.ariadne.sim.lockstep;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.linux.host.ServerException;
import dev.ariadne.sim.linux.host.Watchdog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A real program and all of its descendants, started by {@link ServerFolder#start}. */
public final class ServerProcess implements Closeable {
    private static final int LAST_LINES = 8;
    private static final long POLL_NANOS = 500_000;

    private final String name;
    private final Process keeper;
    private final Path log;

    ServerProcess(String name, Process keeper, Path log) {
        this.name = name;
        this.keeper = keeper;
        this.log = log;
    }

    public boolean isAlive() {
        return keeper.isAlive();
    }

    /** Sends a signal to the program, but not to its descendants. */
    public void signal(int number) throws IOException {
        keeper.getOutputStream().write(number);
        keeper.getOutputStream().flush();
    }

    /** Polls until a condition holds. Throws if the program exits first, or if the watchdog expires. */
    public void awaitStart(BooleanSupplier hasStarted) throws IOException {
        Watchdog watchdog = new Watchdog(() -> name + " did not start");
        while (!hasStarted.getAsBoolean()) {
            if (!isAlive()) {
                throw failure("exited with status " + keeper.exitValue() + " while it started");
            }
            LockSupport.parkNanos(Math.min(POLL_NANOS, 1_000_000 * watchdog.remainingMillis()));
        }
    }

    /** Waits until the program has exited. Throws unless its status is 0. */
    public void awaitSuccess() throws IOException {
        int status = new Watchdog(() -> name + " did not finish").awaitExit(keeper);
        if (status != 0) {
            throw failure("exited with status " + status);
        }
    }

    /** Returns what the program has written to standard output and standard error. */
    public String output() {
        try {
            return new String(Files.readAllBytes(log), UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Returns an exception that ends with the program's last output.
     *
     * @param event completes a sentence that starts with the program's name
     */
    public ServerException failure(String event) {
        List<String> lines = output().lines().toList();
        List<String> last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
        return new ServerException(
                FailureType.SERVER_FAILED,
                name + " " + event + (last.isEmpty() ? "." : ":\n  " + String.join("\n  ", last)));
    }

    /** Kills the program and its descendants with SIGKILL, and waits until they are gone. */
    @Override
    public void close() throws IOException {
        boolean wasInterrupted = Thread.interrupted();
        try {
            keeper.getOutputStream().close();
            new Watchdog(() -> name + " did not end").awaitExit(keeper);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
