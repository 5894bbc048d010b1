package dev.ariadne.sim.workload;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import dev.ariadne.sim.effects.Operation;
import dev.ariadne.sim.effects.Operation.Attempt;
import dev.ariadne.sim.effects.Operation.Outcome;
import dev.ariadne.sim.effects.Orders;
import dev.ariadne.sim.effects.Request;
import dev.ariadne.sim.thread.SimThread;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Sends single requests of a workload's operation, for the check of effects. */
sealed interface RequestSender {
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

    /** An operation in Java is one request. */
    record OfJava(Workload workload, Workload.Operation code) implements RequestSender {
        @Override
        public List<Request> requests() {
            return List.of(new Request("the operation of " + workload.name, /* isWrite= */ true, Set.of()));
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

    record OfScript(ScriptRunner runner) implements RequestSender {
        @Override
        public List<Request> requests() {
            List<ScriptRequest> all = runner.script.requests;
            return IntStream.range(0, all.size())
                    .mapToObj(step -> new Request(
                            all.get(step)
                                    + (all.stream()
                                                            .filter(each -> each.toString()
                                                                    .equals(all.get(step)
                                                                            .toString()))
                                                            .count()
                                                    > 1
                                            ? " (request " + (step + 1) + ")"
                                            : ""),
                            all.get(step).isWrite(),
                            Orders.upTo(step).stream()
                                    .filter(earlier -> !Collections.disjoint(
                                            all.get(earlier).saves(),
                                            all.get(step).uses()))
                                    .collect(Collectors.toSet())))
                    .toList();
        }

        @Override
        public Map<String, String> constants() {
            Map<String, String> constants = new TreeMap<>();
            runner.script.requests.forEach(request -> Splitter.onPattern("[^\\w-]+")
                    .split(request.path + " " + request.body)
                    .forEach(word -> constants.put(word, word)));
            runner.sharedValues().forEach((name, value) -> constants.put("{" + name + "}", value));
            return constants;
        }

        @Override
        public Optional<Throwable> declarationOf(int step) {
            return Optional.of(runner.script.requests.get(step).declaration);
        }

        @Override
        public void send(Operation operation, Attempt attempt, boolean isInOrder)
                throws IOException, InterruptedException {
            ScriptRequest request = runner.script.requests.get(attempt.step);
            HttpSession session = runner.sessionOf(operation.id);
            if (!SimThread.simulate(() -> session.hasSaved(Sets.difference(request.uses(), Placeholders.BUILT_IN)))) {
                attempt.outcome = Outcome.NOT_SENT;
                attempt.result = "was not sent";
                throw new IOException(request + " lacks a saved value.");
            }
            try {
                if (isInOrder) {
                    runner.sendInOrder(operation.id, attempt.step, response -> record(request, response, attempt));
                    return;
                }
                Response response = runner.sendOutOfOrder(operation.id, attempt.step);
                // A repetition must not replace the saved key of the entity.
                boolean isFirstSuccess = SimThread.simulate(() -> operation.attempts().stream()
                        .noneMatch(each -> each.step == attempt.step && each.isAcknowledged()));
                record(request, response, attempt);
                if (!attempt.isAcknowledged()) {
                    throw new IOException(response.toString());
                } else if (isFirstSuccess && request.check(response, session).isEmpty() && !operation.isRace) {
                    runner.acknowledged(operation.id, attempt.step);
                }
            } finally {
                SimThread.simulate(() -> operation.saved.putAll(session.savedValues()));
            }
        }

        private static void record(ScriptRequest request, Response response, Attempt attempt) {
            int status = response.status();
            attempt.outcome = request.accepts(status)
                    ? Outcome.ACKNOWLEDGED
                    : status / 100 == 4 ? Outcome.REJECTED : Outcome.FAILED;
            attempt.result = response.diversion() == null ? "returned " + status : "was redirected";
        }
    }
}
