package dev.ariadne.sim.suite.summary;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

/**
 * The results of {@code -Dsim.all=requests} in one test JVM.
 *
 * @param accepted the ID and the headline of each finding that the team accepts
 */
public record RequestResults(List<Endpoint> endpoints, List<Finding> findings, List<String> accepted)
        implements Serializable {
    public static final String NOTHING_CHECKED = "Ariadne checked no write endpoint, so this build does not pass.";

    /**
     * The coverage of a write endpoint.
     *
     * @param reason says why the endpoint has not been checked; empty if it has
     * @param calls the number of its calls that can be replayed
     * @param isRacedWithPartners whether the search has completed the races of a call with other requests
     * @param experiments the number of races and injected failures
     * @param unstableTables the tables that have not been compared, because they differ between equal serial runs
     * @param excused a noun phrase for each difference that a correct service can have too, with its reason
     */
    public record Endpoint(
            String name,
            String reason,
            long calls,
            long checkedCalls,
            boolean isRacedWithPartners,
            long experiments,
            List<String> unstableTables,
            List<String> excused)
            implements Serializable {
        public static final String NOT_CALLED = "No simulated test calls it through its application context.";

        public boolean isChecked() {
            return reason.isEmpty();
        }
    }

    /**
     * A bug, or a difference that a correct service can have too.
     *
     * @param test the key of the test whose request has shown it
     * @param html the report for a page
     * @param hash the hash of the run up to the experiment that has confirmed the finding
     */
    public record Finding(
            String id,
            boolean isQuestion,
            String headline,
            List<String> endpoints,
            String test,
            List<String> report,
            String html,
            String hash,
            String replay,
            String verify)
            implements Serializable {
        String origin() {
            return "Finding " + id + ", from " + test + ", hash " + hash;
        }

        /** Returns the headline, followed by the indented report. */
        public List<String> lines() {
            List<String> lines = new ArrayList<>(report);
            lines.addAll(List.of("", origin(), "Replay: " + replay, "Verify: " + verify));
            lines.replaceAll(line -> line.isEmpty() ? line : "  " + line);
            lines.add(0, headline);
            return lines;
        }
    }

    public boolean hasChecked() {
        return endpoints.stream().anyMatch(Endpoint::isChecked);
    }
}
