package dev.ariadne.sim.loading;

import com.google.common.base.Throwables;
import dev.ariadne.sim.hook.Gone;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Inspection;
import dev.ariadne.sim.hook.RaceHooks;
import dev.ariadne.sim.hook.classes.InitHooks;
import dev.ariadne.sim.hook.classes.InstanceFields;
import dev.ariadne.sim.hook.classes.StaticFields;
import dev.ariadne.sim.hook.thread.TestThreads;
import dev.ariadne.sim.loading.ClassState.Copy;
import dev.ariadne.sim.loading.ClassState.EnumConstant;
import dev.ariadne.sim.thread.SimThread;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Initializes the classes of a {@link ProgramSpace} as the JVM would (JVMS 5.5): once, on one thread, while other threads wait.
 *
 * <p>The classes of a test run in the test and in several processes at once. Each of them runs a class's initializer, and has its own copy of the
 * static fields, which is swapped in when it uses the class. Objects pass between the test and its machines, so these rules keep their identities:
 *
 * <ul>
 *   <li>One of the test's {@link OwnClasses} has a single copy if the test initializes it first, so that its fields can collect results.
 *   <li>An enum has a single set of constants. If it has state and is code under test, each copy includes the fields of those constants.
 *   <li>A process uses the test's object for each of the {@link Constants}.
 *   <li>Constants that enter themselves into a table cannot be created again, so their class and the table's class have a single copy.
 * </ul>
 *
 * <p>The test can see only one copy, and a process does not see the test's copy. {@link StateChanges} reports the changes that either of them misses.
 */
final class Initializers {
    /** The owner of a copy that exists only because an {@link Inspection} has used a class before the program did. */
    private static final Object INSPECTION = new Object();

    private final Map<Class<?>, ClassState> states = new HashMap<>();
    private final Map<String, ClassState> statesByName = new HashMap<>();
    private final Constants constants;
    private final StateChanges changes;
    final SharedHelpers shared;

    /** Null if a single process uses the classes. */
    private @Nullable OwnClasses own;

    Initializers(ClassSource classes) {
        constants = new Constants(classes);
        changes = new StateChanges(classes, constants.graphs);
        shared = new SharedHelpers(changes);
    }

    /** Gives the test and each process their own static state, until the next {@link #reset}. */
    void separateProcesses(OwnClasses ofTest) {
        own = ofTest;
    }

    /** Returns the number of classes that any process has initialized. */
    synchronized int classes() {
        return states.size();
    }

    StaticFields fields(Class<?> type) {
        return state(type).fields;
    }

    private synchronized ClassState state(Class<?> type) {
        ClassState state = states.get(type);
        if (state == null) {
            state = new ClassState(type);
            states.put(type, state);
            statesByName.put(internalName(type), state);
        }
        return state;
    }

    private synchronized @Nullable ClassState state(String internalName) {
        return statesByName.get(internalName);
    }

