package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.rows.KnownResponses;
import dev.ariadne.sim.effects.rows.Request;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The part of {@link Learned} that concerns the client's view. Each {@link Trial} has its own responses. */
@SuppressWarnings("serial")
public final class LearnedResponses implements Serializable {
    public final ResponseMasks masks = new ResponseMasks();
    public final KnownResponses known = new KnownResponses();

    /** The steps of the reads that change data, and therefore count as writes. */
    public final Set<Integer> writingReads = new TreeSet<>();

    /** The steps of the reads that race with the writes, and that are repeated at the end. */
    public final List<Integer> finalReads = new ArrayList<>();

    /** The reason for each other read. */
    public final Map<Integer, String> omittedReads = new TreeMap<>();

    /** Returns the requests, in which each read that changes data is a write. */
    public List<Request> classify(List<Request> requests) {
        List<Request> classified = new ArrayList<>(requests);
        for (int step : writingReads) {
            Request read = requests.get(step);
            classified.set(step, new Request(read.name(), /* isWrite= */ true, read.needs()));
        }
        return classified;
    }

    /** Returns the reason for each request whose responses are not compared completely. */
    Map<String, String> notCompared(List<Request> requests) {
        Map<String, String> reasons = new TreeMap<>();
        for (int step = 0; step < requests.size(); step++) {
            String name = requests.get(step).name();
            List<String> hidden = masks.hiddenMembersOf(name);
            if (omittedReads.containsKey(step)) {
                reasons.put(name, "it is not repeated at the end, because " + omittedReads.get(step));
            } else if (!hidden.isEmpty()) {
                reasons.put(name, "these parts of its response differ without faults: " + String.join(", ", hidden));
            }
        }
        return reasons;
    }
}
