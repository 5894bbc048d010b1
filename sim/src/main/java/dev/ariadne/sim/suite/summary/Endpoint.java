package dev.ariadne.sim.suite.summary;

import dev.ariadne.sim.text.Quantities;
import java.io.Serializable;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The coverage of a write endpoint by {@code -Dsim.all=requests}.
 *
 * @param requests all write requests that the tests have sent to it
 * @param experiments the number of races and injected failures
 * @param indeterminate the number of responses in those experiments that do not show whether their requests have had an effect
 * @param notChecked says why the endpoint has not been checked, or which parts of its check are missing
 */
public record Endpoint(
        String name, List<Request> requests, long experiments, long indeterminate, List<String> notChecked)
        implements Serializable {
    public static final String NOT_CALLED = "No simulated test calls it through its application context.";
    public static final String OF_OTHER_SHARD = "It belongs to another shard.";
    private static final String SOME_CALLS = "Some calls are not raced. ";

    /** Of the results that several JVMs have for one endpoint, the one that came furthest supplies the first reasons. */
    private static final Comparator<Endpoint> PROGRESS = Comparator.comparingLong(Endpoint::checkedCalls)
            .thenComparingLong(Endpoint::replayableCalls)
            .thenComparingInt(endpoint -> endpoint.requests.size());

    /**
     * A write request of a test.
     *
     * @param number counts the test's calls of the endpoint, from 1
     * @param whyNotRaced an empty string if the request has been raced
     */
    public record Request(String test, int number, boolean isReplayable, String whyNotRaced) implements Serializable {
        boolean isRaced() {
            return whyNotRaced.isEmpty();
        }
    }

    public Endpoint {
        requests = List.copyOf(requests);
        notChecked = List.copyOf(notChecked);
    }

    /** Returns the sentences for a reason that applies to only some calls of an endpoint. */
    public static String ofSomeCalls(String reason) {
        return reason.startsWith(SOME_CALLS) ? reason : SOME_CALLS + reason;
    }

    /** Merges the results of two JVMs, which have run different tests. */
    static Endpoint merge(Endpoint one, Endpoint other) {
        Endpoint further = PROGRESS.compare(one, other) >= 0 ? one : other;
        Endpoint behind = further.equals(one) ? other : one;
        Stream<String> reasons = behind.notChecked.stream()
                .filter(reason -> !reason.equals(NOT_CALLED))
                .map(reason -> further.isChecked() && !behind.isChecked() ? ofSomeCalls(reason) : reason);
        return new Endpoint(
                one.name,
                Stream.concat(one.requests.stream(), other.requests.stream()).toList(),
                one.experiments + other.experiments,
                one.indeterminate + other.indeterminate,
                Stream.concat(further.notChecked.stream(), reasons).distinct().toList());
    }

    long replayableCalls() {
        return requests.stream().filter(Request::isReplayable).count();
    }

    long checkedCalls() {
        return requests.stream().filter(Request::isRaced).count();
    }

    boolean isChecked() {
        return checkedCalls() > 0;
    }

    String coverage() {
        return checkedCalls() + " of " + Quantities.count(requests.size(), "call") + ", "
                + Quantities.count(experiments, "experiment");
    }
}
