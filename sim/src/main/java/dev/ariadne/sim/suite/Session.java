package dev.ariadne.sim.suite;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * The state of one launcher session. Surefire discovers all test classes, and then executes each of them separately. The budget of a hunt and the
 * summary must span all those executions.
 */
public final class Session implements LauncherSessionListener {
    private static final ThreadLocal<Deque<Session>> OPEN = ThreadLocal.withInitial(ArrayDeque::new);

    /** The roots of all discoveries. The build's filters remove tests from them after each discovery. */
    final List<TestDescriptor> discovered = new ArrayList<>();

    /** The tests of the hunt that have not been reported yet. */
    final Map<ExistingTest, Examination> hunted = new HashMap<>();

    final Summary summary = new Summary();
    boolean hasHunted;

    private final Map<String, List<String>> idsByName = new HashMap<>();

    /** Called by the service loader. */
    public Session() {}

    /** Returns the innermost session of this thread, if its launcher notifies listeners. */
    static Optional<Session> current() {
        return Optional.ofNullable(OPEN.get().peek());
    }

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        OPEN.get().push(this);
    }

    @Override
    public void launcherSessionClosed(LauncherSession session) {
        OPEN.get().remove(this);
        summary.publish();
    }

    /** Returns the position of a test among the tests with the same name, from 1. */
    int numberOf(String name, String id) {
        List<String> ids = idsByName.computeIfAbsent(name, any -> new ArrayList<>());
        if (!ids.contains(id)) {
            ids.add(id);
        }
        return ids.indexOf(id) + 1;
    }
}
