package dev.ariadne.requests;

import dev.ariadne.requests.Bench.Result;
import dev.ariadne.requests.Intervention.Point;
import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Chooses the statements at which the experiments intervene, from an execution without faults. The coverage receives the omissions. */
final class Points {
    /** A request is held at no more than this many statements, and so is its background work. Each further one costs two races for each partner. */
    private static final int HOLDS_MAX = 8;

    private static final int FAULTS_MAX = 6;

    private Points() {}

    /** A long request is held only before the first write after a read, and on both sides of a commit. */
    static List<Point> toHold(Result alone, Request request, Coverage coverage) {
        List<Statement> all = alone.first().statements;
        int first = all.size() > 1 ? 1 : 0;
        List<Point> points = new ArrayList<>(spread(
                IntStream.range(first, all.size())
                        .filter(index -> all.size() <= HOLDS_MAX
                                || all.get(index).commits()
                                || all.get(index - 1).commits()
                                || (all.get(index).writes()
                                        && !all.get(index - 1).writes())),
                false,
                HOLDS_MAX));
        int ofWork = alone.hasBackgroundWork() ? alone.background().holdable() : 0;
        points.addAll(spread(IntStream.range(0, ofWork), true, HOLDS_MAX));
        if (points.size() < all.size() - first + ofWork) {
            coverage.gaps.add("Only some statements of " + request.endpoint() + " are held, because it has more than "
                    + HOLDS_MAX + ".");
        }
        return points;
    }

    /** Returns the first write after each commit of the request's own thread. */
    static List<Point> toFail(Result alone, Coverage coverage) {
        List<Statement> all = alone.first().statements;
        int[] writes = alone.first().commits().stream()
                .flatMapToInt(commit -> IntStream.range(commit + 1, all.size())
                        .filter(index -> all.get(index).writes())
                        .limit(1))
                .toArray();
        noteOmittedFaults(writes.length, coverage);
        return spread(IntStream.of(writes), false, FAULTS_MAX);
    }

    /** Returns the commits of the request and of its background work. */
    static List<Point> ofCommits(Result alone, Coverage coverage) {
        int own = alone.first().commitsOfChanges();
        int ofWork = alone.background().commits();
        noteOmittedFaults(Math.max(own, ofWork), coverage);
        List<Point> points = new ArrayList<>(spread(IntStream.range(0, own), false, FAULTS_MAX));
        points.addAll(spread(IntStream.range(0, ofWork), true, FAULTS_MAX));
        if (points.isEmpty()) {
            coverage.gaps.add(
                    "No commit has been failed, because it writes only through queries or outside its traced connections.");
        }
        return points;
    }

    private static void noteOmittedFaults(int possible, Coverage coverage) {
        if (possible > FAULTS_MAX) {
            coverage.gaps.add("Only some of its commits get a fault, because it has more than " + FAULTS_MAX + ".");
        }
    }

    private static List<Point> spread(IntStream indexes, boolean inBackground, int limit) {
        int[] all = indexes.toArray();
        IntStream chosen = all.length <= limit
                ? IntStream.of(all)
                : IntStream.range(0, limit).map(index -> all[index * (all.length - 1) / (limit - 1)]);
        return chosen.mapToObj(index -> new Point(inBackground, index)).toList();
    }
}
