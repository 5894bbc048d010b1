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
import org.jspecify.annotations.Nullable;

/** Runs a script through an event-driven client. */
final class HostClient<C extends Booted> {
    private final Sim sim;
    private final Recorder history;
    private final BiFunction<? super C, Call, ? extends CompletionStage<?>> perform;
    private final SimProcess process;
    private @Nullable C program;
    private @Nullable Script script;

    /** The operation that starts as soon as the client is up. */
    private @Nullable Call due;

    /** The recorder's ID of the operation in flight. */
    private @Nullable Integer inFlight;

    HostClient(
            Sim sim,
            int id,
            Program<C> boot,
            BiFunction<? super C, Call, ? extends CompletionStage<?>> perform,
            Recorder history) {
        this.sim = sim;
        this.perform = perform;
        this.history = history;
        process = sim.startClient(id, host -> {
            C booted = boot.boot(host);
            program = booted;
            if (inFlight != null) {
                record(Outcome.UNKNOWN, null, new IOException("the client has crashed"));
            }
            host.after(0, this::invokeDue);
            return booted;
        });
        HistoryHarness.of(sim).addProgram(name());
    }

    String name() {
        return "node" + process.id();
    }

    void start(Script steps) {
        script = steps;
        advance();
    }

    private void advance() {
        Script.Step step = script().next();
        if (step != null) {
            sim.world().schedule(Math.max(step.at(), sim.world().now()), () -> take(step));
        }
    }

    private void take(Script.Step step) {
        due = step.call();
        if (due == null) {
            advance();
        } else {
            sim.supervisor().execute(process.id(), this::invokeDue);
        }
    }

    private void invokeDue() {
        Call call = due;
        if (call == null) {
            return;
        }
        due = null;
        inFlight = history.invoke(
                process.id(),
                call.key(),
                call.function(),
                call.input(),
                sim.world().now());
        int incarnation = process.incarnations();
        perform.apply(Objects.requireNonNull(program), call).whenComplete((output, failure) -> {
            if (process.incarnations() != incarnation || process.state() == SimProcess.State.DOWN) {
                return; // the crash has made the operation indeterminate
            }
            try {
                complete(output, failure instanceof CompletionException ? failure.getCause() : failure);
            } catch (RuntimeException | Error e) {
                fail(e);
            }
        });
    }

    private void complete(@Nullable Object output, @Nullable Throwable failure) {
        if (failure instanceof Error || (failure != null && ErrorTypes.include(failure))) {
            fail(failure);
            return;
        }
        Outcome outcome = failure == null
                ? Outcome.OK
                : failure instanceof Exception exception ? history.outcomeOf(exception) : Outcome.UNKNOWN;
        record(outcome, output, failure);
    }

    private void record(Outcome outcome, @Nullable Object output, @Nullable Throwable failure) {
        history.complete(
                Objects.requireNonNull(inFlight),
                outcome,
                Values.normalize(output),
                sim.world().now());
        inFlight = null;
        script().completed(failure);
        advance();
    }

    /** Reports an error that a future would otherwise swallow. */
    private void fail(Throwable error) {
        HistoryHarness.of(sim).uncaught(name(), error);
    }

    /** Returns whether the client has more to do. A client that is down has not. */
    boolean isWorking() {
        return script != null && !script.isOver() && process.state() != SimProcess.State.DOWN;
    }

    void reportIfDown() {
        if (script != null && !script.isOver() && process.state() == SimProcess.State.DOWN) {
            HistoryHarness.of(sim).clientIsDown(name(), process);
        }
    }

    String describe() {
        return script().describe();
    }

    private Script script() {
        return Objects.requireNonNull(script);
    }
}
