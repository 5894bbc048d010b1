package dev.ariadne.sim.linux.server;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Extracts values from the rows of a query. */
public final class Rows {
    private Rows() {}

    public static List<@Nullable String> firstColumn(List<List<@Nullable String>> rows) {
        List<@Nullable String> column = new ArrayList<>();
        rows.forEach(row -> column.add(row.get(0)));
        return column;
    }

    /** @throws IllegalStateException unless the rows hold exactly one value, which is an integer */
    public static long singleLong(String sql, List<List<@Nullable String>> rows) {
        String value = rows.size() == 1 && rows.get(0).size() == 1 ? rows.get(0).get(0) : null;
        if (value == null || !value.matches("-?\\d+")) {
            throw new IllegalStateException("queryLong needs a single integer, but \"" + Texts.clip(sql, 200)
                    + "\" returned " + Texts.clip(rows.toString(), 200) + ".");
        }
        return Long.parseLong(value);
    }
}
