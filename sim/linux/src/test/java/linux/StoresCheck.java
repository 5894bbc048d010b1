package linux;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;

/**
 * Writes to servers from Debian's packages during crashes, power losses and partitions. {@code .ci/checks/packaged-servers} installs them, and selects
 * this class by its name.
 *
 * <p>A script in the resource folder {@code servers} describes each server. The function {@code prepare} writes its configuration, and
 * {@code serve} runs it. The optional function {@code create} creates a table, {@code put} stores a name, and {@code list} prints all names.
 */
@Tag("live")
class StoresCheck {
    private static final Duration WINDOW = Duration.ofSeconds(12);

    @SimTest(seeds = 2)
    void apache(Sim sim) throws IOException {
        writeDuringFaults(sim, "apache", 8080); // WebDAV does not sync its files
    }

    @SimTest(seeds = 2)
    void bind(Sim sim) throws IOException {
        assertThat(writeDuringFaults(sim, "bind", 5353)).isEmpty();
    }

    @SimTest(seeds = 2)
    void clickhouse(Sim sim) throws IOException {
        writeDuringFaults(sim, "clickhouse", 8123); // MergeTree does not sync its parts
    }

    @SimTest(seeds = 2)
    void firebird(Sim sim) throws IOException {
        assertThat(writeDuringFaults(sim, "firebird", 3050)).isEmpty();
    }

    @SimTest(seeds = 2)
    void influxdb(Sim sim) throws IOException {
        assertThat(writeDuringFaults(sim, "influxdb", 8086)).isEmpty();
    }

    @SimTest(seeds = 2)
    void openldap(Sim sim) throws IOException {
        assertThat(writeDuringFaults(sim, "openldap", 3890, Path.of("/etc/ldap/schema")))
                .isEmpty();
    }

    @SimTest(seeds = 2)
    void subversion(Sim sim) throws IOException {
        assertThat(writeDuringFaults(sim, "subversion", 3690)).isEmpty();
    }

    @SimTest(seeds = 2)
    void tarantool(Sim sim) throws IOException {
        assertThat(writeDuringFaults(sim, "tarantool", 3301)).isEmpty();
    }

    /** Checks that the server stores a name after the faults, and returns the acknowledged names that it has lost. */
    private static List<String> writeDuringFaults(Sim sim, String name, int port, Path... files) throws IOException {
        String functions;
        try (InputStream in =
                Objects.requireNonNull(StoresCheck.class.getResourceAsStream("servers/" + name + ".sh"))) {
            functions = "PATH=$PATH:/usr/sbin SERVER=server; mkdir -p /data; cd /data; create() { :; }\n"
                    + new String(in.readAllBytes(), UTF_8);
        }
        JavaProgram shell = Linux.program("sh").withFiles(files);
        Machine server = sim.server("server", shell, "-ec", functions + "serve");
        server.setup(shell, "-ec", functions + "prepare").readyOnPort(port);
        sim.awaitReady();

        String writes = """
                sleep 1; create; put item0; echo acknowledged item0
                number=0
                until [ -e /stop ]; do
                  number=$((number + 1))
                  if put item$number >/dev/null; then echo acknowledged item$number; fi
                  sleep 0.5
                done
                put item1000; list; echo finished; sleep 1000
                """;
        Machine writer = sim.server("writer", Linux.program("sh"), "-ec", functions + writes);
        writer.readyOnLog("acknowledged item0");
        sim.awaitReady();
        sim.clients(1, client -> Thread.sleep(WINDOW.toMillis()));
        sim.run(Faults.of(CRASH, POWER_LOSS, PARTITION)
                .on(server)
                .during(WINDOW)
                .every(Duration.ofSeconds(2))
                .lasting(Duration.ofSeconds(1)));
        sim.runFor(Duration.ofSeconds(3));
        writer.write("/stop", "");
        sim.await("the list", Duration.ofSeconds(30), () -> writer.log().contains("finished") || !writer.isUp());

        String log = writer.log();
        List<String> listed = matches("(?<!acknowledged )item\\d+", log);
        assertThat(listed).as(log).contains("item1000");
        return matches("(?<=acknowledged )item\\d+", log).stream()
                .filter(item -> !listed.contains(item))
                .toList();
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
