package dev.ariadne.sim.suite.requests;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import java.util.List;
import java.util.Optional;

/**
 * Identifies a write request of a test across runs.
 *
 * @param test the key of the test
 * @param number counts the test's calls of the endpoint, from 1
 */
public record CallId(String test, int number, String endpoint) {
    /** Reads the result of {@link #text}. */
    public static Optional<CallId> parse(String text) {
        List<String> parts = Splitter.on(' ').limit(3).splitToList(text);
        return Optional.ofNullable(parts.size() == 3 ? Ints.tryParse(parts.get(1)) : null)
                .map(number -> new CallId(parts.get(0), number, parts.get(2)));
    }

    public String text() {
        return test + " " + number + " " + endpoint;
    }
}
