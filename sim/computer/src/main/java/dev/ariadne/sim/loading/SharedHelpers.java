package dev.ariadne.sim.loading;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The classes of the project whose static state the test and all processes share, apart from the test classes. That state survives a restart.
 *
 * <p>{@link OwnClasses} cannot see that a class writes files through an interface. Such a class can be a store with injected I/O, or a helper that
 * records the result of a callback. The first needs fresh state and the second needs its old state, so a restart rejects the test.
 */
final class SharedHelpers {
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** A store writes early in a run, and a search of the stack at every write would slow a long run down. */
    private static final int SEARCHES_MAX = 200;

    private final StateChanges changes;
    private final List<Helper> helpers = new ArrayList<>();
    private int searches;

    private static final class Helper {
        final ClassState state;
        final boolean isInsideTest;
        boolean changesFiles;

        Helper(ClassState state, boolean isInsideTest) {
            this.state = state;
            this.isInsideTest = isInsideTest;
        }
    }

    SharedHelpers(StateChanges changes) {
        this.changes = changes;
    }

    void add(ClassState state, boolean isInsideTest) {
        helpers.add(new Helper(state, isInsideTest));
    }

    /** Must be called on a thread that is changing a file. */
    void fileChanges() {
        if (helpers.isEmpty() || searches >= SEARCHES_MAX) {
            return;
        }
        searches++;
        Set<Class<?>> callers =
                WALKER.walk(frames -> frames.map(StackFrame::getDeclaringClass).collect(Collectors.toSet()));
        for (Helper helper : helpers) {
            Class<?> type = helper.state.type;
            // The class can also be the holder of its enclosing class's state.
            helper.changesFiles |=
                    callers.contains(type) || (!helper.isInsideTest && callers.contains(type.getNestHost()));
        }
    }

    /**
     * Returns a changed field of each class, for a process that inherits those fields. Apart from enums, the classes inside a test are meant to be
     * shared.
     *
     * @throws IllegalStateException if such a class has changed a file
     */
    Map<Class<?>, String> inherit() {
        Map<Class<?>, String> changed = new LinkedHashMap<>();
        for (Helper helper : helpers) {
            ClassState state = helper.state;
            if (helper.isInsideTest && !helper.changesFiles && !state.type.isEnum()) {
                continue;
            }
            for (String field : changes.changedFields(state, state.copies.get(0))) {
                if (helper.changesFiles) {
                    throw new IllegalStateException(state.type.getName() + "." + field
                            + " would keep its value in a restart, although its class takes part in writing files."
                            + " If that class is code under test, move it to the main sources, or pass a main class"
                            + " to sim.server. If the field collects results, move the field to the test class.");
                }
                changed.putIfAbsent(state.type, field);
            }
        }
        return changed;
    }

    void clear() {
        helpers.clear();
        searches = 0;
    }
}
