package dev.ariadne.sim.workload.checks;

import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.Gap;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.effects.DataStore;
import dev.ariadne.sim.effects.compare.Difference;
import dev.ariadne.sim.effects.compare.EffectsCheck;
import dev.ariadne.sim.effects.compare.Learned;
import dev.ariadne.sim.effects.learn.Learner;
import dev.ariadne.sim.effects.learn.SetupCheck;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Settings;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.load.EffectsReference;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.Phase;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Frames;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the operations of a load whose effects are checked, and reports the verdict. */
public final class CheckedLoad {
    private static final int OPERATIONS_MAX = 80_000;

    private final Load load;
    private final LoadService service;
    private final EffectsCheck check;
    private final EffectSettings effects;
    private final Map<String, Operation> operations = new LinkedHashMap<>();
    private final Draws draws;

    /** Whether a check has found wrong data, which any later check would only find again. */
    private boolean hasWrongData;

    private CheckedLoad(Load load, LoadService service, EffectsCheck check, EffectSettings effects) {
        this.load = load;
        this.service = service;
        this.check = check;
        this.effects = effects;
        service.acknowledgements.beginCheck(check.learned(), service.requests(), effects.ignored());
        service.countAssertionsOf(operation -> !excusesAssertionOf(operation));
        draws = load.harness().world().draws("workload.effects");
    }

    /**
     * Prepares the check of an open load. A learning run ends in this method, and a run that only measures the load needs no check.
     *
     * @param sender returns the sender of the load's current process
     * @param restartable the servers that the test's faults can restart
     * @param completed receives the IDs of the operations whose requests were all acknowledged
     */
    public static Optional<CheckedLoad> prepare(
            Load load,
            EffectSettings effects,
            Function<Acknowledgements, RequestSender> sender,
            List<Machine> restartable,
            Set<String> completed) {
        LoadService service = new LoadService(load, sender, restartable, completed);
        Map<String, DataStore> stores = new LinkedHashMap<>(load.harness().effects().stores);
        stores.putAll(effects.stores());
        checkState(
                !stores.isEmpty(),
                "The workload %s checks its effects, but the test has no PostgreSQL, MySQL, Kafka or HttpStub. Add its store with observing.",
                load.name());
        Settings settings = new Settings(
                load.name(),
                service.requests(),
                stores,
                service.sender().constants(),
                load.harness().machines().stream().map(Machine::name).toList(),
                effects.ignored(),
                effects.compensated(),
                load.settings().recoveryLimit());
        EffectsReference reference = load.harness().effects().reference;
        if (reference instanceof EffectsReference.Learning learning
                && learning.workload().equals(load.name())) {
            Learned learned = Learner.learn(settings, service);
            service.acknowledgements.saveIn(learned);
            learning.result().accept(learned);
        } else if (reference instanceof EffectsReference.Checking checking) {
            load.harness().schedule().calm();
            Supplier<Learned> ofLearningRun =
                    () -> checking.learned().apply(load.name()).get();
            EffectsCheck check = learnsEffects(load.harness())
                    ? learnForRaces(load.harness(), settings, service, ofLearningRun)
                    : new EffectsCheck(settings, service, checking.learned().apply(load.name()));
            return Optional.of(new CheckedLoad(load, service, check, effects));
        }
        return Optional.empty();
    }

    /** Returns whether a run learns the effects itself, so that its races need only one start of the service. */
    public static boolean learnsEffects(Harness harness) {
        boolean mayLearn = harness.chooses(
                Knob.LEARNING_BEFORE_RACES); // a plan with faults needs this knob too, to replay without a warm-up
        return harness.choosesRaces() && mayLearn;
    }

    /** If the effects cannot be learned in this run, the learning run decides, because its restart may explain a difference. */
    private static EffectsCheck learnForRaces(
            Harness harness, Settings settings, LoadService service, Supplier<Learned> ofLearningRun) {
        harness.enter(Phase.of("check of the setup"));
        List<String> lines = new ArrayList<>(List.of("The first operation of " + settings.workload() + " succeeded:"));
        SetupCheck.run(settings, service).forEach(line -> lines.add("  " + line));
        harness.announce(lines);
        harness.enter(new Phase("learning", 0));
        try {
            EffectsCheck check = harness.asReference(() -> Learner.learnForRaces(settings, service));
            harness.inconclusiveIf(service::hasFailingStep);
            return check;
        } catch (IllegalStateException impossible) {
            // The learning run follows.
        } finally {
            service.sender().forgetOperations();
        }
        // Its failure names the cause, such as a stock that is used up. Further operations in this run would fail
        // without naming it.
        Learned learned = ofLearningRun.get();
        harness.inconclusiveIf(() -> true);
        return new EffectsCheck(settings, service, () -> learned);
    }

