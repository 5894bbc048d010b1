package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Operation.Outcome;
import dev.ariadne.sim.effects.rows.Request;
import dev.ariadne.sim.thread.SimThread;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sends single requests of a workload's operation, for the check of effects. */
public interface RequestSender {
    List<Request> requests();

    /** Returns the values that all operations use. */
    Map<String, String> constants();

    /** Returns an exception with the stack of the test's line that declares a request, if there is such a line. */
    Optional<Throwable> declarationOf(int step);

    /**
     * Sends a request, and records its result in the attempt. Throws unless the request is acknowledged.
     *
     * @param isInOrder whether this is the first attempt after all earlier requests, to which the test's expectations apply
     */
    void send(Operation operation, Attempt attempt, boolean isInOrder) throws Exception;

    /** Sends a read without checking its response or saving its values, and records its result in the attempt. */
    void read(Operation operation, Attempt attempt) throws Exception;

    /** Repeats the logins, if there are any. */
    default void logInAgain() throws InterruptedException {}

    /** Excludes the operations so far from the final requests. */
    default void forgetOperations() {}

    /** The operation as the test has written it. */
    interface Code {
        void run(String id) throws Exception;
    }

    /** An operation in Java is one request. */
    record OfJava(String workload, Code code) implements RequestSender {
        @Override
        public List<Request> requests() {
            return List.of(new Request("the operation of " + workload, /* isWrite= */ true, Set.of()));
        }

        @Override
        public Map<String, String> constants() {
            return Map.of();
        }

        @Override
        public Optional<Throwable> declarationOf(int step) {
            return Optional.empty();
        }

        @Override
        public void read(Operation operation, Attempt attempt) {
            throw new IllegalStateException("An operation in Java has no reads.");
        }

        @Override
        public void send(Operation operation, Attempt attempt, boolean isInOrder) throws Exception {
            try {
                code.run(operation.id);
                attempt.outcome = Outcome.ACKNOWLEDGED;
                attempt.result = "returned";
            } catch (Exception | AssertionError e) {
                attempt.result =
                        SimThread.simulate(() -> "threw " + e.getClass().getSimpleName());
                throw e;
            }
        }
    }
}
