package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.Jvms;
import dev.ariadne.scenarios.cli.Main;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckCommandTest extends CheckFixture {
    @ParameterizedTest
    @ValueSource(strings = {"auto", "wgl", "zones", "knossos", "knossos-linear", "knossos-wgl"})
    void linearizable_history_exits_with_0(String engine) throws IOException {
        assertThat(check(READ_OF_ONE, "--model cas-register --initial 1 --engine %s", engine))
                .isZero();
        assertThat(out.toString().lines())
                .containsExactly(
                        "linearizable",
                        "engine " + engine + ", operations 1, partitions 1, steps 1",
                        "model cas-register, a failed cas did not happen",
                        "1 operation: 1 succeeded, 0 failed, 0 indeterminate");
        assertThat(err.toString()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "wgl", "zones", "knossos", "knossos-linear", "knossos-wgl"})
    void violation_exits_with_1_and_names_the_completion(String engine) throws IOException {
        assertThat(check(READ_OF_ONE, "--model cas-register --initial 0 --engine %s --no-certificate", engine))
                .isEqualTo(1);
        assertThat(out.toString().lines())
                .containsExactly(
                        "not linearizable: no order explains event 1, where process 0 completes :read with 1",
                        "engine " + engine + ", operations 1, partitions 1, steps 1",
                        "model cas-register, a failed cas did not happen",
                        "1 operation: 1 succeeded, 0 failed, 0 indeterminate");
    }

    @Test
    void keys_are_named() throws IOException {
        String history = READ_OF_ONE.replace("nil", "[:x nil]").replace("1}", "[:x 1]}");
        assertThat(check(history, "--model register --independent")).isEqualTo(1);
        assertThat(out.toString()).startsWith("not linearizable, key :x: no order explains event 1");
    }

    @Test
    void exhausted_budget_exits_with_3() throws IOException {
        assertThat(check(READ_OF_ONE + READ_OF_ONE, "--model register --initial 1 --engine wgl --budget 1"))
                .isEqualTo(3);
        assertThat(out.toString())
                .startsWith("unknown: more than 1 steps; all completions before event 3 have an order");
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void default_budget_grows_with_the_history() throws IOException {
        String hard = "{:process %d :type :invoke :f :add :value 1}".repeat(3) + "{:process 9 :type :invoke :f :read}"
                + "{:process %d :type :ok :f :add :value 1}".repeat(3) + "{:process 9 :type :ok :f :read :value %d}\n";
        StringBuilder history = new StringBuilder();
        for (int sum = 0; sum < 300_000; sum += 3) {
            history.append(hard.formatted(0, 1, 2, 0, 1, 2, sum));
        }
        assertThat(check(history.toString(), "--model counter --engine wgl")).isZero();
        assertThat(out.toString()).contains("operations 400000, partitions 1, steps 2300000");
    }

    @Test
    void unreadable_input_exits_with_2_and_one_line() throws IOException {
        assertThat(check("[", "--model register")).isEqualTo(2);
        assertThat(check("{:process 0 :type :invoke :f :jump}", "--model register"))
                .isEqualTo(2);
        assertThat(check("{:process 0 :type :invoke :f \"a\\n\"}", "--model register"))
                .isEqualTo(2);
        assertThat(check("", "--model tree")).isEqualTo(2);
        assertThat(check("", "--model mutex --initial {")).isEqualTo(2);
        assertThat(check("", "--model register --budget 0")).isEqualTo(2);
        assertThat(run(directory.resolve("absent.edn"), "--model register")).isEqualTo(2);
        Path binary = Files.write(directory.resolve("binary"), new byte[] {(byte) 0xff});
        assertThat(run(binary, "--model register")).isEqualTo(2);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString().lines())
                .containsExactly(
                        directory.resolve("history.edn") + ":1:1: '[' is never closed",
                        directory.resolve("history.edn")
                                + ": event 0 of process 0: no function :jump in this model, which has read, write",
                        directory.resolve("history.edn")
                                + ": event 0 of process 0: no function :a\\u000a in this model, which has read, write",
                        "no model 'tree'; there are register, cas-register, multi-register, mutex, fifo-queue,"
                                + " unordered-queue, set, counter, key-value, append-kv",
                        "--initial:1:1: '{' is never closed",
                        "--budget must be at least 1, not 0",
                        directory.resolve("absent.edn") + ": no such file",
                        binary + ":1:1: byte 0xff is not UTF-8 here; save the file as UTF-8");
    }

    @Test
    void usage_error_exits_with_2_and_one_line() throws IOException {
        assertThat(check("", "--engine auto")).isEqualTo(2);
        err.getBuffer().setLength(0);
        assertThat(check("", "--model register --engine steam")).isEqualTo(2);
        assertThat(check("", "--model register --jobs 0")).isEqualTo(2);
        assertThat(check("", "--model mutex --nil-read absent")).isEqualTo(2);
        assertThat(check("", "--model register --failed-cas observe")).isEqualTo(2);
        assertThat(run(directory, "--model register")).isEqualTo(2);
        assertThat(err.toString().lines())
                .containsExactly(
                        "unknown engine 'steam'; the engines are auto, frontier, wgl, zones, knossos-linear, knossos-wgl,"
                                + " knossos, all",
                        "--jobs must be at least 1, not 0",
                        "--nil-read: model 'mutex' has no ambiguous nil reads",
                        "--failed-cas: model 'register' has no compare-and-set",
                        directory + ": no operation was found, so there is nothing to check");
    }

    @Test
    void json_lines_are_read_as_well() throws IOException {
        String json = """
            {"process":0,"type":"invoke","f":"put","key":"k","value":"1"}
            {"process":0,"type":"ok","f":"put","key":"k"}
            {"process":0,"type":"invoke","f":"get","key":"k"}
            {"process":0,"type":"ok","f":"get","key":"k","value":"2"}
            """;
        assertThat(check(json, "--model key-value")).isEqualTo(1);
        assertThat(out.toString())
                .startsWith(
                        "not linearizable, key \"k\": no order explains event 3, where process 0 completes :get with"
                                + " \"2\"");
    }

    @Test
    void standard_input_is_read_as_well() {
        InputStream terminal = System.in;
        try {
            System.setIn(new ByteArrayInputStream(READ_OF_ONE.getBytes(StandardCharsets.UTF_8)));
            assertThat(run(Path.of("-"), "--model register --initial 1")).isZero();
            System.setIn(new ByteArrayInputStream("{".getBytes(StandardCharsets.UTF_8)));
            assertThat(run(Path.of("-"), "--model register")).isEqualTo(2);
            assertThat(err.toString().lines()).containsExactly("standard input:1:1: '{' is never closed");
        } finally {
            System.setIn(terminal);
        }
    }

    @Test
    void each_file_gets_a_verdict_and_the_worst_is_the_exit_code() throws IOException {
        Path good = Files.writeString(directory.resolve("good"), READ_OF_ONE);
        Path bad = Files.writeString(directory.resolve("bad"), READ_OF_ONE.replace("1}", "2}"));
        Path open = Files.writeString(directory.resolve("open"), READ_OF_ONE + READ_OF_ONE);
        Path damaged = Files.writeString(directory.resolve("damaged"), "[");
        String options = "--model register --initial 1 --engine wgl --budget 1 %s";
        assertThat(run(good, options, good)).isZero();
        assertThat(run(open, options, good)).isEqualTo(3);
        assertThat(run(bad, options, good)).isEqualTo(1);
        out.getBuffer().setLength(0);
        assertThat(run(open, options + " %s --no-certificate", bad, damaged)).isEqualTo(2);
        assertThat(out.toString().lines().filter(line -> !line.matches("(engine|model|\\d+ operations?:) .*")))
                .containsExactly(
                        bad + ": not linearizable: no order explains event 1, where process 0 completes :read with 2",
                        open + ": unknown: more than 1 steps; all completions before event 3 have an order");
        assertThat(err.toString().lines()).containsExactly(damaged + ":1:1: '[' is never closed");
    }

    @Test
    void all_engines_agree() throws IOException {
        assertThat(check(READ_OF_ONE, "--model register --engine all --no-certificate"))
                .isEqualTo(1);
        assertThat(out.toString().lines())
                .containsExactly(
                        "not linearizable: no order explains event 1, where process 0 completes :read with 1",
                        "engine frontier, operations 1, partitions 1, steps 0",
                        "engine wgl, operations 1, partitions 1, steps 1",
                        "engine zones, operations 1, partitions 1, steps 1",
                        "engine knossos-linear, operations 1, partitions 1, steps 1",
                        "engine knossos-wgl, operations 1, partitions 1, steps 1",
                        "engine knossos, operations 1, partitions 1, steps 1",
                        "model register",
                        "1 operation: 1 succeeded, 0 failed, 0 indeterminate");
    }

    @Test
    void model_options_are_applied_and_printed() throws IOException {
        String history = """
            {:process 0, :type :invoke, :f :cas, :value [0 1]}
            {:process 0, :type :fail, :f :cas, :value [0 1]}
            {:process 0, :type :invoke, :f :read}
            {:process 0, :type :ok, :f :read, :value nil}
            """;
        String model = "--model cas-register --initial 0";
        assertThat(check(history, model + " --nil-read unknown")).isEqualTo(3);
        assertThat(check(history, model + " --no-certificate --nil-read absent"))
                .isEqualTo(1);
        assertThat(check(history, model + " --no-certificate --failed-cas observe"))
                .isEqualTo(1);
        assertThat(out.toString().lines().skip(4))
                .containsExactly(
                        "not linearizable: no order explains event 3, where process 0 completes :read with nil",
                        "engine auto, operations 1, partitions 1, steps 1",
                        "model cas-register, a failed cas did not happen, a nil read found nothing",
                        "2 operations: 1 succeeded, 1 failed, 0 indeterminate",
                        "not linearizable: no order explains event 1, where process 0 completes :cas [0 1], which"
                                + " failed",
                        "engine auto, operations 2, partitions 1, steps 0",
                        "model cas-register, a failed cas found another value",
                        "2 operations: 1 succeeded, 1 failed, 0 indeterminate");
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void verdict_is_printed_even_if_the_explanation_runs_out_of_memory() throws Exception {
        StringBuilder history = new StringBuilder();
        for (int value = 0; value < 30_000; value++) {
            history.append(
                    "{:process 0 :type :invoke :f :write :value " + value + "}{:process 0 :type :info :f :write}\n");
        }
        for (int value : new int[] {5, 6, 5}) {
            history.append(
                    "{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value " + value + "}\n");
        }
        Path file = Files.writeString(directory.resolve("long.edn"), history);
        Path told = directory.resolve("told");
        Process check = Jvms.of(List.of("-Xmx64m"), Main.class, "check", "--model", "register", file.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(told.toFile())
                .start();
        assertThat(check.waitFor()).isEqualTo(1);
        assertThat(Files.readString(told)).contains("does not fit into a heap", "the verdict is valid");
    }
}
