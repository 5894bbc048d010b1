package dev.ariadne.sim.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.NullMarked;

/** Records the calls of the fixtures. Machines share the classes of this package with the real JVM, so all runs write to one journal. */
@NullMarked
public final class Journal {
    private static final Queue<Call> CALLS = new ConcurrentLinkedQueue<>();

    /**
     * @param callback the name of the method, such as {@code beforeEach}
     * @param receiver the class that declares the method, and the instance on which it was called
     */
    public record Call(String fixture, String callback, String receiver, boolean isSimulated) {
        @Override
        public String toString() {
            return callback + "(" + receiver + ")";
        }
    }

    private Journal() {}

    public static void record(String fixture, String callback, String receiver) {
        boolean isSimulated = "ariadne".equals(System.getProperty("user.name"))
                || StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getClassName().endsWith(".harness.Simulator")));
        CALLS.add(new Call(fixture, callback, receiver, isSimulated));
    }

    /** Returns the calls so far, and empties the journal. */
    public static List<Call> take() {
        List<Call> calls = new ArrayList<>(CALLS);
        CALLS.clear();
        return calls;
    }
}
