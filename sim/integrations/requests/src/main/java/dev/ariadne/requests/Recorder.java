package dev.ariadne.requests;

import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import dev.ariadne.sim.suite.requests.Call;
import dev.ariadne.sim.suite.requests.CallId;
import dev.ariadne.sim.suite.requests.Conclusion;
import dev.ariadne.sim.suite.requests.RequestRun;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Records the write requests of one service, and explores the selected ones at the end of their test. */
public final class Recorder {
    /** The calls of the current test, to all services of the process. */
    private static final List<Recorded> CALLS = new CopyOnWriteArrayList<>();

    private final RequestRun run;
    private final Service service;

    /** @param before null unless the search has selected the call */
    private record Recorded(
            Recorder recorder,
            CallId id,
            Request request,
            @Nullable Snapshot before) {}

    /** @param run exists only on a simulated machine, so nothing is ever recorded or replayed on a plain JVM */
    public Recorder(RequestRun run, Service service) {
        this.run = run;
        this.service = service;
    }

    /** Returns whether the current thread is already handling a recorded or a replayed request. */
    public static boolean isInRequest() {
        return Execution.current() != null;
    }

    /** Lists the write endpoints of the service. */
    public void declare(List<String> endpoints) {
        run.declare(endpoints);
    }

    /** Notes a call that cannot be replayed. */
    public void skip(String endpoint, Call.Obstacle obstacle) {
        run.observe(new Call(run.nextCallOf(endpoint), obstacle, List.of()));
    }

    /** @param handler handles the request, and returns the status of its response */
    public void record(Request request, Callable<Integer> handler) throws Exception {
        CallId id = run.nextCallOf(request.endpoint());
        boolean rollsBack = service.isInTransaction();
        Snapshot before = !rollsBack && run.isSelected(id) ? readRows(id) : null;
        Execution original = new Execution(Execution.Intervention.NONE, /* keepsStacks= */ false);
        try {
            original.perform(handler);
        } finally {
            List<String> writes = original.statements.stream()
                    .filter(Statement::writes)
                    .map(Statement::sql)
                    .distinct()
                    .toList();
            run.observe(new Call(id, obstacleOf(original, rollsBack), writes));
            CALLS.add(new Recorded(this, id, request, original.isAcknowledged() ? before : null));
        }
    }

    private static Call.Obstacle obstacleOf(Execution original, boolean rollsBack) {
        if (!original.isAcknowledged()) {
            return Call.Obstacle.REJECTED;
        } else if (rollsBack) {
            return Call.Obstacle.ROLLED_BACK;
        }
        return original.commits().isEmpty() ? Call.Obstacle.NO_WRITE : Call.Obstacle.NONE;
    }

    private @Nullable Snapshot readRows(CallId id) {
        try {
            return new Snapshot(Database.allOf(service.dataSources()));
        } catch (NotCheckableException e) {
            run.conclude(Conclusion.notChecked(id, String.valueOf(e.getMessage())));
        } catch (SQLException | RuntimeException e) {
            run.conclude(Conclusion.notChecked(id, "The rows cannot be read: " + e));
        }
        return null;
    }

    /** Explores the selected calls of the test that has just ended. The calls of a test with an open transaction wait for the next invocation. */
    public static void endTest() throws InterruptedException {
        List<Recorded> calls = new ArrayList<>(CALLS);
        if (calls.stream().anyMatch(call -> call.recorder.service.isInTransaction())) {
            return;
        }
        CALLS.clear();
        for (int index = 0; index < calls.size(); index++) {
            Recorded call = calls.get(index);
            while (call.before != null && call.recorder.run.begin(call.id)) {
                call.recorder.explore(call, call.before, neighboursOf(calls, index));
            }
        }
    }

    /** Returns the other requests to the same service, the nearest first. A later request precedes an earlier one, which has already had its effect. */
    private static List<Request> neighboursOf(List<Recorded> calls, int own) {
        return IntStream.range(0, calls.size())
                .filter(index -> index != own && calls.get(index).recorder.equals(calls.get(own).recorder))
                .boxed()
                .sorted(Comparator.comparing((Integer index) -> index < own)
                        .thenComparing(index -> Math.abs(index - own)))
                .map(index -> calls.get(index).request)
                .toList();
    }

    private void explore(Recorded call, Snapshot before, List<Request> neighbours) throws InterruptedException {
        Conclusion conclusion;
        try {
            Snapshot end = before.readAgain();
            try {
                Bench bench = new Bench(run, service, before);
                conclusion = new Explorer(run, call.id, call.request, bench).explore(neighbours);
            } finally {
                end.restore(); // later tests may need the rows of this one
                service.clearCaches();
            }
        } catch (NotCheckableException e) {
            conclusion = Conclusion.notChecked(call.id, String.valueOf(e.getMessage()));
        } catch (SQLException | RuntimeException e) {
            conclusion = Conclusion.notChecked(call.id, "The rows or the caches cannot be restored: " + e);
        }
        run.conclude(conclusion);
    }
}
