package dev.ariadne.requests;

import dev.ariadne.requests.Bench.Care;
import dev.ariadne.requests.Bench.Result;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Performs each serial order when it is first needed, and keeps its results. */
final class Samples {
    /** This time passes between two samples of an order, so that a time with whole seconds differs too. */
    private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(1_100);

    private final Bench bench;
    private final Map<List<Request>, List<Result>> byOrder = new HashMap<>();

    Samples(Bench bench) {
        this.bench = bench;
    }

    /** Returns the first result of a request without any other. */
    Result alone(Request request) throws SQLException, InterruptedException, NotCheckableException {
        List<Result> known = byOrder.computeIfAbsent(List.of(request), any -> new ArrayList<>());
        if (known.isEmpty()) {
            known.add(bench.probe(request));
        }
        return known.get(0);
    }

    /** Returns two results of an order. The values in which they differ are generated, and the comparison hides them. */
    List<Result> of(List<Request> order) throws SQLException, InterruptedException, NotCheckableException {
        for (Request request : order) {
            alone(request);
        }
        List<Result> known = byOrder.computeIfAbsent(order, any -> new ArrayList<>());
        while (known.size() < 2) {
            bench.pace.sleep(known.isEmpty() ? Duration.ZERO : BETWEEN_SAMPLES);
            // One probe may have met a poller just before its turn.
            boolean needsProbe = order.size() == 1 && bench.pace.hasWork(order.get(0));
            known.add(needsProbe ? bench.probe(order.get(0)) : bench.serial(order, Care.QUICK));
        }
        return known;
    }
}
