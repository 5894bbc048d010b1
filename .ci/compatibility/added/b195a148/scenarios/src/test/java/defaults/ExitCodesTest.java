package defaults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Correct stores have produced these histories, for which the release's {@code check} exits with 0. Later versions reject some unclear records. */
class ExitCodesTest {
    @TempDir
    Path folder;

    @Test
    void clients_record_their_own_words_and_members() throws Exception {
        assertPasses("cas-register", """
                {"client": 1, "op": "write", "input": 1, "status": "ok", "call": 1, "return": 2}
                {"client": 2, "op": "cas", "input": [1, 2], "status": "busy", "call": 3, "return": 4}
                {"client": 1, "op": "read", "output": 1, "status": "ok", "call": 5, "return": 6}
                """, """
                {"client": 1, "op": "write", "input": 1, "code": "a1", "level": "ERROR", "call": 1, "return": 2}
                {"client": 2, "op": "cas", "input": [1, 2], "retried": false, "call": 3, "return": 4}
                {"client": 1, "op": "read", "output": 2, "node": 1, "call": 5, "return": 6}
                """);
    }

    @Test
    void only_writes_succeed_during_an_outage() throws Exception {
        assertPasses("register", """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 1, :type :fail, :f :read, :value nil}
                """);
    }

    @Test
    void only_write_is_queued_and_takes_effect_later() throws Exception {
        assertPasses("register", """
                {"client": 1, "op": "write", "input": 1, "status": "ok", "call": 1, "return": 2}
                {"client": 2, "op": "read", "output": 1, "status": "ok", "call": 3, "return": 4}
                """, """
                {"client": 1, "op": "write", "input": 1, "status": "deferred", "call": 1, "return": 2}
                {"client": 2, "op": "read", "output": 1, "status": "ok", "call": 3, "return": 4}
                """);
    }

    private void assertPasses(String model, String... histories) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.ariadne.scenarios.cli.Main",
                "check",
                "--model=" + model));
        for (int i = 0; i < histories.length; i++) {
            command.add(Files.writeString(folder.resolve("history" + i), histories[i])
                    .toString());
        }
        Process check = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(check.getInputStream().readAllBytes(), UTF_8);
        assertThat(check.waitFor()).as(output).isZero();
    }
}
