package dev.ariadne.sim.workload.http;

import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;

/** A script that is the operation of a workload. */
public final class LoadScript {
    private final Script script;
    private final boolean replaysPlainHttp;

    /** Only the test's thread may call this. */
    public LoadScript(ScriptBuilder builder, String workload, Harness harness) {
        script = builder.script;
        replaysPlainHttp = Dialect.replaysPlainHttp(script, workload, harness);
    }

    /** Sends the requests that precede the load, on the load's machine. */
    public ScriptRunner open(Load load, boolean checksEffects) {
        script.checkComplete();
        Dialect dialect = SimThread.simulate(() -> Dialect.of(script, load.harness(), checksEffects, replaysPlainHttp));
        return new ScriptRunner(script, dialect, ScriptRunner.Context.of(load), checksEffects);
    }
}
