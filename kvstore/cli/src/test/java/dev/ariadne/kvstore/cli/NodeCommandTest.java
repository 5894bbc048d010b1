package dev.ariadne.kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.ariadne.kvstore.host.HttpLimits;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Checks a node's settings, and the one-line messages of a node that cannot run. */
class NodeCommandTest {
    private static final int CANNOT_RUN = 1;
    private static final int USAGE = 2;

    @TempDir
    Path temporary;

    @Test
    void port_in_use_is_reported() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            complains(CANNOT_RUN, "cannot listen at " + address + " for other nodes: ", "--cluster", address);
            complains(
                    CANNOT_RUN,
                    "cannot listen at " + address + " for clients: ",
                    "--cluster",
                    "http://127.0.0.1:0",
                    "--port",
                    Integer.toString(taken.getLocalPort()));
        }
    }

    @Test
    void unusable_directory_is_reported() throws Exception {
        Path file = Files.createFile(temporary.resolve("file"));
        complains(CANNOT_RUN, "cannot open directory " + file + ": ", "--data", file.toString());
        Path nowhere = temporary.resolve("no/where");
        complains(CANNOT_RUN, "cannot open directory " + nowhere + ": ", "--data", nowhere.toString());
        assumeThat(Path.of("/proc/self")).exists();
        complains(CANNOT_RUN, "cannot open directory " + Path.of("/proc/ariadne") + ": ", "--data", "/proc/ariadne");
    }

    @Test
    void directory_with_other_contents_is_rejected() throws Exception {
        Files.createFile(temporary.resolve("letter"));
        complains(CANNOT_RUN, temporary + " is not formatted", "--data", temporary.toString());
    }

    @Test
    void diverged_directory_is_rejected_with_exit_code_1() throws Exception {
        Files.createFile(temporary.resolve("wal-0000000000000001"));
        Files.createFile(temporary.resolve(".diverged"));
        complains(CANNOT_RUN, temporary + " must not be used", "--data", temporary.toString());
    }

    @Test
    void first_start_can_override_the_join_setting_of_a_file() throws Exception {
        Path file = Files.writeString(temporary.resolve("node.conf"), "join = true");
        assertThat(printed(Map.of(), "--config", file.toString(), "--join=false"))
                .contains("join = false");
    }

    @Test
    void invalid_flags_are_rejected() {
        complains(USAGE, "'nonsense' is not an address", "--cluster", "nonsense");
        complains(USAGE, "--id 4 is out of range: --cluster has 1 addresses", "--id", "4");
        complains(USAGE, "port must be between 0 and 65535, but is 99999", "--cluster", "127.0.0.1:99999");
        complains(USAGE, "the cluster contains a duplicate address", "--cluster", "127.0.0.1:1,127.0.0.1:1");
        complains(USAGE, "'nonsense' is not an address", "--listen", "nonsense");
        complains(USAGE, "node 1 at 127.0.0.1:1 is not one of the initial members", "--listen", "127.0.0.1:1");
        complains(CANNOT_RUN, "node 1 cannot join: no member responded", "--join");
    }

    @Test
    void settings_come_from_the_command_line_the_environment_and_a_file_in_this_order() throws Exception {
        Path file = temporary.resolve("node.conf");
        Files.writeString(file, """
                # where the first three listen
                cluster = "127.0.0.1:1,127.0.0.1:2,127.0.0.1:3"
                id = 3
                port = 1003
                waiting=77
                join = true
                """);
        Map<String, String> environment =
                Map.of("ARIADNE_PORT", "2003", "ARIADNE_WAITING", "88", "ARIADNE_DATA", "d", "ARIADNE_HOME", "/h");
        assertThat(printed(environment, "--config", file.toString(), "--waiting", "99"))
                .contains("cluster = 127.0.0.1:1,127.0.0.1:2,127.0.0.1:3", "id = 3", "join = true", "data = d")
                .contains("port = 2003", "waiting = 99", "sessions = 10000", "# listen =")
                .noneMatch(line -> line.contains("config"));
        assertThat(printed(Map.of("ARIADNE_CONFIG", file.toString()))).contains("port = 1003");
        assertThat(printed(Map.of())).contains("port = 9121", "join = false", "id = 1");
    }

    @Test
    void misspelled_variable_is_reported() {
        Map<String, String> environment = Map.of(
                "ARIADNE_TOKENFILE",
                "t",
                "ARIADNE_TOKEN_FILE",
                "t",
                "ARIADNE_HOME",
                "h",
                "ARIADNE_1_SERVICE_HOST",
                "h");
        assertThat(new Settings(NodeCommand::new, environment)
                        .ignoredVariables(new CommandLine(new NodeCommand()).getCommandSpec()))
                .containsExactly("ARIADNE_TOKENFILE");
    }

    @Test
    void flags_may_have_one_dash() {
        String cluster = "127.0.0.1:9021,127.0.0.1:9022";
        assertThat(printed(Map.of(), "-id", "2", "-cluster", cluster, "-port", "9131", "-join"))
                .contains("id = 2", "cluster = " + cluster, "port = 9131", "join = true");
        assertThat(printed(Map.of(), "-id=2", "-cluster=" + cluster)).contains("id = 2", "join = false");
    }

    @Test
    void a_service_that_is_named_ariadne_sets_no_port() {
        Map<String, String> pod = Map.of(
                "ARIADNE_PORT", "tcp://10.96.0.17:9121",
                "ARIADNE_SERVICE_HOST", "10.96.0.17",
                "ARIADNE_SERVICE_PORT", "9121",
                "ARIADNE_WAITING", "77");
        assertThat(printed(pod)).contains("port = 9121", "waiting = 77");
    }

    @Test
    void wildcard_listen_address_is_a_valid_setting() {
        assertThat(printed(Map.of(), "--listen", "0.0.0.0:9021", "--insecure")).contains("listen = 0.0.0.0:9021");
    }

    @Test
    void limits_are_settings() {
        assertThat(limits()).isEqualTo(HttpLimits.DEFAULT);
        assertThat(limits("--connections", "1", "--line-kib", "2", "--headers-kib", "3", "--body-kib", "4"))
                .isEqualTo(new HttpLimits(
                        1, 2 << 10, 3 << 10, 4 << 10, 64 << 20, 16, 1024, 256, seconds(10), seconds(30), seconds(120)));
        assertThat(limits("--bodies-mib", "5", "--pipelined", "6", "--request-seconds", "7"))
                .extracting(HttpLimits::bodiesBytesMax, HttpLimits::pipelinedMax, HttpLimits::requestNanos)
                .containsExactly(5L << 20, 6, seconds(7));
        assertThat(limits("--operations", "10", "--watches", "11"))
                .extracting(HttpLimits::operationsMax, HttpLimits::watchesMax)
                .containsExactly(10, 11);
        assertThat(limits("--answer-seconds", "8", "--idle-seconds", "9"))
                .extracting(HttpLimits::answerNanos, HttpLimits::idleNanos)
                .containsExactly(seconds(8), seconds(9));
    }

    private static HttpLimits limits(String... flags) {
        LimitOptions options = new LimitOptions();
        new CommandLine(CommandLine.Model.CommandSpec.create()
                        .addMixin("limits", CommandLine.Model.CommandSpec.forAnnotatedObject(options)))
                .parseArgs(flags);
        return options.read();
    }

    private static long seconds(long seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void printed_configuration_gives_the_same_settings_when_read_back() throws Exception {
        List<String> all = printed(Map.of(), "--waiting", "99", "--cluster", "127.0.0.1:1,127.0.0.1:2", "--id", "2");
        Path file = Files.write(temporary.resolve("node.conf"), all);
        assertThat(printed(Map.of(), "--config", file.toString())).isEqualTo(all);
    }

    @Test
    void invalid_settings_are_rejected() throws Exception {
        says(
                "ARIADNE_PORT: Invalid value for option '--port': 'high' is not an int",
                "",
                Map.of("ARIADNE_PORT", "high"));
        says("ARIADNE_JOIN: 'join' must be true or false, not 'yes'", "", Map.of("ARIADNE_JOIN", "yes"));
        says("FILE:2: Invalid value for option '--id': 'one' is not an int", "\nid = one", Map.of());
        says("FILE:1: unknown setting 'prot'; the settings are cluster, id, port, ", "prot = 1", Map.of());
        says("FILE:1: 'port 1' is not 'setting = value'", "port 1", Map.of());
        says("FILE:2: 'port' is set twice", "port = 1\nport = 1", Map.of());
        says("FILE:1: unknown setting 'config'", "config = x", Map.of());
        says("--quota-mib must be positive, not 0.0", "quota-mib = 0", Map.of());
        says("--disk-timeout-millis must be positive, not 0", "disk-timeout-millis = 0", Map.of());
        says("waitingMax must be positive, not 0", "waiting = 0", Map.of());
        says("snapshotEveryBytes is 0, but must be positive", "snapshot-mib = 0", Map.of());
        says("the connection limit must be positive, not 0", "connections = 0", Map.of());
        says("the limit on concurrent operations must be positive, not -1", "operations = -1", Map.of());
        says("the limit on concurrent watches must be positive, not 0", "", Map.of("ARIADNE_WATCHES", "0"));
        says("--body-kib must be between 1 and 2097151, not 0", "body-kib = 0", Map.of());
        says(
                "the size limit for all bodies (1048576 bytes) must not be less than the limit for one body (2102272 bytes)",
                "bodies-mib = 1",
                Map.of());
        complains(USAGE, "cannot read " + temporary.resolve("none") + ": ", "--config", temporary + "/none");
    }

    private void says(String beginning, String contents, Map<String, String> environment) throws Exception {
        Path file = temporary.resolve("node.conf");
        Files.writeString(file, contents);
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(new NodeCommand(environment)).setErr(new PrintWriter(err));
        assertThat(command.execute("--config", file.toString())).isEqualTo(USAGE);
        assertThat(err.toString())
                .startsWith("ariadne: " + beginning.replace("FILE", file.toString()))
                .hasLineCount(1);
    }

    private static List<String> printed(Map<String, String> environment, String... flags) {
        StringWriter out = new StringWriter();
        CommandLine command = new CommandLine(new NodeCommand(environment)).setOut(new PrintWriter(out));
        List<String> all = new ArrayList<>(List.of(flags));
        all.add("--print-config");
        assertThat(command.execute(all.toArray(String[]::new))).isZero();
        return out.toString().lines().toList();
    }

    private void complains(int exitCode, String beginning, String... flags) {
        List<String> all = new ArrayList<>(List.of(flags));
        if (!all.contains("--cluster")) {
            all.addAll(List.of("--cluster", "127.0.0.1:0"));
        }
        if (!all.contains("--port")) {
            all.addAll(List.of("--port", "0"));
        }
        if (!all.contains("--data")) {
            all.addAll(List.of("--data", temporary.resolve("unused").toString()));
        }
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(new NodeCommand()).setErr(new PrintWriter(err));
        assertThat(command.execute(all.toArray(String[]::new))).isEqualTo(exitCode);
        assertThat(err.toString()).startsWith("ariadne: " + beginning).hasLineCount(1);
    }
}
