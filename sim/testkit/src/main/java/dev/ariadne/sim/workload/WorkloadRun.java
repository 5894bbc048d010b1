package dev.ariadne.sim.workload;

import dev.ariadne.sim.check.OperationFailures;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.checks.Acknowledgements;
import dev.ariadne.sim.workload.checks.Aftermath;
import dev.ariadne.sim.workload.checks.CheckedLoad;
import dev.ariadne.sim.workload.checks.ErrorRule;
import dev.ariadne.sim.workload.checks.RequestSender;
import dev.ariadne.sim.workload.checks.Symptoms;
import dev.ariadne.sim.workload.checks.TimeLimitCheck;
import dev.ariadne.sim.workload.http.ScriptRunner;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.LoadOperation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects a workload to its load, its checks and its script. The load exists from the first start of the setup, which freezes the settings. */
final class WorkloadRun {
    final Workload workload;
    final boolean isEmbedded;

    private final Harness harness;
    private final Aftermath aftermath;

    private @Nullable Load load;
    private @Nullable Symptoms symptoms;

    /** The operation that the latest setup has returned. */
    private Workload.@Nullable Operation opened;

    /** Is present from the start of a load whose effects this run checks. */
    private @Nullable CheckedLoad effects;

    WorkloadRun(Workload workload, boolean isEmbedded, Harness harness, Aftermath aftermath) {
        this.workload = workload;
        this.isEmbedded = isEmbedded;
        this.harness = harness;
        this.aftermath = aftermath;
    }

    /** Runs the setup, and starts the threads. This is the code of the machine, which runs again after each crash. */
    void runOnMachine() throws Exception {
        SimThread.simulate(() -> load == null ? createLoad() : load).runOnMachine();
    }

    private Load createLoad() {
        load = new Load(workload.freeze(isEmbedded), this::open, workload.ids, harness);
        symptoms = new Symptoms(workload.ids.acknowledged(), workload.retries, load::now);
        load.add(symptoms);
        load.add(aftermath);
        // The first alarm of a run is its failure, so add a new check at the end.
        load.add(TimeLimitCheck.of(load));
        load.add(new ErrorRule(load));
        return load;
    }

    private LoadOperation open() throws Exception {
        opened = workload.setup instanceof HttpScript http
                ? new OpenScript(ScriptRunner.of(http.builder, load(), workload.checksEffects()))
                : Objects.requireNonNull(workload.setup.open(), "The setup of a workload must return its operation.");
        return new OpenOperation(opened);
    }

    boolean hasLoad() {
        return load != null;
    }

    /** Returns the load of a workload whose setup has begun. */
    Load load() {
        return Objects.requireNonNull(load);
    }

    boolean isOpen() {
        return load != null && load.isOpen();
    }

    Stream<Symptoms.Symptom> symptoms(Predicate<String> isDisputed) {
        return symptoms == null ? Stream.empty() : symptoms.find(isDisputed);
    }

    /** Returns the check of effects, unless this run only learns or measures the load. */
    Optional<CheckedLoad> prepareEffects(List<Machine> restartable) {
        Optional<CheckedLoad> prepared =
                CheckedLoad.prepare(load(), workload.effectSettings(), this::sender, restartable, workload.completed);
        effects = prepared.orElse(null);
        return prepared;
    }

    private RequestSender sender(Acknowledgements acknowledgements) {
        Workload.Operation current = Objects.requireNonNull(opened);
        return current instanceof OpenScript open
                ? open.runner().sender(acknowledgements)
                : new RequestSender.OfJava(workload.name, current::run);
    }

    /** Returns the tasks that the test's thread must run periodically while the service recovers. */
    Stream<Runnable> beginRecovery() {
        return Stream.ofNullable(effects).map(CheckedLoad::beginRecovery);
    }

    /** Returns the machines whose processes do not survive the end of the load. */
    Stream<Machine> restartedAtEnd() {
        return Stream.concat(
                isEmbedded ? Stream.of(workload.machine) : Stream.empty(),
                workload.setup instanceof HttpScript http ? http.builder.losingPower().stream() : Stream.empty());
    }

    /** Checks the data at the end of the load. A service that has not recovered cannot have completed its work. */
    void checkFinally() {
        if (effects != null && load().isBroken()) {
            load().reportGap(
                            "effects",
                            "The effects of " + workload.name + " were not checked in a run that did not recover");
        } else if (effects != null) {
            effects.finish();
        }
        if (opened instanceof OpenScript open) {
            open.runner().runFinalRequests(load());
        }
    }

    /** The operation that the load runs. Once the check of effects is prepared, that check chooses the requests and the retries. */
    private final class OpenOperation implements LoadOperation {
        private final Workload.Operation code;

        OpenOperation(Workload.Operation code) {
            this.code = code;
        }

        @Override
        public void run(String id) throws Exception {
            if (effects != null) {
                effects.run(id);
            } else {
                code.run(id);
            }
        }

        @Override
        public boolean isTestAssertion(AssertionError thrown) {
            return code instanceof OpenScript || OperationFailures.isTestAssertion(thrown);
        }

        @Override
        public boolean retriesAtOnce(String id) {
            return effects != null && effects.retriesAtOnce(id);
        }
    }
}
