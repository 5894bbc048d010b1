package dev.ariadne.sim.histories;

import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.host.Booted;
import dev.ariadne.host.Program;
import dev.ariadne.sim.check.ErrorTypes;
import dev.ariadne.sim.harness.HistoryHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.process.SimProcess;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Runs a script through an event-driven client. */
final class HostClient<C extends Booted> {
    private final Sim sim;
    private final Recorder history;
    private final Predicate<Throwable> isDefiniteFailure;
    private final BiFunction<? super C, Call, ? extends CompletionStage<?>> perform;
    private final SimProcess process;
    private @Nullable C program;
    private @Nullable Script script;

    /** Is run at the next boot, if the test has crashed the client during a step. */
    private Runnable afterCrash = () -> {};

    HostClient(
            Sim sim,
            int id,
            Program<C> boot,
            BiFunction<? super C, Call, ? extends CompletionStage<?>> perform,
            Recorder history,
            Predicate<Throwable> isDefiniteFailure) {
        this.sim = sim;
        this.perform = perform;
        this.history = history;
        this.isDefiniteFailure = isDefiniteFailure;
        process = sim.start(id, host -> {
            C booted = boot.boot(host);
            program = booted;
            host.after(0, () -> afterCrash.run());
            return booted;
        });
        sim.supervisor().spare(id);
        sim.nemesis().addClientProgram(id);
    }

    String name() {
        return "node" + process.id();
    }

    void start(Script steps) {
        script = steps;
        advance(steps);
    }

    private void advance(Script steps) {
        afterCrash = () -> {};
        Script.Step step = steps.next();
        if (step != null) {
            sim.world().schedule(Math.max(step.at(), sim.world().now()), () -> take(steps, step.call()));
        }
    }

    private void take(Script steps, @Nullable Call call) {
        if (call == null) {
            advance(steps);
        } else {
            afterCrash = () -> invoke(steps, call);
            sim.supervisor().execute(process.id(), () -> afterCrash.run());
        }
    }

    private void invoke(Script steps, Call call) {
        int id = history.invoke(
                process.id(),
                call.key(),
                call.function(),
                call.input(),
                sim.world().now());
        afterCrash = () -> complete(steps, id, null, new IOException("the client has crashed"));
        perform.apply(Objects.requireNonNull(program), call).whenComplete((output, failure) -> {
            try {
                complete(steps, id, output, failure instanceof CompletionException ? failure.getCause() : failure);
            } catch (RuntimeException | Error e) {
                fail(e);
            }
        });
    }

    private void complete(Script steps, int id, @Nullable Object output, @Nullable Throwable failure) {
        if (failure instanceof Error || (failure != null && ErrorTypes.include(failure))) {
            fail(failure);
            return;
        }
        Outcome outcome =
                failure == null ? Outcome.OK : isDefiniteFailure.test(failure) ? Outcome.FAIL : Outcome.UNKNOWN;
        history.complete(id, outcome, Values.normalize(output), sim.world().now());
        steps.completed(failure);
        advance(steps);
    }

    /** Reports an error that a future would otherwise swallow. */
    private void fail(Throwable error) {
        HistoryHarness.of(sim).uncaught(name(), error);
    }

    /** Returns whether the client has more to do. A client that the test has stopped has not. */
    boolean isWorking() {
        return script != null && !script.isOver() && process.state() != SimProcess.State.DOWN;
    }

    String describe() {
        return Objects.requireNonNull(script).describe();
    }
}
