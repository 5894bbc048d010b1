package linux;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs servers as Debian packages them. {@code .ci/checks/packaged-servers} installs them, and selects this class by its name. */
@Tag("live")
class PackagedServersCheck {
    private static final String NOTES = """
            import sqlite3
            def app(request, respond):
                notes = sqlite3.connect('/notes.db', isolation_level=None)
                notes.executescript('pragma journal_mode=wal; pragma synchronous=full; create table if not exists notes(text)')
                if request['PATH_INFO'] != '/':
                    notes.execute('insert into notes values (?)', [request['PATH_INFO']])
                respond('200 OK', [])
                return [' '.join(row[0] for row in notes.execute('select text from notes')).encode()]
            """;

    private static final String GALERA = """
            [mariadbd]
            basedir=BASE
            datadir=/data
            socket=/tmp/mariadb.sock
            skip-name-resolve
            innodb_log_file_size=8M
            innodb_buffer_pool_size=16M
            binlog_format=row
            innodb_autoinc_lock_mode=2
            wsrep_on=ON
            wsrep_provider=BASE/lib/galera/libgalera_smm.so
            wsrep_provider_options="gcache.size=4M"
            wsrep_cluster_address=gcomm://db1,db2,db3
            wsrep_node_address=ADDRESS
            wsrep_sst_method=rsync
            """;

    @SimTest(seeds = 2)
    void gunicorn_behind_haproxy_keeps_acknowledged_notes(Sim sim) {
        Machine app = sim.server(
                "app", Linux.program("gunicorn"), "--bind=0.0.0.0:8000", "--workers=2", "--timeout=3", "notes:app");
        app.readyOnHttp(8000, "/").write("/notes.py", NOTES);
        sim.server("proxy", Linux.program("haproxy"), "-W", "-f", "/haproxy.cfg")
                .readyOnPort(80)
                .write("/haproxy.cfg", """
                defaults
                  mode http
                  timeout connect 1s
                  timeout client 5s
                  timeout server 5s
                listen notes
                  bind :80
                  server app app:8000 check inter 200ms rise 1
                """);
        sim.awaitReady();
        sim.runFor(Duration.ofSeconds(10));
        assertThat(app.log()).doesNotContain("TIMEOUT", "Exception");

        List<String> acknowledged = new ArrayList<>();
        sim.clients(1, client -> {
            for (int number = 0; client.faultsAreActive(); number++) {
                String note = "/" + number;
                if (client.attempt(() -> get(note))) {
                    acknowledged.add(note);
                }
                Thread.sleep(100);
            }
        });
        sim.run(Faults.of(CRASH, POWER_LOSS, PARTITION)
                .during(Duration.ofSeconds(8))
                .every(Duration.ofSeconds(2))
                .lasting(Duration.ofMillis(500)));
        sim.runFor(Duration.ofSeconds(5));
        assertThat(acknowledged)
                .isNotEmpty()
                .isSubsetOf(sim.call(() -> get("/")).split(" ", -1));
    }

    private static String get(String path) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create("http://proxy" + path).toURL().openConnection();
        connection.setConnectTimeout(1_000);
        connection.setReadTimeout(1_000);
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    /** Runs a shell script on a new machine, and returns its output. */
    private static String shell(Sim sim, String name, String program, String script) {
        String path = Linux.path(program).getParent() + ":/usr/bin:/bin";
        Machine machine = sim.server(
                name,
                Linux.program("sh").withFiles(Linux.path(program)),
                "-ec",
                script + "; echo finished; sleep 1000");
        machine.environment("PATH", path).readyOnLog("finished");
        sim.awaitReady();
        return machine.log().replace("finished\n", "");
    }

    @SimTest(seeds = 2)
    void mosquitto_keeps_a_retained_message_across_a_restart(Sim sim) {
        Machine broker = sim.server("broker", Linux.program("mosquitto"), "-c", "/mosquitto.conf")
                .readyOnPort(1883);
        broker.write("/mosquitto.conf", "listener 1883\nallow_anonymous true\npersistence true\n");
        sim.awaitReady();
        shell(sim, "publisher", "mosquitto_pub", "mosquitto_pub -h broker -t news -q 1 -r -m hello");
        broker.stop();
        sim.await("the stop", Duration.ofSeconds(5), () -> !broker.isUp());
        broker.start();
        sim.awaitReady();
        assertThat(shell(sim, "subscriber", "mosquitto_sub", "mosquitto_sub -h broker -t news -C 1"))
                .isEqualTo("hello\n");
    }

