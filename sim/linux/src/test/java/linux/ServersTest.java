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
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs servers for which Ariadne has no module. */
@Tag("live")
class ServersTest {
    private static final String NOTES = """
            const fs = require('fs'), notes = fs.openSync('/notes', 'a+');
            fs.fsyncSync(fs.openSync('/', 'r'));
            require('http').createServer((request, response) => {
              if (request.url === '/') return response.end(fs.readFileSync('/notes'));
              fs.write(notes, `${request.url};${Math.random()} ${Date.now()}\\n`, () =>
                process.env.SYNC ? fs.fsync(notes, () => response.end()) : response.end());
            }).listen(8080);
            """;

    @BeforeAll
    static void requireServers() {
        Programs.require("node");
        Programs.require("redis-server");
    }

    @SimTest(seeds = 2)
    void acknowledged_notes_survive(Sim sim) {
        Machine notes = sim.server("notes", Linux.program("node"), "/notes.js");
        notes.environment("SYNC", "yes").readyOnPort(8080).write("/notes.js", NOTES);
        sim.clients(2, client -> client.retry(() -> get("/" + client.name())));
        sim.run(Faults.of(CRASH, POWER_LOSS, PARTITION));
        assertThat(sim.call(() -> get("/"))).contains("client1", "client2");
    }

    @SimTest(seeds = 2)
    void a_node_service_that_syncs_keeps_its_notes(Sim sim) {
        assertThat(lostNotes(sim, "yes")).isEmpty();
    }

    @SimTest(seeds = 2, reachAll = true)
    @Tag("rotated")
    void a_node_service_that_does_not_sync_loses_a_note(Sim sim) {
        sim.sometimes("a note is lost", !lostNotes(sim, "").isEmpty());
    }

    private static List<String> lostNotes(Sim sim, String sync) {
        sim.server("notes", Linux.program("node"), "/notes.js")
                .environment("SYNC", sync)
                .readyOnPort(8080)
                .write("/notes.js", NOTES);
        List<String> acknowledged = new ArrayList<>();
        sim.clients(1, client -> {
            for (int number = 0; client.faultsAreActive(); number++) {
                String note = "/" + number;
                if (client.attempt(() -> get(note))) {
                    acknowledged.add(note + ";");
                }
                Thread.sleep(100);
            }
        });
        sim.run(Faults.of(CRASH, POWER_LOSS, PARTITION)
                .during(Duration.ofSeconds(6))
                .every(Duration.ofSeconds(1))
                .lasting(Duration.ofMillis(500)));
        assertThat(acknowledged).isNotEmpty();
        acknowledged.removeIf(sim.call(() -> get("/"))::contains);
        return acknowledged;
    }

    private static String get(String path) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://notes:8080" + path).toURL().openConnection();
        connection.setConnectTimeout(1_000);
        connection.setReadTimeout(1_000);
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @SimTest(seeds = 1)
    @Tag("rotated")
    void sentinels_promote_a_redis_replica_that_has_the_data(Sim sim) {
        JavaProgram redis = Linux.program("redis-server");
        Machine primary = sim.server("primary", redis, "--protected-mode no").readyOnPort(6379);
        Machine replica = sim.server("replica", redis, "--protected-mode no", "--replicaof primary 6379")
                .readyOnLog("Finished with success");
        sim.cluster("sentinel", 3, redis, "/sentinel.conf", "--sentinel")
                .readyOnLog("+sentinel ")
                .forEach(node -> node.machine().write("/sentinel.conf", """
                sentinel resolve-hostnames yes
                sentinel monitor cache primary 6379 2
                sentinel down-after-milliseconds cache 1000
                sentinel failover-timeout cache 3000
                """));
        assertThat(sim.call(() -> redis("primary", "incr visits"))).isEqualTo(":1");
        sim.runFor(Duration.ofSeconds(11)); // a sentinel asks for the replicas every 10 s
        primary.powerOff();
        sim.await("the promotion", Duration.ofSeconds(30), () -> replica.log().contains("MASTER MODE enabled"));
        assertThat(sim.call(() -> redis("replica", "incr visits"))).isEqualTo(":2");
    }

    private static String redis(String host, String command) throws IOException {
        try (Socket socket = new Socket(host, 6379)) {
            socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
        }
    }
}
