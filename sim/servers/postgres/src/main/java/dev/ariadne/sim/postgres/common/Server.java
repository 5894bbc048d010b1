package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.IntermittentFault;
import dev.ariadne.sim.world.World;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One server, on its machine's kernel or in the fallback. */
public interface Server {
    int PORT = 5432;

    static IntermittentFault newLostCommitResponse(World world, Machine machine) {
        return new IntermittentFault("postgres", "lost-commit-response", world, machine);
    }

    Machine machine();

    boolean hasStarted();

    IntermittentFault lostCommitResponse();

    /** Runs the test's own statements, in no simulated time. */
    List<List<@Nullable String>> query(String sql);

    /** Runs read-only statements in another database, in no simulated time. The calls up to {@link #release} use one session. */
    List<List<@Nullable String>> queryIn(String database, String sql);

    /** Closes the session of {@link #queryIn} if a client could miss its connection slot. */
    void release(String database);

    boolean hasHadClientIn(String database);
}