    @SimTest(seeds = 2)
    void mariadb_keeps_committed_rows_across_a_power_loss(Sim sim) {
        Machine server = sim.server(
                "db",
                Linux.program("mariadbd"),
                "--no-defaults",
                "--datadir=/tmp",
                "--tmpdir=/dev/shm",
                "--socket=/mariadb.sock",
                "--skip-grant-tables",
                "--innodb-log-file-size=8M",
                "--innodb-buffer-pool-size=16M");
        server.readyOnLog("ready for connections");
        sim.awaitReady();
        String client = "mariadb -N -h db -e ";
        shell(
                sim,
                "creator",
                "mariadb",
                client + "'create database shop; create table shop.orders(id int primary key)'");
        shell(
                sim,
                "writer",
                "mariadb",
                "for id in 1 2 3; do " + client + "\"insert into shop.orders values ($id)\"; done");
        server.powerOff();
        server.start();
        sim.awaitReady();
        assertThat(shell(sim, "reader", "mariadb", client + "'select id from shop.orders'"))
                .isEqualTo("1\n2\n3\n");
    }

    @SimTest(seeds = 2)
    void openssh_keeps_a_synced_upload_across_a_power_loss(Sim sim) {
        Machine server = sim.server("files", Linux.program("sshd"), "-D", "-e", "-f", "/sshd_config");
        server.setup(
                Linux.program("sh"),
                "-ec",
                "for key in host user; do ssh-keygen -q -t ed25519 -N '' -f /$key; done; sync");
        server.readyOnPort(2222).write("/sshd_config", """
                Port 2222
                HostKey /host
                AuthorizedKeysFile /user.pub
                StrictModes no
                PidFile none
                Subsystem sftp internal-sftp
                """);
        sim.awaitReady();
        String login = "printf %s '" + new String(server.readBytes("/user"), UTF_8) + "' > /key; chmod 600 /key;"
                + " options='-q -i /key -o Port=2222 -o StrictHostKeyChecking=no'; ";
        shell(
                sim,
                "writer",
                "ssh",
                login + "echo hello > /note; scp $options /note files:/upload; ssh $options files sync");
        server.powerOff();
        server.start();
        sim.awaitReady();
        assertThat(shell(sim, "reader", "ssh", login + "ssh $options files 'cat /upload; uname -n'"))
                .isEqualTo("hello\nfiles\n");
    }

    /** A node joins through rsync, and its script polls the socket tables until rsync listens. */
    @SimTest(seeds = 1)
    void galera_transfers_its_state_and_keeps_rows_when_a_node_loses_power(Sim sim) {
        Path installation = Linux.path("mariadbd").resolve("../..").normalize();
        JavaProgram shell = Linux.program("sh")
                .withFiles(installation)
                .withEnvironment("PATH", installation + "/sbin:" + installation + "/bin:/usr/bin:/bin");
        Cluster nodes = sim.cluster(
                "db",
                3,
                shell,
                node -> List.of(
                        "-c",
                        "exec mariadbd --defaults-file=/my.cnf"
                                + (node.name().equals("db1") ? " --wsrep-new-cluster" : "")));
        nodes.readyOnLog("Synchronized with group, ready for connections");
        for (Machine node : nodes.machines()) {
            node.write(
                    "/my.cnf",
                    GALERA.replace("BASE", installation.toString())
                            .replace("ADDRESS", node.address().getHostAddress()));
            node.write(
                    "/init.sql",
                    "flush privileges;\ncreate database shop;\ncreate user app;\ngrant all on shop.* to app;\n");
            node.setup(
                    shell,
                    "-c",
                    node.name().equals("db1")
                            ? "mariadb-install-db --defaults-file=/my.cnf --basedir=" + installation
                                    + " --skip-test-db --extra-file=/init.sql"
                            : "mkdir /data");
        }
        sim.awaitReady();
        String client = "mariadb -N -u app shop -h ";
        shell(
                sim,
                "creator",
                "mariadb",
                client + "db2 -e 'create table orders(id int primary key); insert into orders values (1)'");
        Machine last = nodes.machines().get(2);
        last.powerOff();
        shell(sim, "writer", "mariadb", "sleep 10; " + client + "db1 -e 'insert into orders values (2)'");
        last.start();
        sim.awaitReady();
        assertThat(shell(sim, "reader", "mariadb", client + "db3 -e 'select id from orders'"))
                .isEqualTo("1\n2\n");
    }
}
