package dev.ariadne.sim.debug;

import dev.ariadne.sim.agent.probe.CollectionCalls;
import dev.ariadne.sim.agent.probe.Probes;
import dev.ariadne.sim.agent.probe.Watched;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Inspection;
import dev.ariadne.sim.hook.VariableHooks;
import dev.ariadne.sim.thread.Stacks;
import dev.ariadne.sim.world.Trace;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the writes of one field or map entry during a run. A write is an assignment, a call that can change the collection or atomic in the field, or
 * a change through a field updater. A change by other means is reported when the program next uses the field.
 */
public final class WriteLog extends ObservedRun implements VariableHooks.Listener {
    /** Objects are found by a linear search, because a map would assign identity hashes. An object that was not used for longer gets a new number. */
    private static final int OBJECTS_MAX = 10_000;

    /** A call nearly always follows the read of its receiver, so only the most recently used objects are searched for it. */
    private static final int RECENT_OBJECTS = 256;

    /**
     * @param actor the time, the machine and the thread
     * @param stack the innermost frame first
     */
    public record Write(String actor, String change, List<StackTraceElement> stack) {}

    private final FieldRequest request;
    private final Consumer<Write> output;
    private final ProgramFields fields = new ProgramFields();

    /** The most recently used object is first. */
    private final ArrayDeque<WatchedField> watched = new ArrayDeque<>();

    private int objects;
    private long writes;

    public WriteLog(FieldRequest request, Consumer<Write> output) {
        this.request = request;
        this.output = output;
    }

    /** See {@link #perform}. */
    public <T> T record(Function<Supplier<Trace>, T> run) {
        VariableHooks.add(this);
        try {
            return perform(run);
        } finally {
            VariableHooks.remove(this);
        }
    }

    @Override
    Probes probes() {
        return Probes.of(new Watched.Fields(request.field()));
    }

    @Override
    public boolean begin() {
        return observesCurrentThread() && !Inspection.isActive() && Inspection.begin();
    }

    @Override
    public void end() {
        Inspection.end();
    }

    @Override
    public void reads(@Nullable Object owner, Class<?> type, String name, String place) {
        inspect(owner, type, this::checkUnobserved);
    }

    @Override
    public void wrote(@Nullable Object owner, Class<?> type, String name, String place) {
        inspect(owner, type, (field, value, isStatic) -> {
            if (field.update(value, writes) || request.key() == null) {
                report(
                        field,
                        request.key() == null
                                ? " = " + field.describe()
                                : " is " + field.describe() + " in a newly assigned map");
            }
        });
    }

    @Override
    public void calls(Object receiver, String method, @Nullable Object[] arguments, String place) {
        if (isUpdater(receiver) && arguments.length > 0 && arguments[0] != null) {
            inspect(arguments[0], arguments[0].getClass(), this::checkUnobserved);
        } else if (CollectionCalls.changes(method)) {
            reachedThrough(receiver).forEach(field -> field.calls++);
        }
    }

    @Override
    public void returned(@Nullable Object result, Object receiver, String method, @Nullable Object[] arguments) {
        if (isUpdater(receiver) && arguments.length > 0 && arguments[0] != null) {
            inspect(arguments[0], arguments[0].getClass(), (field, value, isStatic) -> {
                if (field.update(value, writes)) {
                    report(field, " = " + field.describe() + ", by " + method);
                }
            });
            return;
        }
        boolean isReported = false;
        for (WatchedField field : reachedThrough(receiver)) {
            if (CollectionCalls.changes(method)) {
                field.calls = Math.max(0, field.calls - 1);
                boolean isTarget = field.isTargetOf(receiver, arguments);
                boolean isOtherKey =
                        !isTarget && receiver instanceof Map && arguments.length > 0 && !method.endsWith("All");
                boolean hasChanged = !(isOtherKey && field.isLarge(field.value())) && update(field, field.value());
                if ((isTarget || hasChanged) && !isReported) {
                    isReported = true;
                    report(field, " is " + field.describe() + " after " + describeCall(method, arguments, result));
                }
            } else if (result != null) {
                field.addView(result);
            }
        }
    }

    private boolean update(WatchedField field, @Nullable Object value) {
        try {
            return field.update(value, writes);
        } catch (RuntimeException inUseByAnotherThread) {
            return false;
        }
    }

    private static boolean isUpdater(Object receiver) {
        return receiver instanceof VarHandle || receiver.getClass().getName().matches("java\\.util\\..*FieldUpdater.*");
    }

