package dev.ariadne.sim.engine.search;

import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.nemesis.FaultHistory.Window;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.StepVisits;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * A place in the user's code at which the program does one kind of operation. The steps of a point differ only in the frames of libraries and in
 * their machines, so the first two {@linkplain Stage stages} try only one of them.
 *
 * @param code see {@link Step#code}
 * @param id the step's ID if it has no frame of the user's code. Otherwise it only distinguishes the directory changes of one call, such
 *     as the deletion and the rename of {@code Files.move}.
 */
record Point(FaultSpace space, long code, String id, List<DiskCall> calls, boolean hasEffect) {
    static Point of(StepVisits visits, FaultSpace space) {
        Step step = visits.step();
        return new Point(
                space,
                step.code(),
                step.lines().isEmpty() ? step.id() : visits.makes(DiskCall.META) ? step.repetition() : "",
                Stream.of(DiskCall.values()).filter(visits::makes).toList(),
                visits.hasEffect());
    }

    /**
     * Moves one step of each point to the front. It is the most frequent step, because the others often only open a connection. Among equal machines
     * it is always the same one, so that the trials of different points can share a run.
     */
    static List<StepVisits> representativesFirst(List<StepVisits> steps, List<Window> windows) {
        Map<String, Long> passes = new LinkedHashMap<>();
        steps.forEach(visits -> passes.merge(visits.step().id(), visits.passes(), Long::sum));
        Comparator<StepVisits> preference = Comparator.comparingInt(StepVisits::window)
                .thenComparingLong(visits -> -passes.getOrDefault(visits.step().id(), 0L))
                .thenComparingInt(StepVisits::machine)
                .thenComparingInt(StepVisits::peer);
        Map<Point, StepVisits> chosen = new LinkedHashMap<>();
        for (StepVisits visits : steps) {
            chosen.merge(of(visits, windows.get(visits.window()).space()), visits, BinaryOperator.minBy(preference));
        }
        return Stream.concat(chosen.values().stream(), steps.stream())
                .distinct()
                .toList();
    }
}