    /** Runs a new operation, or retries the failed request of an earlier one. Half of the operations stop early, because a later request could erase wrong data. */
    public void run(String id) throws Exception {
        Operation operation = SimThread.simulate(() -> operations.computeIfAbsent(id, Operation::new));
        if (!operation.tail.isEmpty()) {
            retry(operation);
            return;
        }
        int all = service.requests().size();
        int number = operations.size();
        int length = number % 2 == 0 ? all : 1 + number / 2 % all;
        while (operation.prefix.size() < length && operation.tail.isEmpty()) {
            attemptFirst(operation);
            SimThread.simulate(() -> {
                if (check.isKnown(operation.tail.get(0))) {
                    operation.extendPrefix();
                }
            });
        }
    }

    /** Without faults, an unusual response may be a rare form of a success. It ends its operation, but is not a failure that needs a cause. */
    private void attemptFirst(Operation operation) throws Exception {
        try {
            service.attempt(operation, operation.prefix.size());
        } catch (IOException e) {
            if (!SimThread.simulate(() -> load.isCalm() && Acknowledgements.isUnusual(operation.tail.get(0)))) {
                throw e;
            }
        }
    }

    private void retry(Operation operation) throws Exception {
        try {
            service.attempt(operation, operation.prefix.size());
        } catch (Exception | AssertionError e) {
            if (!SimThread.simulate(() -> check.isUsualForRetry(operation.tail.get(operation.tail.size() - 1)))) {
                throw e;
            }
        }
    }

    /** Returns whether to retry a failed operation at once. That retry can overlap with the first attempt, unlike the one after the faults. */
    public boolean retriesAtOnce(String id) {
        return Objects.requireNonNull(operations.get(id)).tail.size() == 1
                && load.harness().faultsAreActive()
                && draws.chance(0.5);
    }

    /** An assertion may rightly fail for a repeated request, but only if it also does so without faults. */
    private boolean excusesAssertionOf(Operation operation) {
        return operation.tail.size() > 1
                && operation.tail.stream().anyMatch(attempt -> !attempt.isAcknowledged() && check.isKnown(attempt));
    }

    /** A run that has learned the effects itself checks its races at once, so that their verdict does not wait for the load. */
    public void race() {
        RequestRaces races = new RequestRaces(load, service, check.racesOfWrites(), check.racesWithReads());
        races.run().forEach(operation -> operations.put(operation.id, operation));
        if (learnsEffects(load.harness())) {
            EffectsCheck.Result result = checkData();
            if (!hasWrongData) {
                load.harness()
                        .announce(List.of("The data is right after "
                                + Quantities.count(result.summary().races(), "race") + " between requests."));
            }
        }
    }

    /** Returns a task that the test's thread must run periodically while the service recovers. */
    public Runnable beginRecovery() {
        return new StreakReview(load, service, check);
    }

    /** Only the test's thread may call this, while the load is not running. */
    public void finish() {
        if (!hasWrongData) {
            checkData();
        }
    }

    private EffectsCheck.Result checkData() {
        Harness harness = load.harness();
        harness.enter(Phase.of("check of the data"));
        checkState(
                load.ids().attempted().size() <= OPERATIONS_MAX,
                "The workload %s has more than %s operations, which is too many for the check of effects. Lower its load with threads or every.",
                load.name(),
                OPERATIONS_MAX);
        EffectsCheck.Result result =
                check.finish(List.copyOf(operations.values()), Duration.ofNanos(harness.nanosLeft() / 4));
        harness.effects().summaries.put(check, result.summary());
        reportGaps(result);
        hasWrongData = !result.differences().isEmpty();
        if (hasWrongData && learnsEffects(harness) && !check.behavesAsLearned()) {
            harness.inconclusiveIf(() -> true);
        }
        result.differences().forEach(this::report);
        return result;
    }

    private void reportGaps(EffectsCheck.Result result) {
        service.acknowledgements.reportGaps();
        List<String> gaps = new ArrayList<>(result.gaps());
        // Ariadne cannot know which server a store of the test reads.
        String reason = effects.stores().isEmpty()
                ? ". The service uses that server, but the check of effects reads it only if you add its data with observing"
                : ", except for the tables that the test adds with observing";
        for (Machine server : load.harness().unobservedServersOf(load.machine())) {
            gaps.add("any data on " + server.name() + reason);
        }
        gaps.forEach(gap -> load.harness().alarms().remarks.add(new Gap(Gap.Kind.UNOBSERVED_DATA, gap)));
    }

    private void report(Difference difference) {
        load.harness().world().trace().attach(difference.data());
        Alarm alarm = new Alarm(difference.data().detail(), stackOf(difference.step()), null);
        load.harness()
                .alarms()
                .raise(
                        GenericCheck.WRONG_DATA,
                        difference.evidence().attachTo(alarm.identifiedBy(difference.identity())));
    }

    private StackTraceElement[] stackOf(int step) {
        return Frames.firstOfUser(service.sender().declarationOf(step).orElse(effects.declaration())).stream()
                .toArray(StackTraceElement[]::new);
    }
}
