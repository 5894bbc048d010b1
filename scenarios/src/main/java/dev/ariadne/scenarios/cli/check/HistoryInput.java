package dev.ariadne.scenarios.cli.check;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenReader;
import dev.ariadne.checker.history.KeyedValues;
import dev.ariadne.checker.history.Readings;
import dev.ariadne.checker.history.Recording;
import dev.ariadne.checker.transaction.model.Decision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads histories for a command.
 *
 * @param independent whether values are pairs {@code [key value]}, or null to infer it
 * @param byTime whether to sort events by time
 * @param isStrict whether an unclear record is an error instead of a warning
 */
record HistoryInput(@Nullable Boolean independent, boolean byTime, boolean isStrict) {
    static final String STANDARD_INPUT = "-";

    /** Reports an ambiguous record. The message begins with the record's position. */
    static final class AmbiguousHistoryException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        AmbiguousHistoryException(String message) {
            super(message);
        }
    }

    /** Returns a file's name for messages. */
    static String name(String file) {
        return file.equals(STANDARD_INPUT) ? "standard input" : file;
    }

    /** Reads a history. If {@code keyed} is true, values are always treated as pairs. */
    Readings read(String file, boolean keyed) throws IOException {
        return read(file, keyed, null);
    }

    /** Like {@link #read(String, boolean)}. The model's initial value helps to distinguish keys from values. */
    Readings read(String file, boolean keyed, @Nullable Object initial) throws IOException {
        boolean paired = keyed || Boolean.TRUE.equals(independent);
        Readings readings = file.equals(STANDARD_INPUT)
                ? JepsenReader.readings(name(file), System.in, paired, byTime)
                : JepsenReader.readings(Path.of(file), paired, byTime);
        if (isStrict && readings.warning() != null) {
            throw new AmbiguousHistoryException(readings.warning() + " (--strict makes this warning an error)");
        }
        return paired || independent != null ? readings : readings.map(each -> inferKeys(each, initial));
    }

    /**
     * Compares the decision for the usual reading with that for the stricter reading. A correct system can produce a
     * history that passes only in the usual reading, so that difference is normally not an error.
     *
     * @return the usual reading, with a warning if it passes and the stricter reading does not
     * @throws AmbiguousHistoryException if the decisions differ, and the usual reading has checked almost nothing
     */
    static Recording compareReadings(Readings readings, Decision usual, Function<Recording, Decision> check) {
        Readings.Strict strict = readings.strict();
        if (strict == null || usual == Decision.BROKEN) {
            return readings.usual();
        }
        Decision other;
        try {
            other = check.apply(strict.recording());
        } catch (IllegalArgumentException e) {
            return readings
                    .usual(); // the model cannot have returned such results, so the operations have not succeeded
        }
        if (other != usual && strict.addsSuccesses() && (usual == Decision.UNKNOWN || strict.isProbable())) {
            throw new AmbiguousHistoryException(
                    strict.doubt() + "; the verdict depends on whether such operations have succeeded");
        }
        if (other != Decision.BROKEN) {
            return readings.usual();
        }
        List<String> remarks = new ArrayList<>(readings.usual().remarks());
        remarks.add("warning: the history has a violation if the operations with unclear records have "
                + (strict.addsSuccesses() ? "succeeded" : "failed") + "; --strict rejects such records");
        return new Recording(readings.usual().history(), remarks);
    }

    private static Recording inferKeys(Recording recording, @Nullable Object initial) {
        History history = recording.history();
        List<String> remarks = new ArrayList<>(recording.remarks());
        if (KeyedValues.areIn(history, initial)) {
            remarks.add("values are pairs [key value], so keys were inferred and each key is checked separately;"
                    + " use --no-independent to treat the pairs as plain values");
            return new Recording(KeyedValues.apart(history), remarks);
        }
        if (KeyedValues.mayBeIn(history)) {
            remarks.add("warning: all values are pairs and were treated as plain values; if they are [key value], use"
                    + " --independent");
        }
        return new Recording(history, remarks);
    }
}
