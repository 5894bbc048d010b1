package dev.ariadne.sim.effects.rows;

import com.google.common.collect.ImmutableMap;
import java.io.Serializable;
import java.util.stream.Stream;

/** A column of a table, or a member of a column's JSON value. */
public record Column(String table, String name) implements Serializable {
    /** Returns the name with which a test can ignore this column. */
    public String place() {
        return table + "." + name;
    }

    /** Returns a row with only this column, so that a report can show a difference in it. */
    public Counts asRow(String value) {
        return Counts.of(Stream.of(Row.whole(table, ImmutableMap.of(name, value))));
    }
}
