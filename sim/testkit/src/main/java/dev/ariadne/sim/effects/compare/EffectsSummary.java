package dev.ariadne.sim.effects.compare;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Request;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Settings;
import dev.ariadne.sim.effects.rows.StoreReader;
import dev.ariadne.sim.effects.rows.StoredRow;
import dev.ariadne.sim.observe.RowChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The facts that a user needs to review the check of one workload in one run.
 *
 * @param notCompared the reason for each table or column
 * @param excuses the IDs of the operations that each reason applies to
 * @param limits further sentences about the gaps of the check
 */
public record EffectsSummary(
        String workload,
        List<OfRequest> requests,
        Map<String, String> notCompared,
        Map<String, List<String>> excuses,
        List<String> limits,
        int operations,
        long races) {
    /** The result and the changes of a request, and those of its repetition. */
    public record OfRequest(String name, String result, Changes changes, String resultAgain, Changes changesAgain) {}

    /**
     * The data that one request changes.
     *
     * @param owned the changes of the operation's own rows
     * @param unowned the numbers of the rows without an owner that the request adds
     * @param shared the amounts that the request adds to shared rows
     */
    public record Changes(List<RowChange> owned, List<RowChange> unowned, List<RowChange> shared) {}

    static EffectsSummary of(
            Specification specification,
            List<Operation> operations,
            ListMultimap<String, String> excuses,
            Map<String, String> invisiblePlaces,
            StoreReader reader) {
        Settings settings = specification.settings;
        Learned learned = specification.learned;
        List<OfRequest> requests = new ArrayList<>();
        Map<String, String> notCompared = new TreeMap<>();
        List<String> limits = new ArrayList<>(
                List.of(
                        "The run without faults waited " + learned.watched.toSeconds()
                                + " s for background work. Later effects are not checked, and a run whose data is right may end sooner."));
        limits.add("The order, the headers and identical copies of messages are not compared.");
        Trial.byOrder(learned.trials, any -> true).stream()
                .filter(group ->
                        !group.agreesOn(trial -> specification.effectOf(trial).all()))
                .forEach(group ->
                        limits.add("The result of this order depends on timing, and each of its results is accepted: "
                                + group.first().order.stream()
                                        .map(step ->
                                                settings.requests().get(step).name())
                                        .collect(Collectors.joining(", "))));
        List<Orders.Race> races = Orders.races(settings.requests());
        for (int step : Orders.upTo(settings.requests().size())) {
            Request request = settings.requests().get(step);
            List<Attempt> attempts =
                    specification.firstTrialOf(step, 2).operation.attempts();
            requests.add(new OfRequest(
                    request.name(),
                    attempts.get(step).result,
                    changes(specification, step, 1),
                    attempts.get(step + 1).result,
                    changes(specification, step, 2)));
            specification
                    .changeOf(step)
                    .rows()
                    .forEach(row -> Maps.filterValues(row.cells(), StoredRow.TIME::equals)
                            .keySet()
                            .forEach(column -> notCompared.put(
                                    row.table() + "." + column, "it is a time, so only whole days are compared")));
            Orders.upTo(step).stream()
                    .filter(first -> request.isWrite()
                            && settings.requests().get(first).isWrite()
                            && races.stream().noneMatch(race -> race.first() == first && race.second() == step))
                    .forEach(first -> limits.add(request.name() + " needs a value from "
                            + settings.requests().get(first).name() + ", so they do not race."));
        }
        reader.unreadable
                .keySet()
                .forEach(column ->
                        notCompared.put(column, "its format could not be read, so it is compared only as a text"));
        notCompared.putAll(specification.masks.reasons());
        notCompared.putAll(learned.responses.notCompared(settings.requests()));

        specification
                .dates()
                .irregular
                .forEach(column -> notCompared.put(
                        column.place(), "its date differs between equal operations, so only its presence is compared"));
        learned.skipped.forEach(
                (place, reason) -> notCompared.put(place + " (shared rows and rows without an owner)", reason));
        learned.summed.forEach(place -> notCompared.put(
                place, "equal operations change different shared rows, so only their total is compared"));
        notCompared.putAll(invisiblePlaces);
        settings.ignored()
                .forEach(name -> notCompared.put(
                        name,
                        "the test ignores it"
                                + (reader.usedIgnores.contains(name) ? "" : ", but no data has this name")));
        return new EffectsSummary(
                settings.workload(),
                requests,
                notCompared,
                Multimaps.asMap(excuses),
                limits,
                operations.size(),
                operations.stream().filter(each -> each.isRace).count());
    }

    private static Changes changes(Specification specification, int step, int copies) {
        Trial before = specification.firstTrialOf(step, copies - 1);
        Trial after = specification.firstTrialOf(step, copies);
        Counts common = specification
                .effectOf(after)
                .common()
                .minus(specification.effectOf(before).common());
        return new Changes(
                new RowDiff(
                                specification.effectOf(before).owned(),
                                specification.effectOf(after).owned())
                        .changes(),
                new RowDiff(Counts.NONE, common.filter(Row::isWhole)).changes(),
                new RowDiff(Counts.NONE, common.filter(row -> !row.isWhole())).changes());
    }
}
