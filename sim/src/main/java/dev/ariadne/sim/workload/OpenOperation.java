package dev.ariadne.sim.workload;

import dev.ariadne.sim.machine.RunningProcess;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The operation that the setup of a load has returned.
 *
 * @param isTestAssertion distinguishes the operation's own assertions from the {@code assert} of a library
 * @param finalCheck runs on the test's thread after the load has ended
 */
record OpenOperation(
        Workload.Operation code,
        Predicate<Throwable> isTestAssertion,
        Optional<Runnable> finalCheck,
        RequestSender sender) {
    /** Runs the setup of a load. */
    static OpenOperation of(Load load) throws Exception {
        Workload.Setup setup = load.workload.setup;
        Workload.Operation code = setup instanceof HttpScript script
                ? new ScriptRunner(script, ScriptRunner.Context.of(load))
                : Objects.requireNonNull(setup.open(), "The setup of a workload must return its operation.");
        return code instanceof ScriptRunner runner
                ? new OpenOperation(
                        code,
                        any -> true,
                        Optional.of(new FinalRequests(load, runner)::run),
                        new RequestSender.OfScript(runner))
                : new OpenOperation(
                        code,
                        RunningProcess::isTestAssertion,
                        Optional.empty(),
                        new RequestSender.OfJava(load.workload, code));
    }
}
