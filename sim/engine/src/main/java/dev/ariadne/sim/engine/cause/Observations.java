package dev.ariadne.sim.engine.cause;

import com.google.common.collect.Lists;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.observe.CodePath;
import dev.ariadne.sim.observe.ThreadState;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Describes where a fault hit a failing run. */
final class Observations {
    private static final int THREADS_MAX = 2;
    private static final int REMAINING_MAX = 3;

    /** A thread's effects belong to one operation if they follow each other this closely. */
    private static final long OPERATION_GAP_NANOS = 200_000_000;

    private static final Pattern BEGINS = Pattern.compile("(?i)\\b(begin|multi|start transaction)\\b");
    private static final Pattern ENDS = Pattern.compile("(?i)\\b(commit|rollback|exec|discard)\\b");

    private final Chronicle run;
    private final Experiment experiment;
    private final InjectedFault fault;

    Observations(Chronicle run, Experiment experiment) {
        this.run = run;
        this.experiment = experiment;
        fault = experiment.fault;
    }

    /** Returns the lines that follow the fault in the report. */
    List<String> lines() {
        List<String> lines = new ArrayList<>(interruptedThreads());
        experiment
                .window()
                .filter(window -> window.before() == null || !precedesFault(window.before()))
                .ifPresent(window -> lines.add("the run fails if the fault begins " + window.description()));
        TimedFault planned = experiment.listed.planned();
        if (lines.isEmpty() && (planned == null || !FaultVariants.waitsForStep(planned.fault()))) {
            precedingCall(run, fault).ifPresent(lines::add);
        }
        experiment.threshold().ifPresent(lines::add);
        lines.addAll(openTransactions());
        lines.addAll(RestartSteps.find(run, fault));
        return lines;
    }

    static Optional<String> precedingCall(Chronicle run, InjectedFault fault) {
        return Lists.reverse(fault.affectedIn(run)).stream()
                .filter(call -> call.time() <= fault.time()
                        && call.kind().category() != Activity.Category.LOG
                        && call.kind() != Kind.CLOSE
                        && call.kind() != Kind.DISCONNECT)
                .findFirst()
                .map(call -> "it began " + Quantities.duration(fault.time() - call.time()) + " after "
                        + run.nameOf(call.machine()) + " " + new Places(run).describe(call));
    }

    /**
     * Returns whether an activity of the run without the fault has also happened before the fault. A fault at a step can stop a process between two calls
     * that have the same time.
     */
    private boolean precedesFault(Activity step) {
        boolean stopsProcess = fault.group() == FaultVariants.Group.CRASH || fault.group() == FaultVariants.Group.PAUSE;
        if (step.time() != fault.time() || !stopsProcess || !fault.victims().contains(step.machine())) {
            return step.time() < fault.time();
        }
        return run.activities().stream()
                .anyMatch(done -> done.time() == step.time()
                        && done.machine() == step.machine()
                        && done.kind() == step.kind()
                        && done.id() == step.id()
                        && done.position() == step.position());
    }

    /** Returns the threads that were in the middle of an operation when the fault paused or ended their process. */
    private List<String> interruptedThreads() {
        List<String> lines = new ArrayList<>();
        for (CodePath path : run.attachments(CodePath.class)) {
            for (ThreadState thread : path.interruptions()) {
                boolean isHit = thread.time() == fault.time() && fault.victims().contains(path.machine());
                String progress = isHit && lines.size() < THREADS_MAX ? progress(path, thread.name()) : "";
                if (!progress.isEmpty()) {
                    lines.add("it interrupted thread \"" + thread.name() + "\" at " + Places.callSite(thread.origin())
                            + progress);
                }
            }
        }
        return lines;
    }

    /** Describes the last effect of an interrupted thread, and the effects with which it completes its operation in the run without the fault. */
    private String progress(CodePath path, String thread) {
        Activity done = null;
        List<Activity> rest = new ArrayList<>();
        long latest = fault.time();
        for (Activity step : experiment.undisturbed.activities()) {
            boolean isOfThread = step.machine() == path.machine()
                    && step.time() >= path.start()
                    && step.origin().thread().equals(thread);
            if (isOfThread && step.kind().isEffect() && precedesFault(step)) {
                done = fault.time() - step.time() < OPERATION_GAP_NANOS ? step : null;
            } else if (isOfThread && step.kind().isEffect() && step.time() - latest < OPERATION_GAP_NANOS) {
                rest.add(step);
                latest = step.time();
            }
        }
        Places places = new Places(run);
        List<String> actions = new ArrayList<>(rest.stream().map(places::action).toList());
        if (actions.size() > REMAINING_MAX) {
            actions.subList(1, actions.size() - 1).clear();
            actions.add(1, "made " + (rest.size() - 2) + " more calls");
        }
        return (done == null ? "" : ", after it " + places.action(done))
                + (rest.isEmpty() ? "" : ", before it " + String.join(", then ", actions));
    }

    /** Returns the transactions that were open on a victim's connections when the fault began. */
    private List<String> openTransactions() {
        Map<Long, List<Activity>> open = new LinkedHashMap<>();
        for (Activity request : run.activities()) {
            boolean isOfVictim = fault.victims().isEmpty()
                    || fault.victims().contains(request.machine())
                    || fault.victims().contains(request.peer());
            if (request.time() <= fault.time()
                    && request.kind() == Kind.REQUEST
                    && isOfVictim
                    && run.isDecoded(request)) {
                if (BEGINS.matcher(request.text()).find()) {
                    open.put(request.id(), new ArrayList<>());
                }
                open.getOrDefault(request.id(), new ArrayList<>()).add(request);
                if (ENDS.matcher(request.text()).find()) {
                    open.remove(request.id());
                }
            }
        }
        return open.values().stream()
                .limit(THREADS_MAX)
                .map(requests -> {
                    Activity last = requests.get(requests.size() - 1);
                    return run.nameOf(last.machine()) + " had an open transaction since "
                            + requests.get(0).origin().line() + "; its last statement was "
                            + Excerpts.quote(last.text()) + " at "
                            + last.origin().line();
                })
                .toList();
    }
}
