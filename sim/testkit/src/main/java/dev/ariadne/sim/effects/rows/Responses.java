package dev.ariadne.sim.effects.rows;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Converts responses to rows, so that they can be compared, shown and ignored like other data. The table of such a row has the name of its request. */
public record Responses(Settings settings, StoreReader reader) {
    public static final String STATUS = "status";

    private static final Pattern UNAUTHORIZED_OR_LIMITED = Pattern.compile("returned (401|403|429)");

    /** Returns whether a response says something about the data. A client can lose its login, or reach a rate limit. */
    public static boolean showsData(Attempt attempt) {
        return (attempt.isAcknowledged() || attempt.outcome == Operation.Outcome.REJECTED)
                && !UNAUTHORIZED_OR_LIMITED.matcher(attempt.result).matches();
    }

    /** Returns whether the service says that it has performed a request. A script can also accept a rejection, such as 412. */
    public static boolean isSuccess(Attempt attempt) {
        return attempt.isAcknowledged() && !attempt.result.matches("returned [45].*");
    }

    public String nameOf(int step) {
        return settings.requests().get(step).name();
    }

    /** Returns the status and the members of the body, without times. The body of an error is omitted, because its wording can depend on timing. */
    public Map<String, String> cellsOf(Attempt attempt) {
        String status = attempt.result.replace("returned ", "");
        return reader.cellsOf(
                nameOf(attempt.step),
                isSuccess(attempt)
                        ? ImmutableMap.of(STATUS, status, "body", attempt.body.strip())
                        : ImmutableMap.of(STATUS, status));
    }

    /** Like {@link #cellsOf}, with placeholders for the operation's ID and for generated keys. */
    public Row rowOf(Attempt attempt, Operation operation) {
        Map<String, String> cells = new LinkedHashMap<>();
        Maps.transformValues(cellsOf(attempt), value -> rename(value, operation))
                .forEach((member, value) -> cells.put(rename(member, operation), value));
        return Row.whole(nameOf(attempt.step), cells);
    }

    private String rename(String text, Operation owner) {
        return StoredRow.TOKEN.matcher(reader.renameIds(text, owner.id)).replaceAll("<key>");
    }
}
