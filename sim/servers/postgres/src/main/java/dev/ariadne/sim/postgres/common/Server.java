package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.machine.Machine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One server, on its machine's kernel or in the fallback. */
public interface Server {
    int PORT = 5432;

    Machine machine();

    boolean hasStarted();

    LostCommitResponse lostCommitResponse();

    /** Runs the test's own statements, in no simulated time. */
    List<List<@Nullable String>> query(String sql);
}