    private static String internalName(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    /** See {@link dev.ariadne.sim.hook.classes.ProgramLoader#begins}. */
    boolean begins(Class<?> type) {
        boolean isInspected = Inspection.isActive();
        SimThread thread =
                (isInspected ? Inspection.inspected() : Guest.current()) instanceof SimThread current ? current : null;
        ClassState state = state(type);
        if (thread == null && state.current != null && !state.current.hasFailed && TestThreads.includeCurrent()) {
            return false; // a swap at a moment of real time would disturb the process that is running
        }
        while (state.running != null && state.runner != thread && thread != null && !isInspected) {
            if (state.runner != null && state.runner.process() == thread.process()) {
                state.waiting.awaitInitializer(thread, type, state.runner);
            } else {
                state.waiting.await(thread);
            }
        }
        if (state.running != null) {
            Copy ofTest = thread == null && state.runner != null ? state.find(InitHooks.TEST) : null;
            state.swapIn(ofTest != null ? ofTest : state.running);
            return false;
        }
        if (state.current != null && state.current.owner == INSPECTION && !isInspected) {
            endInspection(state);
        }
        Copy copy = thread == null ? copyForTest(state) : state.find(thread.process());
        if (copy != null) {
            if (copy.hasFailed) {
                throw new NoClassDefFoundError("Could not initialize class " + type.getName());
            }
            state.swapIn(copy);
            if (own != null && !isInspected && copy.owner != InitHooks.READY) {
                accessed(state, copy, thread == null, own);
            }
            return false;
        }
        if (isInspected) {
            // The program must still run the initializer itself, at the same point as in an undisturbed run.
            if (state.current != null && state.current.owner == INSPECTION) {
                return false;
            }
            state.displaced = state.current;
        }
        Copy fresh = new Copy(isInspected ? INSPECTION : ownerOfNewCopy(type, thread));
        state.swapOut();
        state.current = fresh;
        state.copies.add(fresh);
        fresh.initializer = thread;
        state.hidden = null;
        state.running = fresh;
        state.runner = thread;
        if (thread != null) {
            thread.countInitializer();
            RaceHooks.report(RaceHooks.Event.BEGIN_INITIALIZER, type);
            if (!isInspected) {
                passSwitchPoint(thread, type);
                state.swapIn(fresh);
            }
        }
        return true;
    }

    /**
     * The test sees the values of the process that used a class last, so that it can check them. It keeps its own copy if no other copy has changed.
     * It also keeps its own copy of a library, because the threads and locks of a process are useless to it.
     */
    private @Nullable Copy copyForTest(ClassState state) {
        Copy ofTest = state.find(InitHooks.TEST);
        Copy last = state.current == ofTest && state.bypassed != null ? state.bypassed : state.current;
        if (last == null || ofTest == null || last == ofTest) {
            return last != null ? last : ofTest;
        } else if (last.hasFailed || !isUserCode(state)) {
            return ofTest;
        } else if (Inspection.isActive()) {
            return state.current;
        }
        boolean isOnlyChange = state.hidden == null
                && state.copies.stream()
                        .allMatch(copy -> changes.changedFields(state, copy).isEmpty() == (copy != ofTest));
        state.bypassed = isOnlyChange ? last : null;
        return isOnlyChange ? ofTest : last;
    }

    /** Looks for changes that the test cannot see. The result stays valid until a process uses the class again. */
    private void accessed(ClassState state, Copy copy, boolean isByTest, OwnClasses ofTest) {
        if (!isByTest) {
            state.hidden = null;
            state.fields.mark(copy.owner);
        } else if (copy.owner == InitHooks.TEST) {
            // A process can still change its copy through a reference that it holds.
            state.fields.mark(state.bypassed == null ? copy.owner : null);
        } else if (!copy.initial.isEmpty()) {
            if (state.hidden == null) {
                state.hidden = changes.hiddenBy(state, copy);
                state.fields.mark(null);
            }
            if (!state.hidden.isEmpty()) {
                changes.reportRead(
                        state.type,
                        state.hidden,
                        state.copies.get(0).owner == InitHooks.TEST && ofTest.areNextTo(state.type));
            }
        }
    }

    private boolean isUserCode(ClassState state) {
        return SimThread.simulate(() -> changes.isOfProject(state.type));
    }

    private Object ownerOfNewCopy(Class<?> type, @Nullable SimThread thread) {
        OwnClasses ofTest = own;
        if (ofTest == null) {
            return InitHooks.READY;
        }
        boolean isShared = Enum.class.isAssignableFrom(type)
                ? SimThread.simulate(() -> !type.isEnum() || !constants.hasState(type) || ofTest.contain(type))
                : thread == null && ofTest.contain(type);
        return isShared ? InitHooks.READY : thread == null ? InitHooks.TEST : thread.process();
    }

    private static void endInspection(ClassState state) {
        state.swapOut();
        state.copies.removeIf(copy -> copy.owner == INSPECTION);
        if (state.displaced != null) {
            state.swapIn(state.displaced);
            state.displaced = null;
        }
    }

    private void passSwitchPoint(SimThread thread, Class<?> type) {
        try {
            thread.beforeInitializer(type);
        } catch (Gone killed) {
            ended(type, killed); // releases the class, and rethrows the error
        }
    }

    /** See {@link dev.ariadne.sim.hook.classes.ProgramLoader#constant}. */
    Object constant(Class<?> type, String field, Object fresh) {
        ClassState state = state(type);
        Copy copy = state.running;
        if (copy == null || (copy.owner == InitHooks.READY && (own == null || !isUserCode(state)))) {
            return fresh;
        } else if (fresh instanceof Enum<?> constant && type.isInstance(fresh)) {
            state.swapIn(copy);
            return SimThread.simulate(() -> enumConstant(state, constant));
        } else if (copy.owner == InitHooks.READY) {
            return fresh;
        } else if (copy.owner == InitHooks.TEST) {
            state.constantsOfTest.put(field, fresh);
            return fresh;
        }
        Object ofTest = state.constantsOfTest.get(field);
        SimThread thread = state.runner;
        if (ofTest == null || ofTest == fresh) {
            return fresh;
        }
        boolean canReplace = SimThread.simulate(() -> constants.canReplace(type, field, fresh, ofTest));
        if (thread == null || Inspection.isActive() || !isUserCode(state)) {
            return canReplace ? ofTest : fresh;
        } else if (canReplace && mayBorrow(state, field, fresh, thread)) {
            return ofTest;
        }
        String name = type.getName() + "." + field;
        boolean isOneOfSeveral = type.isInstance(fresh)
                && state.constantsOfTest.values().stream()
                                .filter(type::isInstance)
                                .count()
                        > 1;
        if (state.sharedConstants.contains(field)) {
            thread.notChecked("earlier processes have shared " + name
                    + " as a constant, but it has changed. To separate them, use sim.server.");
        } else if (canReplace || isOneOfSeveral) {
            thread.notChecked(name + " may be mutable, so this process has its own object, which is not == the test's."
                    + " Create the objects that refer to it on the machine.");
        }
        return fresh;
    }

    /** Returns false if a constant is mutable and another running process already uses the test's object. */
    private boolean mayBorrow(ClassState state, String field, Object value, SimThread thread) {
        SimThread other = state.borrowers.get(field);
        if (other == null || other.hasProcessEnded()) {
            state.borrowers.put(field, thread);
            return true;
        } else if (SimThread.simulate(() -> constants.isImmutable(value))) {
            state.sharedConstants.add(field);
            return true;
        }
        return false;
    }

    /** Returns the first object that was created for an enum constant, with the field values of the given one. */
    @SuppressWarnings({"EnumOrdinal", "GetClassOnEnum"
    }) // the ordinal identifies a constant, whose own body can have fields
    private Object enumConstant(ClassState state, Enum<?> fresh) {
        if (fresh.ordinal() < state.enumConstants.size()) {
            EnumConstant first = state.enumConstants.get(fresh.ordinal());
            if (first.object() != fresh) {
                constants.graphs.redirect(fresh, first.object());
                @Nullable Object[] values = first.layout().save(fresh);
                for (int i = 0; i < values.length; i++) {
                    Object value = values[i];
                    Object earlier = first.firstValues()[i];
                    if (value != null
                            && earlier != null
                            && constants.isImmutable(value)
                            && constants.graphs.areEqual(earlier, value)) {
                        values[i] = earlier; // an immutable value keeps its identity
                    }
                }
                first.layout().restore(first.object(), values);
            }
            return first.object();
        }
        InstanceFields layout = constants.graphs.fieldsOf(fresh.getClass()).orElse(null);
        if (layout != null && fresh.ordinal() == state.enumConstants.size()) {
            state.enumConstants.add(new EnumConstant(fresh, layout, layout.save(fresh)));
        }
        return fresh;
    }

    /** See {@link dev.ariadne.sim.hook.classes.ProgramLoader#ended}. */
    void ended(Class<?> type, @Nullable Throwable thrown) {
        ClassState state = state(type);
        Copy copy = Objects.requireNonNull(state.running, "the initializer has not begun");
        SimThread thread = state.runner;
        state.swapIn(copy);
        state.running = null;
        state.runner = null;
        state.waiting.wakeAll();
        if (thread != null) {
            thread.endInitializer();
        }
        RaceHooks.report(RaceHooks.Event.END_INITIALIZER, type);
        if (thrown == null) {
            state.fields.mark(copy.owner);
            if (own != null && copy.owner != INSPECTION) {
                initialized(state, copy, thread, own);
            }
            return;
        }
        copy.hasFailed = true;
        if (thrown instanceof Gone) { // the process died, so the next user of a shared copy must start again
            state.swapOut();
            state.copies.remove(copy);
        }
        Throwables.throwIfInstanceOf(thrown, Error.class);
        throw new ExceptionInInitializerError(thrown);
    }

    private void initialized(ClassState state, Copy copy, @Nullable SimThread thread, OwnClasses ownClasses) {
        if (state.copies.size() == 1 && (thread == null || state.type.isEnum())) {
            SimThread.simulate(
                    () -> shareIfRegistered(state, copy, thread == null ? InitHooks.TEST : thread.process()));
        }
        if (!isUserCode(state)) {
            return;
        }
        copy.initial = SimThread.simulate(() -> changes.checksums(state, copy));
        Copy ofTest = state.find(InitHooks.TEST);
        if (copy.owner == InitHooks.READY) {
            if (!copy.initial.isEmpty() && !SimThread.simulate(() -> ownClasses.isTest(state.type))) {
                shared.add(state, SimThread.simulate(() -> ownClasses.isInsideTest(state.type)));
            }
        } else if (thread != null && ofTest != null) {
            for (String field : SimThread.simulate(() -> changes.changedFields(state, ofTest))) {
                if (state.borrowers.containsKey(field)) {
                    continue; // a process may have made the change
                }
                thread.notChecked("each process has fresh static state, so it does not see the test's value of "
                        + state.type.getName() + "." + field + ". If the machine needs that value, assign it there.");
            }
        }
    }

    /** Shares a class that was just initialized for the first time, if a second set of its constants would be distinguishable from the first. */
    @SuppressWarnings("EnumOrdinal") // the ordinal identifies a constant
    private void shareIfRegistered(ClassState state, Copy copy, Object initializer) {
        List<Object> registered = new ArrayList<>();
        if (state.type.isEnum()) {
            Arrays.stream(state.fields.save()).filter(state.type::isInstance).forEach(registered::add);
            if (registered.stream()
                    .anyMatch(constant -> copy.owner != InitHooks.READY
                            && ((Enum<?>) constant).ordinal() >= state.enumConstants.size())) {
                state.share(copy);
            }
        } else {
            state.constantsOfTest.forEach((field, value) -> {
                if (state.type.isInstance(value) && constants.mayBeRegistered(state.type, field, value)) {
                    registered.add(value);
                }
            });
            if (registered.size() < 2) {
                return; // a singleton is not a set of constants, and its class often holds state
            }
        }
        for (String name : constants.usedBy(state.type)) {
            ClassState table = state(name);
            Copy ofTable = table == null ? null : table.current;
            if (table != null
                    && ofTable != null
                    && ofTable.owner == initializer
                    && (table != state || !state.type.isEnum())
                    && hasTable(table, state.type, registered)) {
                table.share(ofTable);
                state.share(copy);
            }
        }
    }

    private boolean hasTable(ClassState state, Class<?> type, List<Object> registered) {
        return Arrays.stream(state.fields.save())
                .anyMatch(value -> value != null && constants.graphs.reaches(value, type, registered));
    }

    /** Returns all classes to their uninitialized state. */
    synchronized void reset() {
        own = null;
        shared.clear();
        states.values().forEach(ClassState::reset);
    }
}
