package dev.ariadne.sim.workload.http;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Operation.Outcome;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Request;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.checks.Acknowledgements;
import dev.ariadne.sim.workload.checks.Acknowledgements.Verdict;
import dev.ariadne.sim.workload.checks.RequestSender;
import dev.ariadne.sim.workload.http.ScriptRunner.Judged;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sends the requests of a script one by one, for the check of effects. */
record ScriptSender(ScriptRunner runner, Acknowledgements acknowledgements) implements RequestSender {
    @Override
    public List<Request> requests() {
        List<ScriptRequest> all = runner.script.requests;
        List<Request> requests = new ArrayList<>();
        for (int step = 0; step < all.size(); step++) {
            String name = all.get(step).toString();
            boolean isAmbiguous =
                    all.stream().filter(each -> each.toString().equals(name)).count() > 1;
            Set<String> used = runner.script.namesUsedBy(all.get(step));
            requests.add(new Request(
                    name + (isAmbiguous ? " (request " + (step + 1) + ")" : ""),
                    all.get(step).isWrite(),
                    Orders.upTo(step).stream()
                            .filter(earlier ->
                                    !Collections.disjoint(all.get(earlier).saves(), used))
                            .collect(Collectors.toSet())));
        }
        return List.copyOf(requests);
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
    public void send(Operation operation, Attempt attempt, boolean isInOrder) throws IOException, InterruptedException {
        ScriptRequest request = runner.script.requests.get(attempt.step);
        HttpSession session = runner.sessionOf(operation.id);
        requireSavedValues(request, session, attempt);
        try {
            if (isInOrder) {
                runner.sendInOrder(
                        operation.id, attempt.step, response -> record(request, response, operation, attempt));
                return;
            }
            Judged judged = runner.sendOutOfOrder(
                    operation.id, attempt.step, response -> record(request, response, operation, attempt));
            // A repetition must not replace the saved key of the entity.
            boolean isFirstSuccess = (attempt.isAcknowledged() || judged.verdict() == Verdict.REPETITION)
                    && SimThread.simulate(() -> operation.attempts().stream()
                            .noneMatch(each ->
                                    each.step == attempt.step && !each.equals(attempt) && each.isAcknowledged()));
            if (isFirstSuccess && request.check(judged.response(), session).isEmpty() && !operation.isRace) {
                runner.acknowledged(operation.id, attempt.step);
            }
            if (!attempt.isAcknowledged()) {
                throw runner.failureOf(request, judged);
            }
        } finally {
            SimThread.simulate(() -> operation.saved.putAll(session.savedValues()));
        }
    }

    @Override
    public void read(Operation operation, Attempt attempt) throws IOException, InterruptedException {
        ScriptRequest request = runner.script.requests.get(attempt.step);
        requireSavedValues(request, runner.sessionOf(operation.id), attempt);
        runner.sendOutOfOrder(operation.id, attempt.step, response -> record(request, response, operation, attempt));
    }

    @Override
    public void logInAgain() throws InterruptedException {
        runner.logInAfterRestart();
    }

    private void requireSavedValues(ScriptRequest request, HttpSession session, Attempt attempt) throws IOException {
        if (!SimThread.simulate(
                () -> session.hasSaved(Sets.difference(runner.script.namesUsedBy(request), Placeholders.BUILT_IN)))) {
            attempt.outcome = Outcome.NOT_SENT;
            attempt.result = "was not sent";
            throw new IOException(request + " lacks a saved value.");
        }
    }

    @Override
    public void forgetOperations() {
        runner.forgetOperations();
    }

    private Verdict record(ScriptRequest request, Response response, Operation operation, Attempt attempt) {
        if (operation.isPriming) {
            attempt.wholeResponse = SimThread.simulate(response::wholeText);
        }
        attempt.body = response.body();
        int status = response.status();
        attempt.outcome =
                request.accepts(status) ? Outcome.ACKNOWLEDGED : status / 100 == 4 ? Outcome.REJECTED : Outcome.FAILED;
        attempt.result = response.diversion() == null ? "returned " + status : "was redirected";
        // Only an expectation says how a success looks. A saved member may be part of an error too.
        boolean isExpected = request.isWrite()
                && request.expectsContent
                && runner.sessionOf(operation.id).wouldPass(request, response);
        return SimThread.simulate(() -> acknowledgements.apply(operation, attempt, isExpected));
    }
}
