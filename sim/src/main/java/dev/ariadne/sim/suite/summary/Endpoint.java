package dev.ariadne.sim.suite.summary;

import dev.ariadne.sim.text.Quantities;
import java.io.Serializable;
import java.util.Comparator;
import java.util.List;

/**
 * The coverage of a write endpoint by {@code -Dsim.all=requests}.
 *
 * @param calls the number of its calls that can be replayed
 * @param experiments the number of races and injected failures
 * @param notChecked says why the endpoint has not been checked, or which parts of its check are missing
 */
public record Endpoint(String name, long calls, long checkedCalls, long experiments, List<String> notChecked)
        implements Serializable {
    public static final String NOT_CALLED = "No simulated test calls it through its application context.";

    /** Of the results that several JVMs have for one endpoint, the summary keeps the one that came furthest. */
    static final Comparator<Endpoint> PROGRESS = Comparator.comparingLong(Endpoint::checkedCalls)
            .thenComparingLong(Endpoint::calls)
            .thenComparing(endpoint -> !endpoint.notChecked.contains(NOT_CALLED));

    public Endpoint {
        notChecked = List.copyOf(notChecked);
    }

    boolean isChecked() {
        return checkedCalls > 0;
    }

    String coverage() {
        return checkedCalls + " of " + Quantities.count(calls, "call") + ", "
                + Quantities.count(experiments, "experiment");
    }
}
