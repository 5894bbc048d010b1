package dev.ariadne.sim.suite.requests;

import dev.ariadne.sim.effects.compare.ColumnMask;
import java.util.List;

/**
 * The result of exploring one call.
 *
 * @param obstacle says why the call has not been checked; empty if it has
 * @param tried has an element for each experiment whose hold or failure has happened
 * @param unstableTables the tables that could not be compared, because they differ between equal serial runs
 * @param comparisons has an element for each group of those experiments that shares its requests and its serial orders
 * @param writesInBackground whether another thread writes for the request, so that no experiment can fail that write
 * @param indeterminate the number of responses in experiments that have a status below 400, but resemble no success without faults
 * @param gaps has a sentence for everything else that has not been raced or compared
 */
public record Conclusion(
        CallId call,
        String obstacle,
        List<Subject> tried,
        List<String> unstableTables,
        List<Comparison> comparisons,
        boolean writesInBackground,
        int indeterminate,
        List<String> gaps) {
    /**
     * The comparison of some experiments with their serial orders.
     *
     * @param hasOtherRequest whether the call has raced with a request other than its copy
     * @param masks the columns in which the comparison may have missed a wrong value
     * @param excused a noun phrase for each difference that a correct service can have too, with its reason
     */
    public record Comparison(Subject subject, boolean hasOtherRequest, List<ColumnMask> masks, List<String> excused) {}

    public static Conclusion notChecked(CallId call, String obstacle) {
        return new Conclusion(call, obstacle, List.of(), List.of(), List.of(), false, 0, List.of());
    }

    public boolean isChecked() {
        return obstacle.isEmpty();
    }
}
