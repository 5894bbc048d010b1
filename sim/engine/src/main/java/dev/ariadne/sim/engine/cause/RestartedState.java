package dev.ariadne.sim.engine.cause;

import com.google.common.collect.ImmutableSet;
import dev.ariadne.sim.debug.StateLoss;
import dev.ariadne.sim.debug.StateWatch;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names a variable whose value a restart lost, if the run passes when the next process receives that value. The result is evidence and never a cause.
 * A cache or a failure detector loses its state by design, and no experiment shows whether a program should have saved a variable.
 */
public final class RestartedState {
    /** Each variable costs one run, in addition to the run that finds the variables. */
    private static final int VARIABLES_MAX = 5;

    private static final int VALUE_WIDTH = 60;

    private RestartedState() {}

    public static Optional<Section> find(Chronicle failing, Reruns reruns) {
        if (!hasRestartedProgram(failing)) {
            return Optional.empty();
        }
        StateWatch survey = new StateWatch(failing, ImmutableSet.of());
        if (!survey.perform(probes -> reruns.with(Reruns.Detail.RESULT, probes)).fails()) {
            return Optional.empty();
        }
        for (StateLoss loss : candidates(survey.losses())) {
            if (readsHalfReplacedFile(failing, loss)) {
                continue;
            }
            StateWatch keeping = new StateWatch(failing, ImmutableSet.of(loss.variable()));
            if (keeping.perform(probes -> reruns.with(Reruns.Detail.RESULT, probes))
                            .passes()
                    && !keeping.carried().isEmpty()) {
                return Optional.of(describe(loss, failing.nameOf(loss.variable().machine())));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether the new process looked for its state in a file whose replacement the crash may have interrupted. Keeping the variable would then hide
     * the loss of that file, and would not show that the variable exists only in memory.
     */
    private static boolean readsHalfReplacedFile(Chronicle run, StateLoss loss) {
        FileReplacements files = new FileReplacements(new Disruptions(run));
        for (Activity step : run.activities()) {
            if (step.machine() != loss.variable().machine()
                    || step.time() > loss.firstUse().time()) {
                continue;
            }
            if (step.time() < loss.restart()) {
                files.add(step);
            } else if ((step.kind() == Activity.Kind.READ || step.kind() == Activity.Kind.STAT)
                    && files.mayBeIncomplete(step.target())) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a machine has started twice, and has run Java code. */
    private static boolean hasRestartedProgram(Chronicle run) {
        Set<Long> started = new TreeSet<>();
        Set<Long> restarted = new TreeSet<>();
        for (Event event : run.events()) {
            if (event.is(EventKind.START) && !started.add(event.subject())) {
                restarted.add(event.subject());
            }
        }
        return run.activities().stream()
                .filter(activity -> !activity.origin().frames().isEmpty())
                .mapToLong(Activity::machine)
                .anyMatch(restarted::contains);
    }

    /** Returns the first loss of each variable. Variables that were first used late come first, because every request uses the statistics. */
    private static List<StateLoss> candidates(List<StateLoss> losses) {
        Map<StateLoss.Variable, StateLoss> first = new LinkedHashMap<>();
        losses.forEach(loss -> first.putIfAbsent(loss.variable(), loss));
        return first.values().stream()
                .sorted(Comparator.comparingLong(loss -> -loss.firstUse().time()))
                .limit(VARIABLES_MAX)
                .toList();
    }

    private static Section describe(StateLoss loss, String machine) {
        String name = loss.variable().name();
        return new Section(
                Section.Kind.LOST_STATE,
                "The run passes if Ariadne keeps " + name + " across the restart of " + machine + ":",
                List.of(
                        describe(loss.lastChange(), "last changed " + name + ", to", loss.lostValue()),
                        describe(
                                loss.firstUse(),
                                "first used " + name + " after the restart, and found",
                                loss.newValue()),
                        "Either " + name + " must be durable, or the code that runs after its loss has a bug."));
    }

    private static String describe(StateLoss.Use use, String action, String value) {
        return "at " + Quantities.seconds(use.time()) + ", " + use.place() + " " + action + " "
                + Abbreviation.middle(value, VALUE_WIDTH);
    }
}
