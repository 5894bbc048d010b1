package dev.ariadne.sim.debug;

import dev.ariadne.sim.agent.probe.CollectionCalls;
import dev.ariadne.sim.agent.probe.Probes;
import dev.ariadne.sim.agent.probe.Watched;
import dev.ariadne.sim.debug.StateLoss.Use;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.VariableHooks;
import dev.ariadne.sim.thread.RunningThread;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Follows the variables of the user's code through the restarts of one run. It finds the values that a restart loses, and can carry them into the
 * next process. The agent must be installed before this class is loaded.
 *
 * <p>A variable is lost if a process has changed it after its {@link Startup}, and if a later process reads another value from it when that
 * process first uses it after its own startup. The variable counts as restored, even if the values differ, if that startup has changed it after
 * reading data, or has given it another value than the earlier startup did. A lost value is carried just before that first use.
 */
public final class StateWatch implements VariableHooks.Listener {
    private final Chronicle original;
    private final Set<StateLoss.Variable> kept;
    private final ProgramFields fields = new ProgramFields();
    private final Map<Integer, ProcessState> processes = new HashMap<>();

    /** Each variable in the latest ended process that changed it. */
    private final Map<StateLoss.Variable, StateVariable> ended = new HashMap<>();

    private final List<StateLoss> losses = new ArrayList<>();
    private final List<StateLoss> carried = new ArrayList<>();
    private volatile @Nullable Trace trace;

    /** The process and the time of the current report. */
    private @Nullable ProcessState current;

    private long now;

    /**
     * @param original an earlier execution of the same run, which shows when each startup ends
     * @param kept the variables whose values survive restarts; without any, the run keeps its hash
     */
    public StateWatch(Chronicle original, Set<StateLoss.Variable> kept) {
        this.original = original;
        this.kept = Set.copyOf(kept);
    }

    /** @param run performs one run, and applies the given settings to its trace */
    public <T> T perform(Function<UnaryOperator<Trace>, T> run) {
        VariableHooks.add(this);
        try {
            return run.apply(plain -> {
                trace = plain;
                return plain.withProbes(Probes.of(new Watched.UserState()));
            });
        } finally {
            VariableHooks.remove(this);
        }
    }

    /** Returns the losses in the order of their first uses, including those that were prevented. */
    public List<StateLoss> losses() {
        return List.copyOf(losses);
    }

    /** Returns the losses that were prevented. */
    public List<StateLoss> carried() {
        return List.copyOf(carried);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean begin() {
        Guest guest = Guest.current();
        RunningThread thread = guest == null ? null : RunningThread.current();
        if (guest == null || thread == null || thread.trace() != trace) {
            return false;
        }
        Guest.beginOutside();
        now = thread.time();
        current = processes.get(thread.machine());
        if (current == null || current.process != guest.process()) {
            if (current != null) {
                current.variables().stream()
                        .filter(variable -> variable.lastChange != null)
                        .forEach(variable -> ended.put(variable.id, variable));
            }
            current = new ProcessState(guest.process(), thread.machine(), Startup.of(original, thread.machine(), now));
            processes.put(thread.machine(), current);
        }
        return true;
    }

    @Override
    public void end() {
        Guest.endOutside();
    }

    private ProcessState process() {
        return Objects.requireNonNull(current);
    }

    @Override
    public void created(Object object) {
        process().add(object.getClass().getName(), object, now);
    }

    @Override
    public void declared(Object value, String method, String name) {
        String scope = PortableValues.isContainer(value) ? process().add(method + " " + name, value, now) : null;
        if (scope != null) {
            process().variable(scope, name, null).value = value;
        }
    }

    @Override
    public void reads(@Nullable Object owner, Class<?> type, String name, String place) {
        StateVariable variable = refreshed(owner, type, name);
        if (variable != null) {
            uses(variable, owner, place);
        }
    }

    @Override
    public void wrote(@Nullable Object owner, Class<?> type, String name, String place) {
        StateVariable variable = refreshed(owner, type, name);
        if (variable != null) {
            changes(variable, place);
        }
    }

    private @Nullable StateVariable refreshed(@Nullable Object owner, Class<?> type, String name) {
        Field field = fields.find(type, name);
        StateVariable variable = field == null ? null : process().field(field, owner);
        if (field != null && variable != null) {
            // An object of the program is never carried, and a reference to it could keep it from being collected.
            Object value = ProgramFields.read(field, owner);
            variable.value = value == null || value.getClass().getClassLoader() == null ? value : Object.class;
        }
        return variable;
    }

    @Override
    public void calls(Object receiver, String method, @Nullable Object[] arguments, String place) {
        for (StateVariable variable : process().holding(receiver)) {
            uses(variable, null, place);
            if (CollectionCalls.changes(method)) {
                changes(variable, place);
            }
        }
    }

    private void changes(StateVariable variable, String place) {
        if (process().startup.isWorkingAt(now)) {
            variable.lastChange = new Use(place, now);
            variable.isUsed = true;
        } else {
            variable.isRestored |= process().startup.hasReadAt(now);
        }
    }

    private void uses(StateVariable variable, @Nullable Object owner, String place) {
        if (variable.isUsed || !process().startup.isWorkingAt(now)) {
            return;
        }
        variable.isUsed = true;
        String value = PortableValues.describe(variable.value).orElse(null);
        variable.initialValue = value;
        StateVariable earlier = ended.get(variable.id);
        if (earlier == null
                || value == null
                || variable.isRestored
                || (earlier.initialValue != null && !earlier.initialValue.equals(value))) {
            return;
        }
        String lost = PortableValues.describe(earlier.value).orElse(value);
        if (!lost.equals(value)) {
            Use change = Objects.requireNonNull(earlier.lastChange);
            StateLoss loss =
                    new StateLoss(variable.id, process().startup.start(), change, lost, new Use(place, now), value);
            losses.add(loss);
            if (kept.contains(variable.id)) {
                variable.take(earlier.value, owner);
                if (lost.equals(PortableValues.describe(variable.value).orElse(null))) {
                    carried.add(loss);
                }
            }
        }
    }
}
