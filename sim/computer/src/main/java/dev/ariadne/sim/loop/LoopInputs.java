package dev.ariadne.sim.loop;

import dev.ariadne.sim.agent.bytecode.Callees.Call;
import dev.ariadne.sim.agent.bytecode.LoopSlice;
import dev.ariadne.sim.agent.bytecode.MethodFlow;
import dev.ariadne.sim.agent.bytecode.Statement;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import dev.ariadne.sim.loop.ClassFacts.StaticCell;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a slice of a loop can read, including those of the methods that it calls. A virtual call can reach each class that the code
 * instantiates or that the loop's state contains, so the inputs grow while {@link LoopState} reads that state.
 */
public final class LoopInputs {
    /** The inputs of a loop that reaches more methods are unknown. A higher value loads more classes for each long loop. */
    private static final int METHODS_MAX = 300;

    private record StaticField(Class<?> type, String name) {}

    private final ClassLoader loader;
    private final MethodFlow ownMethod;
    private final Set<String> fields = new HashSet<>();
    private final Map<StaticField, StaticCell> statics = new LinkedHashMap<>();

    /** The statements that only {@linkplain Statement#counter increment a counter}. */
    private final List<Statement> increments = new ArrayList<>();

    private final Set<String> calledJdkClasses = new HashSet<>();

    /** The names and descriptors of the called methods. */
    private final Set<String> called = new LinkedHashSet<>();

    /** The classes of the program that can have instances, and their supertypes. */
    private final Set<Class<?>> receivers = new LinkedHashSet<>();

    private final Set<MethodFlow> reached = new HashSet<>();
    private final ArrayDeque<MethodFlow> unread = new ArrayDeque<>();
    private boolean readsAnyField;
    private boolean isComplete = true;

    LoopInputs(Class<?> type, MethodFlow method, LoopSlice slice) {
        loader = type.getClassLoader();
        ownMethod = method;
        increments.addAll(slice.increments());
        slice.statements().forEach(this::add);
        addCallees();
    }

    /** Returns whether these are all inputs of the slice. */
    boolean isComplete() {
        return isComplete;
    }

    boolean includes(String field) {
        return readsAnyField || fields.contains(field);
    }

    Collection<StaticCell> statics() {
        return List.copyOf(statics.values());
    }

    /** Returns a number that grows with the inputs. */
    int size() {
        return fields.size() + statics.size() + (readsAnyField ? 1 : 0);
    }

    /** Returns whether the loop may increment a counter that is not a part of its state. Other threads can read that counter. */
    public boolean hasCounters() {
        return counters().findAny().isPresent();
    }

    private Stream<String> counters() {
        return increments.stream()
                .filter(statement -> statement.readFields.isEmpty()
                        || !statement.readFields.stream()
                                .allMatch(field ->
                                        field.isStatic() ? fields.contains(field.name()) : includes(field.name())))
                .map(Statement::counter);
    }

    /** Returns whether this loop may read a counter of another loop. */
    public boolean mayReadCountersOf(LoopInputs other) {
        return other.counters().anyMatch(counter -> includes(counter) || calledJdkClasses.contains(counter));
    }

    /** Must be called with the class of each object in the loop's state. */
    void meet(Class<?> type) {
        if (!receivers.contains(type)) {
            addReceiver(type);
            addCallees();
        }
    }

    private void addCallees() {
        while (!unread.isEmpty()) {
            for (Statement statement : unread.remove().statements) {
                if (statement.counter().isEmpty()) {
                    add(statement);
                } else {
                    increments.add(statement);
                }
            }
        }
    }

    private void add(Statement statement) {
        isComplete &= !statement.hasUnknownCall;
        for (Statement.Field field : statement.readFields) {
            if (field.isStatic()) {
                addStatic(load(field.owner()), field.name());
            } else {
                fields.add(field.name());
            }
        }
        statement.calls.forEach(this::add);
        statement.lambdas.forEach(lambda -> add(lambda.target()));
    }

    private void addStatic(@Nullable Class<?> owner, String name) {
        fields.add(name);
        if (owner != null && !ProgramLoaders.isProgram(owner)) {
            isComplete &= KnownClasses.hasKnownFields(owner); // such a field is a constant
        } else if (owner != null) {
            for (Class<?> type : ClassFacts.supertypesOf(owner)) {
                if (ClassFacts.staticsOf(type).containsKey(name)) {
                    isComplete &= statics.computeIfAbsent(
                                    new StaticField(type, name), any -> ClassFacts.staticCell(type, name))
                            != null;
                }
            }
        }
    }

