package conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The committed list of a suite's tests that pass only on the real JDK. Each line has a test ID, the {@linkplain Options#configuration
 * configurations} in which the test differs, and the reason.
 */
final class KnownDifferences {
    private static final List<String> CONFIGURATIONS = List.of("17", "25", "25-virtual");

    private final Map<String, String> reasons = new TreeMap<>();

    KnownDifferences(Path file, String configuration) throws IOException {
        for (String line : Files.readAllLines(file)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] fields = line.strip().split("\\s+", 3);
                if (fields.length < 3 || !CONFIGURATIONS.containsAll(List.of(fields[1].split(",")))) {
                    throw new IllegalArgumentException(file + ": " + fields[0] + " must be followed by one or more of "
                            + String.join(",", CONFIGURATIONS) + " and by a reason");
                }
                if (List.of(fields[1].split(",")).contains(configuration)) {
                    reasons.put(fields[0], fields[2]);
                }
            }
        }
    }

    Set<String> ids() {
        return reasons.keySet();
    }

    /** Returns whether the test needs too much CPU time or heap on a machine to be run by default. */
    boolean isSkipped(String id) {
        return reasons.getOrDefault(id, "").matches("Too (slow|large):.*");
    }
}