    private List<WatchedField> reachedThrough(Object receiver) {
        boolean isContainer = receiver instanceof Collection
                || receiver instanceof Map
                || receiver instanceof Iterator
                || PortableValues.isContainer(receiver);
        return watched.stream()
                .limit(isContainer ? RECENT_OBJECTS : 0)
                .filter(field -> field.isReachedThrough(receiver))
                .toList();
    }

    /** A static field that the test shares with its machines is watched once for each process, so another process may have made the write. */
    private void checkUnobserved(WatchedField field, @Nullable Object value, boolean isStatic) {
        boolean isCertain = field.updatedAt >= 0 && field.calls == 0 && (!isStatic || field.updatedAt == writes);
        if ((field.updatedAt < 0 || !field.isLarge(value)) && update(field, value) && isCertain) {
            report(
                    field,
                    " is " + field.describe()
                            + " at this read, after a write that Ariadne cannot see, such as one by reflection");
        }
    }

    private interface Inspector {
        void accept(WatchedField field, @Nullable Object value, boolean isStatic);
    }

    private void inspect(@Nullable Object owner, Class<?> type, Inspector inspector) {
        Field field = fields.find(type, request.field());
        if (field == null || !request.namesClass(field.getDeclaringClass().getName())) {
            return;
        }
        boolean isStatic = Modifier.isStatic(field.getModifiers());
        Guest guest = Inspection.inspected();
        Object holder = !isStatic ? owner : guest == null ? this : guest.process();
        if (holder != null) {
            try {
                inspector.accept(
                        find(holder, isStatic ? field.getDeclaringClass() : null),
                        ProgramFields.read(field, owner),
                        isStatic);
            } catch (RuntimeException inUseByAnotherThread) {
                // The program must not see an exception of the inspection.
            }
        }
    }

    /** @param declaring the class of a static field, or else null */
    private WatchedField find(Object holder, @Nullable Class<?> declaring) {
        WatchedField found = null;
        for (Iterator<WatchedField> all = watched.iterator(); found == null && all.hasNext(); ) {
            WatchedField next = all.next();
            if (next.belongsTo(holder)) {
                all.remove();
                found = next;
            }
        }
        if (found == null) {
            String object = declaring == null ? simpleName(holder.getClass()) + "#" + ++objects : simpleName(declaring);
            found = new WatchedField(
                    new FieldRequest(object, request.field(), request.key()).toString(), holder, request.key());
        }
        watched.addFirst(found);
        if (watched.size() > OBJECTS_MAX) {
            watched.removeLast();
        }
        return found;
    }

    private static String simpleName(Class<?> type) {
        return type.getName().substring(type.getName().lastIndexOf('.') + 1);
    }

    private static String describeCall(String method, @Nullable Object[] arguments, @Nullable Object result) {
        return Stream.of(arguments).map(WriteLog::describe).collect(Collectors.joining(", ", method + "(", ")"))
                + (result == Void.class ? "" : " returned " + describe(result));
    }

    private static String describe(@Nullable Object value) {
        return value != null && value.getClass().isHidden() ? "<lambda>" : Values.orError(() -> Values.detailed(value));
    }

    private void report(WatchedField field, String change) {
        field.updatedAt = ++writes;
        output.accept(new Write(actor(), oneLine(field.name + change), stack()));
    }

    /** Returns the stack without the frames of the simulator, of the test's launcher and of the JDK's thread. */
    private static List<StackTraceElement> stack() {
        List<StackTraceElement> frames = Stream.of(new Throwable().getStackTrace())
                .takeWhile(frame -> !frame.getClassName().startsWith("org.junit."))
                .filter(frame ->
                        frame.getLineNumber() >= 0 || !frame.getMethodName().startsWith("$ariadne$"))
                .filter(frame -> !frame.getClassName().startsWith("dev.ariadne.sim."))
                .toList();
        int end = frames.size();
        while (end > 1 && !Stacks.isOfProgram(frames.get(end - 1))) {
            end--;
        }
        return frames.subList(0, end).stream()
                .map(frame -> new StackTraceElement(
                        frame.getClassName(),
                        frame.getMethodName().startsWith("$ariadne$") ? "<clinit>" : frame.getMethodName(),
                        frame.getFileName(),
                        frame.getLineNumber()))
                .toList();
    }

    @Override
    public void line(int probe, Class<?> owner, String names, @Nullable Object[] values) {}
}
