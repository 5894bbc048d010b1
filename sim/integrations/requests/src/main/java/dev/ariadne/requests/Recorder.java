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
import java.util.Set;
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

    /** @param selected null unless the search has selected the call */
    private record Recorded(
            Recorder recorder,
            CallId id,
            Request request,
            @Nullable Selected selected) {}

    /** Supplies the rows before a call, or says why they are not available. */
    private interface Start {
        Snapshot rows() throws NotCheckableException;
    }

    /** @param urls the databases that the thread of the original request has used */
    private record Selected(Start start, Set<String> urls) {}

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
        Start start = run.isSelected(id) ? readRows() : null;
        ConnectionUsage.takeUrls();
        Execution original = new Execution();
        try {
            original.perform(handler);
        } finally {
            List<String> writes = original.statements.stream()
                    .filter(Statement::writes)
                    .map(Statement::sql)
                    .distinct()
                    .toList();
            Set<String> urls = ConnectionUsage.takeUrls();
            Call.Obstacle obstacle = obstacleOf(original);
            run.observe(new Call(id, obstacle, writes));
            CALLS.add(new Recorded(
                    this,
                    id,
                    request,
                    start != null && obstacle == Call.Obstacle.NONE ? new Selected(start, urls) : null));
        }
    }

    /** Only a replay shows whether a call writes. It may write through a query, in another thread, or at a commit that its test prevents. */
    private Call.Obstacle obstacleOf(Execution original) {
        if (service.dataSources().isEmpty()) {
            return service.mocks().isEmpty() ? Call.Obstacle.NO_DATA_SOURCE : Call.Obstacle.MOCKED;
        }
        return original.isAcknowledged() ? Call.Obstacle.NONE : Call.Obstacle.REJECTED;
    }

    private Start readRows() {
        String reason;
        try {
            Snapshot rows = Snapshot.of(service);
            return () -> rows;
        } catch (NotCheckableException e) {
            reason = String.valueOf(e.getMessage());
        } catch (SQLException | RuntimeException e) {
            reason = "The rows cannot be read: " + e;
        }
        NotCheckableException failure = new NotCheckableException(reason);
        return () -> {
            throw failure;
        };
    }

    /** Returns whether a selected call cannot be explored yet, because the transaction of its test is still open. */
    public static boolean awaitsEndOfTransaction() {
        return CALLS.stream().anyMatch(call -> call.selected != null && call.recorder.service.isInTransaction());
    }

    /** Explores the selected calls of the test that has just ended. The calls of a test with an open transaction wait for the next invocation. */
    public static void endTest() throws InterruptedException {
        List<Recorded> calls = new ArrayList<>(CALLS);
        if (awaitsEndOfTransaction()) {
            return;
        }
        CALLS.clear();
        for (int index = 0; index < calls.size(); index++) {
            Recorded call = calls.get(index);
            while (call.selected != null && call.recorder.run.begin(call.id)) {
                call.recorder.explore(call, call.selected, neighboursOf(calls, index));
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

    private void explore(Recorded call, Selected selected, List<Request> neighbours) throws InterruptedException {
        Conclusion conclusion;
        try {
            Snapshot before = selected.start.rows();
            if (!selected.urls.stream().allMatch(before::covers)) {
                throw new NotCheckableException(
                        "It uses a database that its data source selects only during the request.");
            }
            // Later tests may need the rows that the listeners of this test are still writing.
            Thread.sleep(Pace.CAREFUL_QUIET.toMillis());
            Snapshot end = before.readAgain();
            List<KeyCounters> counters = before.advanceCounters();
            try {
                Bench bench = new Bench(run, service, before);
                conclusion = new Explorer(run, call.id, call.request, bench).explore(neighbours);
            } finally {
                restore(end, counters);
            }
        } catch (NotCheckableException e) {
            conclusion =
                    Conclusion.notChecked(call.id, e.getMessage() + (selected.urls.isEmpty() ? describeMocks() : ""));
        } catch (SQLException | RuntimeException e) {
            conclusion = Conclusion.notChecked(call.id, "The rows or the caches cannot be restored: " + e);
        }
        run.conclude(conclusion);
    }

    /** Later tests may need the rows of this one. If those rows cannot be restored, the tests get a new process. */
    private void restore(Snapshot end, List<KeyCounters> counters) throws SQLException {
        try {
            end.restore();
            for (KeyCounters each : counters) {
                each.rewind();
            }
            service.clearCaches();
        } catch (SQLException | RuntimeException e) {
            run.markBroken();
            throw e;
        }
    }

    private String describeMocks() {
        List<String> mocks = service.mocks();
        return mocks.isEmpty() ? "" : " Its test mocks " + String.join(", ", mocks) + ".";
    }
}
