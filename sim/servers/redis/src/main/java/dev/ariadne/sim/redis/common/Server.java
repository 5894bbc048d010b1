package dev.ariadne.sim.redis.common;

import dev.ariadne.sim.machine.Machine;
import java.util.Optional;
import java.util.Set;

/** One server, on its machine's kernel or in the fallback. */
public interface Server {
    int PORT = 6379;

    /** The kind of the events that a server adds to the trace. */
    String PROTOCOL = "redis";

    /** After these commands, later commands of the test may depend on the state of its connection. */
    Set<String> STATEFUL = Set.of("SELECT", "MULTI", "WATCH", "AUTH", "CLIENT");

    Machine machine();

    boolean hasStarted();

    /** Executes a command of the test on a connection that clients see only if it must stay open. The result is empty if the command blocks. */
    Optional<Reply> execute(Command command);
}
