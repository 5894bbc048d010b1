package dev.ariadne.sim.workload.http;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import dev.ariadne.sim.effects.rows.ResponseForm;
import dev.ariadne.sim.effects.rows.ResponseForm.Resemblance;
import dev.ariadne.sim.workload.load.OperationIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the writes whose bodies do not resemble a success, for the final check of a script without the check of effects. Such a script has no learning
 * run, so the samples are the responses before the first fault and the last ones after the recovery. The hooks must be disabled.
 */
final class UnusualWrites {
    /** Two samples could agree on a generated value by chance, whereas more would reach back into the outage. */
    private static final int LATE_SAMPLES = 3;

    /** For each index of a request, the responses in the order of their arrival. */
    private final Map<Integer, List<Write>> writes = new TreeMap<>();

    private final Map<Integer, ResponseForm> successes = new TreeMap<>();

    enum Attempt {
        FIRST_WITHOUT_FAULTS,
        FIRST,
        REPEATED
    }

    private record Write(String id, Attempt attempt, String body) {}

    void add(String id, int step, Attempt attempt, String body) {
        writes.computeIfAbsent(step, any -> new ArrayList<>())
                .add(new Write(id, attempt, OperationIds.replaceIn(body, id, ResponseForm.ID)));
    }

    /** Returns the indexes of the writes whose last response is unusual, in ascending order for each operation's ID. */
    ListMultimap<String, Integer> find() {
        ListMultimap<String, Integer> steps = LinkedListMultimap.create();
        writes.forEach((step, ofStep) -> findIn(step, ofStep).forEach(id -> steps.put(id, step)));
        return steps;
    }

    /** Returns whether a body is unlike the successes that {@link #find} has seen. */
    boolean isUnusual(String id, int step, String body) {
        ResponseForm success = successes.get(step);
        return success != null
                && success.compare(OperationIds.replaceIn(body, id, ResponseForm.ID)) == Resemblance.NONE;
    }

    /** No sample shows the success of a repetition, so its response is unusual only if it resembles the errors of first attempts. */
    private List<String> findIn(int step, List<Write> ofStep) {
        List<Write> first = ofStep.stream()
                .filter(write -> write.attempt != Attempt.REPEATED)
                .toList();
        ResponseForm success = new ResponseForm();
        first.stream()
                .filter(write -> write.attempt == Attempt.FIRST_WITHOUT_FAULTS)
                .forEach(write -> success.learn(write.body));
        Lists.reverse(first).stream().limit(LATE_SAMPLES).forEach(write -> success.learn(write.body));
        successes.put(step, success);
        List<Write> errors = first.stream()
                .filter(write -> success.compare(write.body) == Resemblance.NONE)
                .toList();
        if (errors.isEmpty()) {
            return List.of();
        }
        ResponseForm error = new ResponseForm();
        errors.forEach(write -> error.learn(write.body));
        Map<String, Write> last = new TreeMap<>();
        ofStep.forEach(write -> last.put(write.id, write));
        return last.values().stream()
                .filter(write -> success.compare(write.body) == Resemblance.NONE
                        && error.compare(write.body) == Resemblance.FULL)
                .map(Write::id)
                .toList();
    }
}
