package dev.ariadne.sim.debug.replay;

import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.DebuggedJvm;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Hung;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Console;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies the debugging options to one replay of a test, and checks that they have not changed the run. */
public final class ReplayDebugger {
    private final Runner runner;
    private final ReplayPrints prints;
    private final @Nullable ReplayWrites writes;

    /** Null unless a stop is requested and a debugger can attach to this JVM. Otherwise a {@link DebuggedJvm} performs the stop. */
    private final @Nullable ReplayStop stop;

    /** @throws BadSettingException if an option is malformed */
    public ReplayDebugger(Runner runner, Options options) {
        this.runner = runner;
        prints = new ReplayPrints(runner, options);
        writes = options.get(SimOption.WRITES)
                .map(field -> new ReplayWrites(runner, field))
                .orElse(null);
        stop = options.get(SimOption.STOP_AT)
                .filter(where -> Jdwp.isLoaded())
                .map(where -> new ReplayStop(runner, where))
                .orElse(null);
    }

    public boolean isRequested() {
        return stop != null || writes != null || prints.isRequested();
    }

    /** Replays a run that this JVM has performed before, if an option requests that. */
    public void replay(long seed, @Nullable Plan plan) {
        if (isRequested()) {
            complete(watch(() -> TracedRun.of(runner, seed, plan, line -> {})), Long.toString(seed));
        }
    }

    /** Performs the replay, which may stop for the debugger. */
    public TracedRun watch(Supplier<TracedRun> replay) {
        return stop == null ? replay.get() : DebuggedJvm.watching(stop::watch, replay);
    }

    /** Repeats the replay as often as the options need. */
    public void complete(TracedRun replay, String stem) {
        RunResult original = replay.result();
        if (prints.isRequested() && !DebuggedJvm.isThisOne()) {
            compare(
                    original,
                    prints.perform(original, stem),
                    "-Dsim.print or -Dsim.log",
                    "An expression, a toString method or the argument of a log statement has a side effect. Print less to find it.");
        }
        if (writes != null && !DebuggedJvm.isThisOne()) {
            compare(
                    original,
                    writes.perform(original, stem),
                    "-Dsim.writes",
                    "The toString method of a written value or of a key has a side effect.");
        }
        RunResult stopped = stop == null ? original : stop.complete(replay);
        if (!stopped.equals(original)) {
            compare(
                    original,
                    stopped,
                    "-Dsim.stopAt",
                    "The debugger has changed a value, or has called a method that has a side effect.");
        }
    }

    private void compare(RunResult original, RunResult repeated, String option, String cause) {
        String hash = original.trace().hashText();
        if (original instanceof Hung) {
            Console.println(runner.folder.test() + ": the run hangs, so it has no hash to compare");
        } else if (repeated.isSameRun(original)) {
            Console.println(runner.folder.test() + ": the run with " + option + " ended with the same hash, " + hash);
        } else {
            String outcome = repeated instanceof Hung
                    ? "it hung"
                    : repeated.trace().hashText().equals(hash)
                            ? "its result is '" + repeated.headline() + "'"
                            : "its hash is " + repeated.trace().hashText() + " instead of " + hash;
            throw new BadSettingException(
                    option + " changed the run of seed " + original.seed() + ": " + outcome + ". " + cause);
        }
    }
}
