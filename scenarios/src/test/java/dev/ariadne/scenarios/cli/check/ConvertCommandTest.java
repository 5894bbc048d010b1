package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.cli.Console;
import dev.ariadne.scenarios.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ConvertCommandTest {
    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void converts_a_history_to_each_format() throws IOException {
        String json = """
                {"process":0,"type":"invoke","f":"put","key":"k","value":"v"}
                {"process":0,"type":"ok","f":"put","key":"k","value":"v"}
                """;
        assertThat(convert(json, "edn")).isEqualTo("""
                {:index 0, :process 0, :type :invoke, :f :put, :value ["k" "v"]}
                {:index 1, :process 0, :type :ok, :f :put, :value ["k" "v"]}
                """);
        assertThat(convert(json, "porcupine")).isEqualTo("""
                {:process 0, :type :invoke, :f :put, :key "k", :value "v"}
                {:process 0, :type :ok, :f :put, :key "k", :value "v"}
                """);
        assertThat(convert("{:process 0 :type :invoke :f :read}", "json"))
                .isEqualTo("{\"index\":0,\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"value\":null}\n");
    }

    @Test
    void edn_renumbers_a_client_after_an_indeterminate_operation() throws IOException {
        String lost = """
                {:process 0 :type :invoke :f :read} {:process 0 :type :info :f :read} {:process 0 :type :invoke :f :read}
                """;
        assertThat(convert(lost, "edn").lines().skip(2))
                .containsExactly("{:index 2, :process 1, :type :invoke, :f :read, :value nil}");
    }

    @ParameterizedTest
    @CsvSource({"edn, 1, 0", "edn, 5, 1", "json, 1, 0", "json, 5, 1"})
    void missing_register_is_checked_even_if_nil_reads_are_ignored(String notation, int time, int exitCode)
            throws IOException {
        String records =
                "{:op :write :input 1 :call 3 :return 4 :status 204} {:op :read :call %s :return %<s :status 404}";
        Path file = Files.writeString(directory.resolve("converted"), convert(records.formatted(time), notation));
        assertThat(Console.run(out, err, Console.words("check --model cas-register --nil-read unknown %s", file)))
                .isEqualTo(exitCode);
    }

    @Test
    void unconvertible_history_is_rejected_in_one_line() throws IOException {
        convert("{:process 0 :type :invoke :f :put :value [\"k\" \"v\"]}", "porcupine");
        convert("[", "edn");
        assertThat(err.toString().lines())
                .containsExactly(
                        "ariadne: porcupine's log supports only successful put, append and get, not event 0, :put UNKNOWN",
                        "ariadne: " + directory.resolve("history") + ":1:1: '[' is never closed");
    }

    @Test
    void missing_file_is_rejected_in_one_line() {
        assertThat(run(directory, new PrintWriter(out), "json")).isEqualTo(2);
        assertThat(err.toString().lines())
                .containsExactly("ariadne: " + directory
                        + ": the directory has no history.edn; pass the file that contains the history");
    }

    @Test
    void failed_output_is_reported() throws IOException {
        Path file = Files.writeString(directory.resolve("history"), "{:process 0 :type :invoke :f :read}");
        Writer full = new Writer() {
            @Override
            public void write(char[] chars, int from, int length) throws IOException {
                throw new IOException("No space left on device");
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        assertThat(run(file, new PrintWriter(full), "json")).isEqualTo(2);
        assertThat(err.toString().lines()).containsExactly("ariadne: standard output: cannot be written");
    }

    private String convert(String history, String notation) throws IOException {
        out.getBuffer().setLength(0);
        Path file = Files.writeString(directory.resolve("history"), history);
        int exit = run(file, new PrintWriter(out), notation);
        assertThat(exit).isEqualTo(out.getBuffer().isEmpty() ? 2 : 0);
        return out.toString();
    }

    private int run(Path file, PrintWriter to, String notation) {
        CommandLine commandLine = Main.commandLine();
        commandLine.setOut(to);
        commandLine.setErr(new PrintWriter(err));
        return commandLine.execute("convert", file.toString(), "--to", notation);
    }
}
