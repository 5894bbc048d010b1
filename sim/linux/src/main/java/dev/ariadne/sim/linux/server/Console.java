package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.machine.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** A machine from which the test talks to a server. It is added at the first call, and random faults never target it. */
public final class Console {
    /** The time that a call may take, including the wait for a server to recover. */
    public static final Duration TIME_MAX = Duration.ofMinutes(2);

    private final Sim sim;
    private final String name;
    private @Nullable Machine machine;

    public Console(Sim sim, String name) {
        this.sim = sim;
        this.name = name;
    }

    /**
     * Waits until the servers are ready, and then runs code on the machine.
     *
     * @param task describes the code, such as "the query 'select 1' on db"
     * @throws IllegalStateException if the code throws an {@link IOException}
     */
    public <T> T call(String task, Callable<T> code) {
        ServerHarness.of(sim).beforeNetworkQuery();
        return ServerHarness.of(sim).onDriver(() -> {
            sim.awaitReady();
            List<T> result = new ArrayList<>();
            List<IOException> failure = new ArrayList<>();
            start(() -> {
                try {
                    result.add(code.call());
                } catch (IOException e) {
                    failure.add(e);
                }
            });
            await(task);
            if (!failure.isEmpty()) {
                throw new IllegalStateException(
                        "Cannot run " + task + ": " + failure.get(0).getMessage());
            }
            return result.get(0);
        });
    }

    /** Starts code on the machine, and does not wait for it. */
    public void start(Task code) {
        if (machine == null) {
            machine = ServerHarness.of(sim).machine(name);
        }
        Services.startTool(machine, code);
    }

    /** Waits until the code that was started last has ended. */
    public void await(String task) {
        Machine used = machine;
        if (used != null && used.isUp()) {
            ServerHarness.of(sim).beforeNetworkQuery();
            sim.await(task + " has finished", TIME_MAX, () -> !used.isUp());
        }
    }
}
