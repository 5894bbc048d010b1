package dev.ariadne.sim.check;

import dev.ariadne.sim.thread.SimThread;
import java.util.ArrayList;
import java.util.List;

/**
 * The failed assertions that have ended threads with handlers. A handler may pass an assertion to the test's own thread, as Awaitility's does. The
 * test then fails or expects it. Any other assertion is reported at the end of the test.
 */
final class HandledAssertions {
    private record Handled(SimThread thread, Throwable assertion, String detail, String note) {}

    private final List<Handled> unseen = new ArrayList<>();

    void add(SimThread thread, Throwable assertion, String detail, String note) {
        unseen.add(new Handled(thread, assertion, detail, note));
    }

    boolean isEmpty() {
        return unseen.isEmpty();
    }

    /** Must be called when a method of the test catches an exception, or lets it escape. */
    @SuppressWarnings("ReferenceEquality") // the program can override equals
    void reaches(SimThread current, Throwable thrown) {
        unseen.removeIf(each -> each.thread != current
                && ProgrammingErrors.chain(thrown).stream().anyMatch(cause -> cause == each.assertion));
    }

    void report(Alarms alarms) {
        for (Handled each : unseen) {
            if (alarms.end() != null) { // the other failure may be a consequence
                alarms.remarks.note(each.note);
            }
            alarms.survive(FailureType.UNCAUGHT.label, each.detail, each.assertion);
        }
        unseen.clear();
    }
}
