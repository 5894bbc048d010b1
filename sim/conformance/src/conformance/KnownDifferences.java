package conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The committed list of a suite's tests that pass only on the real JDK. Each line has a test ID, white space and the reason. */
final class KnownDifferences {
    private final Map<String, String> reasons = new TreeMap<>();

    KnownDifferences(Path file) throws IOException {
        for (String line : Files.readAllLines(file)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] fields = line.strip().split("\\s+", 2);
                if (fields.length < 2) {
                    throw new IllegalArgumentException(file + ": " + fields[0] + " must have a reason");
                }
                reasons.put(fields[0], fields[1]);
            }
        }
    }

    Set<String> ids() {
        return reasons.keySet();
    }

    /** Returns whether the test makes progress on a machine but needs too much CPU time to be run by default. */
    boolean isTooSlow(String id) {
        return reasons.getOrDefault(id, "").startsWith("Too slow:");
    }
}
