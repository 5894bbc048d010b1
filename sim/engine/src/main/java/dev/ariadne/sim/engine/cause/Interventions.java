package dev.ariadne.sim.engine.cause;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.io.Files;
import dev.ariadne.sim.engine.cause.Reruns.Detail;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.KeptData;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Tests the {@link Patterns} of a failing run. Each test changes only the effect that its pattern blames, and the run must then pass. */
final class Interventions {
    /** Each hypothesis costs up to two runs for each fault. */
    private static final int PER_KIND_MAX = 2;

    /** A packet arrives at most this long before its receiver reads it, unless that receiver is busy. */
    private static final long ARRIVAL_NANOS = 500_000;

    private final Chronicle run;
    private final List<Experiment> experiments;
    private final Reruns reruns;
    private final Map<KeptData, Boolean> passesIfKept = new LinkedHashMap<>();

    /** @param experiments one for each fault that the failure needs, the latest first */
    Interventions(Chronicle run, List<Experiment> experiments, Reruns reruns) {
        this.run = run;
        this.experiments = experiments;
        this.reruns = reruns;
    }

    /** Returns the first hypothesis that its intervention confirms. */
    Optional<Cause> confirm(List<Cause> hypotheses) {
        Multiset<Cause.Kind> kinds = EnumMultiset.create(Cause.Kind.class);
        List<Cause> tested = hypotheses.stream()
                .filter(each -> kinds.add(each.kind(), 1) < PER_KIND_MAX)
                .toList();
        return first(tested, this::test).or(() -> first(tested, this::keepAllFiles));
    }

    private static <T> Optional<Cause> first(List<T> candidates, Function<T, Optional<Cause>> test) {
        return candidates.stream().map(test).flatMap(Optional::stream).findFirst();
    }

    private Optional<Cause> test(Cause hypothesis) {
        return switch (hypothesis.kind()) {
            case LOST_RESPONSE ->
                withEachFault(
                        hypothesis, this::loseOnlyResponse, "the response arrives, or if the request is lost instead");
            case LATE_REQUEST -> withEachFault(hypothesis, this::dropRequest, "the late request never arrives");
            case PAUSE ->
                withEachFault(
                        hypothesis, this::pauseBeforeReading, "the pause begins just before that reading of the clock");
            default ->
                lossOf(hypothesis).flatMap(loss -> keep(hypothesis, loss, Files.simplifyPath("/" + loss.target())));
        };
    }

    private Optional<Cause> withEachFault(
            Cause hypothesis, BiPredicate<Cause, Experiment> confirms, String intervention) {
        long end =
                hypothesis.activities().get(hypothesis.activities().size() - 1).time();
        boolean isConfirmed = experiments.stream()
                .filter(each -> each.listed.planned() != null && each.fault.time() <= end)
                .anyMatch(each -> confirms.test(hypothesis, each));
        return isConfirmed ? Optional.of(hypothesis.confirmedBy(intervention)) : Optional.empty();
    }

    private static Optional<Activity> lossOf(Cause hypothesis) {
        return hypothesis.activities().stream().filter(FileLosses::isLoss).findFirst();
    }

    /** One missing sync can lose several files. The failure must then point to the file that the cause names. */
    private Optional<Cause> keepAllFiles(Cause hypothesis) {
        return lossOf(hypothesis)
                .filter(loss -> hypothesis.concernsFailure())
                .flatMap(loss -> keep(hypothesis, loss, "/"));
    }

    /** One power loss can discard the same file on several replicas, and keeping it on only one of them may not help. */
    private Optional<Cause> keep(Cause hypothesis, Activity loss, String path) {
        List<Integer> machines = run.activities().stream()
                .filter(other -> other.time() == loss.time()
                        && other.kind() == loss.kind()
                        && other.target().equals(loss.target()))
                .map(Activity::machine)
                .distinct()
                .toList();
        String place = machines.stream().map(run::nameOf).collect(Collectors.joining(" and ", " on ", ""));
        String name = path.equals("/") ? "all files" + place : loss.target() + (machines.size() > 1 ? place : "");
        KeptData data = new KeptData(machines, path, loss.kind() == Kind.LOST_BUFFER);
        return passesIfKept.computeIfAbsent(
                        data,
                        any -> reruns.with(Detail.OUTLINE, trace -> trace.keeping(data))
                                .passes())
                ? Optional.of(hypothesis.confirmedBy("Ariadne keeps the "
                        + (data.includesBuffers() ? "buffered data" : "unsynced changes") + " of " + name))
                : Optional.empty();
    }

