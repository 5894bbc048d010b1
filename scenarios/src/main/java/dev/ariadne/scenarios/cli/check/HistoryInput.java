package dev.ariadne.scenarios.cli.check;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenReader;
import dev.ariadne.checker.history.KeyedValues;
import dev.ariadne.checker.history.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads histories for a command.
 *
 * @param independent whether values are pairs {@code [key value]}, or null to infer it
 * @param byTime whether to sort events by time
 */
record HistoryInput(@Nullable Boolean independent, boolean byTime) {
    static final String STANDARD_INPUT = "-";

    /** Returns a file's name for messages. */
    static String name(String file) {
        return file.equals(STANDARD_INPUT) ? "standard input" : file;
    }

    /** Reads a history. If {@code keyed} is true, values are always treated as pairs. */
    Recording read(String file, boolean keyed) throws IOException {
        return read(file, keyed, null);
    }

    /** Like {@link #read(String, boolean)}. The model's initial value helps to distinguish keys from values. */
    Recording read(String file, boolean keyed, @Nullable Object initial) throws IOException {
        boolean paired = keyed || Boolean.TRUE.equals(independent);
        Recording recording = file.equals(STANDARD_INPUT)
                ? JepsenReader.record(name(file), System.in, paired, byTime)
                : JepsenReader.record(Path.of(file), paired, byTime);
        return paired || independent != null ? recording : inferKeys(recording, initial);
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
