package dev.ariadne.kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests a node's start-up with raftexample's flags and in a container's environment. */
class NodeFlagsTest {
    @TempDir
    private Path temporary;

    @Test
    void flags_may_have_one_dash() {
        String cluster = "127.0.0.1:9021,127.0.0.1:9022";
        assertThat(settings(Map.of(), "-id", "2", "-cluster", cluster, "-port", "9131", "-join"))
                .contains("id = 2\n", "cluster = " + cluster + "\n", "port = 9131\n", "join = true\n");
        assertThat(settings(Map.of(), "-id=2", "-cluster=" + cluster)).contains("id = 2\n", "join = false\n");
    }

    @Test
    void a_service_that_is_named_ariadne_sets_no_port() {
        Map<String, String> pod = Map.of(
                "ARIADNE_PORT", "tcp://10.96.0.17:9121",
                "ARIADNE_SERVICE_HOST", "10.96.0.17",
                "ARIADNE_SERVICE_PORT", "9121",
                "ARIADNE_WAITING", "77");
        assertThat(settings(pod)).contains("port = 9121\n", "waiting = 77\n");
    }

    @Test
    void a_first_member_may_listen_on_all_addresses_of_its_machine() {
        assertThat(settings(Map.of(), "--listen", "0.0.0.0:9021", "--insecure")).contains("listen = 0.0.0.0:9021\n");
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(new NodeCommand(Map.of())).setErr(new PrintWriter(err, true));
        String nobody = "127.0.0.1:1";
        assertThat(command.execute(
                        "--listen", nobody, "--data", temporary.resolve("new").toString()))
                .isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(err.toString()).contains("is not one of the initial members");
    }

    /** Returns the effective settings of a node. */
    private static String settings(Map<String, String> environment, String... flags) {
        StringWriter out = new StringWriter();
        CommandLine command = new CommandLine(new NodeCommand(environment)).setOut(new PrintWriter(out, true));
        String[] all = new String[flags.length + 1];
        System.arraycopy(flags, 0, all, 0, flags.length);
        all[flags.length] = "--print-config";
        assertThat(command.execute(all)).isZero();
        return out.toString().replace(System.lineSeparator(), "\n");
    }
}