    /**
     * The run without the fault delivers the response, and passes. That is no proof, because the client may mishandle any failed call. The failure
     * must therefore return if only the response is lost, but not if the client gets the same error before the server has read the request.
     */
    private boolean loseOnlyResponse(Cause hypothesis, Experiment experiment) {
        List<Activity> calm = experiment.undisturbed.activities();
        Activity request = Lists.reverse(hypothesis.activities()).stream()
                .filter(each -> each.kind() == Kind.REQUEST && each.time() <= hypothesis.time())
                .findFirst()
                .flatMap(sent -> counterpart(sent, calm))
                .orElse(null);
        if (request == null) {
            return false;
        }
        Fault reset = new Fault.Reset(request.machine(), request.peer());
        return calm.stream()
                .skip(request.number())
                .filter(each -> each.kind().isEffect()
                        && each.machine() == request.peer()
                        && each.peer() == request.machine()
                        && each.id() == request.id())
                .findFirst()
                .filter(response -> instead(experiment, response.time() + 1, reset)
                                .fails()
                        && instead(experiment, request.time() + 1, reset).passes())
                .isPresent();
    }

    /** Finds the same request in another run. */
    private static Optional<Activity> counterpart(Activity request, List<Activity> others) {
        return others.stream()
                .filter(each -> each.kind() == request.kind()
                        && each.machine() == request.machine()
                        && each.peer() == request.peer()
                        && each.text().equals(request.text()))
                .min(Comparator.comparingLong(each -> Math.abs(each.time() - request.time())));
    }

    /** The client has abandoned the connection, so a reset changes nothing for it. */
    private boolean dropRequest(Cause hypothesis, Experiment experiment) {
        TimedFault line = Objects.requireNonNull(experiment.listed.planned());
        Activity request = hypothesis.activities().get(0);
        TimedFault reset =
                new TimedFault(hypothesis.time() - ARRIVAL_NANOS, new Fault.Reset(request.machine(), request.peer()));
        return reruns.replacing(Detail.RESULT, line, List.of(line, reset)).passes();
    }

    /** Shows that the reading itself decides: the same pause still causes the failure if it begins just after it. */
    private boolean pauseBeforeReading(Cause hypothesis, Experiment experiment) {
        Fault pause = FaultVariants.immediate(
                Objects.requireNonNull(experiment.listed.planned()).fault());
        return pause instanceof Fault.Pause
                && hypothesis.activities().stream()
                        .filter(each -> each.kind() == Kind.STALE_CLOCK)
                        .anyMatch(reading -> instead(experiment, reading.position() + 1, pause)
                                        .fails()
                                && instead(experiment, reading.position() - 1, pause)
                                        .passes());
    }

    private Reruns.Rerun instead(Experiment experiment, long time, Fault fault) {
        return reruns.replacing(
                Detail.RESULT,
                Objects.requireNonNull(experiment.listed.planned()),
                List.of(new TimedFault(Math.max(0, time), fault)));
    }

    /** Returns a crash that the experiments have confined to the gap between two changes of one operation. This needs no further run. */
    Optional<Cause> halfDoneOperation() {
        return first(
                experiments,
                experiment -> experiment
                        .window()
                        .filter(window -> experiment.fault.endsProcess() && window.isWithinOperation())
                        .map(window -> halfDone(experiment.fault, window)));
    }

    private Cause halfDone(InjectedFault fault, HitWindow window) {
        Activity done = Objects.requireNonNull(window.after());
        // Up to the fault, both runs have the same activities.
        List<Activity> shared = run.activities().contains(done) ? List.of(done) : List.of();
        return new Cause(
                        Cause.Kind.INTERRUPTION,
                        done.machine(),
                        fault.time(),
                        fault.subject() + " left an operation half done, " + window.lines() + ".",
                        List.of(),
                        shared,
                        true)
                .confirmedBy("the fault precedes both of these calls, or follows both");
    }
}
