package dev.ariadne.scenarios.cli.check;

import dev.ariadne.scenarios.cli.Console;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code ariadne check}, and collects the output of all calls of a test. */
abstract class CheckFixture {
    static final String READ_OF_ONE = """
            {:process 0, :type :invoke, :f :read, :value nil}
            {:process 0, :type :ok, :f :read, :value 1}
            """;

    @TempDir
    Path directory;

    final StringWriter out = new StringWriter();
    final StringWriter err = new StringWriter();

    /** Checks a history in the file {@code history.edn}, and returns the exit code. See {@link Console#words} for the options. */
    int check(String history, String options, Object... values) throws IOException {
        return run(Files.writeString(directory.resolve("history.edn"), history), options, values);
    }

    int run(Path file, String options, Object... values) {
        List<String> arguments = new ArrayList<>(Console.words("check " + options, values));
        arguments.add(file.toString());
        return Console.run(out, err, arguments);
    }
}
