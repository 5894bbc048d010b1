package dev.ariadne.sim.effects.compare;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Sets;
import dev.ariadne.sim.effects.rows.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Separates the deviations that a response, a stub or a topic shows from those that only the database has. */
final class Visibility {
    /** The visible deviations, each with the remarks for its report. */
    final Map<Deviation, String> visible = new LinkedHashMap<>();

    /** The reason for each table or column that has only invisible deviations. */
    final Map<String, String> invisiblePlaces = new TreeMap<>();

    /** @param responses the responses that show the rows of each operation */
    Visibility(List<Deviation> deviations, ListMultimap<Operation, ClientMismatch> responses, ClientView view) {
        for (Deviation deviation : deviations) {
            explain(deviation, responses, view)
                    .ifPresentOrElse(
                            text -> visible.put(deviation, text),
                            () -> invisiblePlaces.put(deviation.place(), reasonOf(deviation)));
        }
        visible.keySet().forEach(deviation -> invisiblePlaces.remove(deviation.place()));
    }

    private static String reasonOf(Deviation invisible) {
        return invisible.kind() == Deviation.Kind.UNDONE
                ? "it has a new value after a failed request that the service has undone"
                : "it differs from the serial orders, but no response, stub or topic shows the difference";
    }

    private static Optional<String> explain(
            Deviation deviation, ListMultimap<Operation, ClientMismatch> responses, ClientView view) {
        Optional<Operation> owner = Optional.ofNullable(deviation.operation());
        return switch (deviation.kind()) {
            case SENT ->
                Optional.of(
                        "The service has sent this difference to a stub or a topic.\n" + remedy(deviation, Set.of()));
            case STORED ->
                owner.filter(responses::containsKey).map(operation -> describe(deviation, responses.get(operation)));
            case UNDONE -> Optional.empty();
            case DATE ->
                owner.flatMap(operation -> view.requestThatReturns(
                                operation, deviation.diff().lines.get(0).after()))
                        .map(request -> request + " returns this date.\n" + remedy(deviation, Set.of()));
        };
    }

    private static String describe(Deviation deviation, List<ClientMismatch> responses) {
        Set<String> places = new TreeSet<>();
        responses.forEach(response -> places.addAll(response.places()));
        return "A response differs too: " + responses.get(0).describeValues() + ".\n" + remedy(deviation, places);
    }

    private static String remedy(Deviation deviation, Set<String> ofResponse) {
        return deviation.status().isEmpty()
                ? "If that is correct, add " + Learned.settingFor(Sets.union(Set.of(deviation.place()), ofResponse))
                        + "."
                : "If the service has undone the request, add .compensatingWith(\"" + deviation.status() + "\").";
    }
}
