package dev.ariadne.sim.observe;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * One difference between two states of the data, with whole values: a changed cell, or a changed number of equal rows.
 *
 * @param column the changed column, followed by the path of the member if it is a JSON value; an empty string if the number of rows has changed
 * @param label names the table or the cell for a reader
 * @param cells the values of the rows whose number has changed, the most distinctive first; otherwise empty
 */
public record RowChange(
        String table, String column, String label, Map<String, String> cells, String before, String after) {
    /** Compares with the name of a table in a statement. The check's name of a table can begin with a store or a schema. */
    public boolean isOfTable(String name) {
        return table.matches("(?i)(.*[.:/])?" + Pattern.quote(name));
    }

    /** Returns whether this is a change of the given column, or of a member of its JSON value. */
    public boolean isOfColumn(String name) {
        return column.equals(name) || column.startsWith(name + "/");
    }
}