    private void add(Call call) {
        Class<?> owner = load(call.owner());
        if (owner == null) {
            return;
        }
        String name = Statement.nameOf(call);
        if (name.equals("<init>")) {
            addReceiver(owner);
        } else if (called.add(call.method())) {
            List.copyOf(receivers).forEach(type -> reach(type, call.method()));
        }
        for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            if (!ProgramLoaders.isProgram(type)) {
                addJdkCall(type, name, call.method().substring(name.length()));
                break;
            } else if (reach(type, call.method())) {
                return;
            }
            isComplete &= !ClassFacts.methodsOf(type).isEmpty() || type.isInterface();
        }
        ClassFacts.supertypesOf(owner).stream().filter(Class::isInterface).forEach(type -> reach(type, call.method()));
    }

    private void addJdkCall(Class<?> owner, String name, String descriptor) {
        isComplete &= KnownClasses.isKnownCall(owner, name, descriptor);
        calledJdkClasses.add(owner.getName().replace('.', '/'));
        if (KnownClasses.accessesAnyField(owner) && !readsAnyField) {
            readsAnyField = true;
            List.copyOf(receivers).forEach(this::addPrimitiveStatics);
            List.copyOf(statics.keySet()).forEach(field -> addPrimitiveStatics(field.type));
        }
    }

    private void addPrimitiveStatics(Class<?> type) {
        ClassFacts.staticsOf(type).entrySet().stream()
                .filter(field -> field.getValue().length() == 1)
                .map(Map.Entry::getKey)
                .sorted()
                .forEach(name -> addStatic(type, name));
    }

    private void addReceiver(Class<?> type) {
        if (!ProgramLoaders.isProgram(type)) {
            return;
        }
        Set<Class<?>> supertypes = ClassFacts.supertypesOf(type);
        Set<String> callbacks = callbacksOf(supertypes);
        for (Class<?> each : supertypes) {
            if (ProgramLoaders.isProgram(each)) {
                receivers.add(each);
                ClassFacts.methodsOf(each).forEach((method, code) -> {
                    boolean isCallback = callbacks.contains(method.substring(0, method.indexOf('(')));
                    if (called.contains(method) || (isCallback && code != ownMethod)) {
                        reach(each, method);
                    }
                });
                if (readsAnyField) {
                    addPrimitiveStatics(each);
                }
            }
        }
        if (ClassFacts.isLambda(type)) {
            addLambda(type);
        }
    }

    /** Returns the methods that the JDK can call on an object, such as {@code compareTo}. Another thread calls {@code run}, unless the loop does. */
    private static Set<String> callbacksOf(Set<Class<?>> supertypes) {
        Set<String> names = new HashSet<>();
        supertypes.stream()
                .filter(type -> !ProgramLoaders.isProgram(type))
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .map(Method::getName)
                .forEach(names::add);
        names.remove("run");
        return names;
    }

    /** The class of a lambda does not show its target, so this method adds each lambda of the same shape in the class that has created it. */
    private void addLambda(Class<?> type) {
        Class<?> creator = load(type.getName().substring(0, type.getName().indexOf("$$Lambda")));
        int captured = ClassFacts.layoutOf(type).others().size();
        List<String> interfaces = Arrays.stream(type.getInterfaces())
                .map(each -> each.getName().replace('.', '/'))
                .toList();
        List<Statement.Lambda> candidates = new ArrayList<>();
        if (creator != null) {
            ClassFacts.methodsOf(creator).values().stream()
                    .flatMap(method -> method.statements.stream())
                    .flatMap(statement -> statement.lambdas.stream())
                    .filter(lambda -> lambda.captured() == captured && interfaces.contains(lambda.type()))
                    .forEach(candidates::add);
        }
        isComplete &= !candidates.isEmpty();
        candidates.forEach(lambda -> add(lambda.target()));
    }

    /** Returns whether the class declares the method. */
    private boolean reach(Class<?> type, String method) {
        MethodFlow code = ClassFacts.methodsOf(type).get(method);
        if (code != null && reached.size() >= METHODS_MAX) {
            isComplete = false;
        } else if (code != null && reached.add(code)) {
            unread.add(code);
        }
        return code != null;
    }

    private @Nullable Class<?> load(String name) {
        try {
            return Class.forName(name.replace('/', '.'), false, loader);
        } catch (ClassNotFoundException | LinkageError missing) {
            isComplete = false;
            return null;
        }
    }
}
