package dev.ariadne.sim.effects.compare;

/**
 * Says how much of a column a comparison can see.
 *
 * @param column the table and the column, such as {@code course.points}
 * @param detail is 0 if the column is ignored, and larger for a mask that hides less. Plans store this number.
 */
public record ColumnMask(String column, int detail) {
    /** The detail of a column whose values are compared exactly. */
    public static final int EXACT = Integer.MAX_VALUE;

    public boolean hidesMoreThan(ColumnMask other) {
        return column.equals(other.column) && detail < other.detail;
    }
}
