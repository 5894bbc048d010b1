package dev.ariadne.scenarios.cli.check;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenReader;
import dev.ariadne.checker.history.KeyedValues;
import dev.ariadne.checker.history.ReadOptions;
import dev.ariadne.checker.history.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads histories for a command, and has the options that describe a file. */
final class HistoryInput {
    static final String STANDARD_INPUT = "-";

    @Option(names = "--by-time", description = "Sort events by time instead of reading them in file order.")
    private boolean byTime;

    @Option(
            names = "--outcome",
            paramLabel = "MEMBER",
            description =
                    "The member that states each outcome, with its values, as in 'state ok=done fail=rejected,full"
                            + " missing=no_key mismatch=conflict unknown=*'. With 'none', every operation that returned has"
                            + " succeeded (default: the members status and error).")
    private @Nullable String outcome;

    @Option(
            names = "--omit",
            paramLabel = "FUNCTION",
            split = ",",
            description = "Omit the operations with this function.")
    private List<String> omitted = new ArrayList<>();

    @Option(names = "--strict", description = "Reject a file with a member that the checker does not use.")
    private boolean isStrict;

    /** Returns a file's name for messages. */
    static String name(String file) {
        return file.equals(STANDARD_INPUT) ? "standard input" : file;
    }

    ReadOptions options() {
        ReadOptions options =
                ReadOptions.DEFAULT.byTime(byTime).strict(isStrict).omit(omitted);
        return outcome == null ? options : options.outcome(outcome);
    }

    static Recording read(String file, ReadOptions options) throws IOException {
        return file.equals(STANDARD_INPUT)
                ? JepsenReader.record(name(file), System.in, options)
                : JepsenReader.record(Path.of(file), options);
    }

    /**
     * Reads a history whose values may be pairs {@code [key value]}.
     *
     * @param independent whether they are pairs, or null to infer it
     * @param initial the model's initial value, which helps to distinguish keys from values
     */
    static Recording read(String file, ReadOptions options, @Nullable Boolean independent, @Nullable Object initial)
            throws IOException {
        Recording recording = read(file, options.independent(Boolean.TRUE.equals(independent)));
        return independent == null ? inferKeys(recording, initial) : recording;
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
