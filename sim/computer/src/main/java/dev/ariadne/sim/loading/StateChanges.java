package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.bytecode.MethodCode;
import dev.ariadne.sim.hook.classes.ClassShape;
import dev.ariadne.sim.hook.classes.InitHooks;
import dev.ariadne.sim.loading.ClassState.Copy;
import dev.ariadne.sim.thread.SimThread;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the changes that the test or a process has made to its copy of a class of the project, and reports those that a reader cannot see. */
final class StateChanges {
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final ClassSource classes;
    private final ObjectGraphs graphs;
    private final Map<Class<?>, Boolean> ofProject = new HashMap<>();

    /** The names of the fields that a method accesses, by the method's class, name and descriptor. */
    private final Map<String, Set<String>> accesses = new HashMap<>();

    StateChanges(ClassSource classes, ObjectGraphs graphs) {
        this.classes = classes;
        this.graphs = graphs;
    }

    /** Returns a checksum of the contents of each field. */
    Map<String, Long> checksums(ClassState state, Copy copy) {
        Map<String, Long> sums = new LinkedHashMap<>();
        state.values(copy).forEach((field, values) -> sums.put(field, graphs.checksum(values, this::isOfProject)));
        return sums;
    }

    synchronized boolean isOfProject(Class<?> type) {
        return ofProject.computeIfAbsent(
                type, any -> type.getClassLoader() instanceof ProgramSpace && classes.isUserCode(sourceName(type)));
    }

    /** Returns the internal name of a class. For a lambda, it returns the name of the class that has created the lambda. */
    private static String sourceName(Class<?> type) {
        return Constants.nameOf(type.isHidden() ? type.getNestHost() : type);
    }

    /** Returns the fields whose contents have changed since the end of a copy's initializer. */
    List<String> changedFields(ClassState state, Copy copy) {
        if (copy.initial.isEmpty()) {
            return List.of();
        }
        Map<String, Long> now = checksums(state, copy);
        return copy.initial.keySet().stream()
                .filter(field -> !Objects.equals(copy.initial.get(field), now.get(field)))
                .toList();
    }

    /** Returns the fields that another process has changed, and that the test misses when it sees the given copy. */
    List<Hidden> hiddenBy(ClassState state, Copy visible) {
        List<Hidden> hidden = new ArrayList<>();
        Map<String, Long> seen = checksums(state, visible);
        for (Copy copy : state.copies) {
            if (copy != visible && copy.initializer != null && copy.owner != InitHooks.READY) {
                Map<String, Long> now = checksums(state, copy);
                for (String field : changedFields(state, copy)) {
                    hidden.add(new Hidden(field, copy.initializer, !Objects.equals(now.get(field), seen.get(field))));
                }
            }
        }
        return hidden;
    }

    /** @param differs whether the visible copy has other contents */
    record Hidden(String field, SimThread ofProcess, boolean differs) {}

    /**
     * Reports the hidden changes of the fields that the calling method of the test accesses.
     *
     * @param mayCollectResults whether the class may be a helper of the test, so that a missed change can be a missed violation
     */
    void reportRead(Class<?> type, List<Hidden> hidden, boolean mayCollectResults) {
        Set<String> read = WALKER.walk(frames -> frames.filter(
                                frame -> frame.getDeclaringClass().getClassLoader() == type.getClassLoader()
                                        && !frame.getMethodName().startsWith(ClassShape.GENERATED))
                        .findFirst())
                .map(this::fieldsOf)
                .orElse(Set.of());
        for (Hidden change : hidden) {
            if (read.contains(change.field)) {
                String text = "each process has its own copy of " + type.getName() + "." + change.field
                        + ", and the test sees only the copy that was used last."
                        + " Collect results in a field of the test class, or read the field on its machine.";
                if (mayCollectResults && change.differs) {
                    throw new IllegalStateException("The test misses a change by "
                            + change.ofProcess.owner().name() + ": " + type.getSimpleName()
                            + " or its enclosing class uses files, so " + text);
                }
                change.ofProcess.owner().notChecked(text);
            }
        }
    }

    private synchronized Set<String> fieldsOf(StackFrame frame) {
        String method = frame.getMethodName() + frame.getDescriptor();
        return accesses.computeIfAbsent(
                frame.getClassName() + "." + method,
                any -> classes
                        .file(frame.getClassName().replace('.', '/'))
                        .map(file -> MethodCode.of(file.bytes()).get(method))
                        .stream()
                        .flatMap(code -> code.instructions.stream())
                        .flatMap(instruction -> Optional.ofNullable(instruction.field).stream())
                        .map(MethodCode.Field::name)
                        .collect(Collectors.toSet()));
    }
}
