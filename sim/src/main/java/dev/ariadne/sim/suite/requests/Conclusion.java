package dev.ariadne.sim.suite.requests;

import java.util.List;

/**
 * The result of exploring one call.
 *
 * @param obstacle says why the call has not been checked; empty if it has
 * @param tried has an element for each experiment whose hold or failure has happened
 * @param unstableTables the tables that could not be compared, because they differ between equal serial runs
 * @param partners the endpoints of the other requests with which the call has raced
 * @param writesInBackground whether another thread writes for the request, so that no experiment can fail that write
 */
public record Conclusion(
        CallId call,
        String obstacle,
        List<Subject> tried,
        List<String> unstableTables,
        List<String> partners,
        boolean writesInBackground) {
    public static Conclusion notChecked(CallId call, String obstacle) {
        return new Conclusion(call, obstacle, List.of(), List.of(), List.of(), false);
    }

    public boolean isChecked() {
        return obstacle.isEmpty();
    }
}
