package dev.ariadne.sim.workload;

import dev.ariadne.sim.workload.http.ScriptRunner;
import java.io.IOException;

/** The operation of an {@link HttpScript}. */
record OpenScript(ScriptRunner runner) implements Workload.Operation {
    @Override
    public void run(String id) throws IOException, InterruptedException {
        MachineOnly.check("An HttpScript");
        runner.run(id);
    }
}
