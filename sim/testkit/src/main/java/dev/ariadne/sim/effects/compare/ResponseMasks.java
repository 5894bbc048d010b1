package dev.ariadne.sim.effects.compare;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultimap;
import dev.ariadne.sim.effects.rows.Responses;
import dev.ariadne.sim.effects.rows.Row;
import java.io.Serializable;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Hides the members of responses that differ without faults. The elements of an array are hidden together, because their order or number can vary. */
@SuppressWarnings("serial")
public final class ResponseMasks implements Serializable {
    private static final Pattern INDEX = Pattern.compile("/\\d+(?=/|$)");

    /** The members of each request's responses that were seen, that some samples agree on, and that differ between some samples. */
    private final SetMultimap<String, String> seen = TreeMultimap.create();

    private final SetMultimap<String, String> confirmed = TreeMultimap.create();
    private final SetMultimap<String, String> varying = TreeMultimap.create();

    /** The values of each place. */
    private final SetMultimap<String, String> values = HashMultimap.create();

    ResponseMasks copy() {
        ResponseMasks copy = new ResponseMasks();
        copy.seen.putAll(seen);
        copy.confirmed.putAll(confirmed);
        copy.varying.putAll(varying);
        copy.values.putAll(values);
        return copy;
    }

    /** @param samples the responses to one request that have the same status, and follow the same serial order */
    public void learn(Collection<Row> samples) {
        Row first = samples.iterator().next();
        for (Row sample : samples) {
            sample.cells().forEach((member, value) -> {
                seen.put(first.table(), generalize(member));
                values.put(placeOf(first, member), value);
            });
            hideDifferences(sample, first);
        }
        if (samples.size() > 1) {
            first.cells().keySet().forEach(member -> confirmed.put(first.table(), generalize(member)));
        }
    }

    /** Hides the values that are constant in each run, such as the name of a process. The response must precede all faults. */
    void hideValuesOfRun(Row response) {
        response.cells().forEach((member, value) -> {
            if (!member.equals(Responses.STATUS) && !values.containsEntry(placeOf(response, member), value)) {
                varying.put(response.table(), generalize(member));
            }
        });
    }

    void hideDifferences(Row one, Row other) {
        one.differences(other).forEach(member -> varying.put(one.table(), generalize(member)));
    }

    public Row apply(Row response) {
        Map<String, String> cells = Maps.filterKeys(response.cells(), member -> !isHidden(response.table(), member));
        return Row.whole(response.table(), new LinkedHashMap<>(cells));
    }

    private boolean isHidden(String request, String member) {
        String name = generalize(member);
        boolean isUnconfirmed = seen.containsEntry(request, name) && !confirmed.containsEntry(request, name);
        return varying.containsEntry(request, name) || (isUnconfirmed && !member.equals(Responses.STATUS));
    }

    List<String> hiddenMembersOf(String request) {
        return Sets.union(seen.get(request), varying.get(request)).stream()
                .filter(member -> isHidden(request, member))
                .toList();
    }

    private static String placeOf(Row response, String member) {
        return response.table() + "." + generalize(member);
    }

    static String generalize(String member) {
        return INDEX.matcher(member).replaceAll("/*");
    }
}
