package dev.ariadne.sim.machine;

import dev.ariadne.sim.hook.Guest;
import java.util.function.Consumer;

/** Counts the operations that the machines of one run pass to the checker's {@code Recorder}, if the test uses that library. */
final class RecordedOperations {
    /** The key of the run's counter in {@link Guest#statics}. */
    static final String KEY = "recorded operations";

    static {
        Consumer<String> listener = RecordedOperations::count;
        try {
            Class.forName("dev.ariadne.checker.history.RecorderListener")
                    .getMethod("set", Consumer.class)
                    .invoke(null, listener);
        } catch (ClassNotFoundException expected) {
            // The checker is optional.
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("ariadne-checker and ariadne-sim must have the same version", e);
        }
    }

    private long invoked;
    private long succeeded;
    private long failed;

    private static void count(String event) {
        Guest guest = Guest.current();
        if (guest != null && !guest.isKilled() && guest.statics().get(KEY) instanceof RecordedOperations counter) {
            switch (event) {
                case "INVOKE" -> counter.invoked++;
                case "OK" -> counter.succeeded++;
                case "FAIL" -> counter.failed++;
                default -> {} // an operation is indeterminate from its invocation on
            }
        }
    }

    RecordedCounts counts() {
        return new RecordedCounts(invoked, succeeded, failed);
    }
}
