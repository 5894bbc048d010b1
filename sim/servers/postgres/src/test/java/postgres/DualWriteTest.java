package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Kills a service that commits and then publishes, and checks whether the report blames the missing message. */
@NeedsPostgres
class DualWriteTest {
    /** Prints what it receives. */
    public static final class Broker {
        public static void main(String[] arguments) throws IOException {
            try (ServerSocket server = new ServerSocket(7000);
                    Socket client = server.accept()) {
                client.getInputStream().transferTo(System.out);
            }
        }
    }

    /** Sends a message after each commit. After one commit, it first sends a short heartbeat. */
    public static final class Service {
        public static void main(String[] arguments) throws IOException, SQLException, InterruptedException {
            try (Connection connection = Jdbc.connect();
                    Socket broker = new Socket(InetAddress.getAllByName("broker")[0], 7000)) {
                for (int i = 0; i < 10; i++) {
                    connection.createStatement().execute("insert into sale values (" + i + ")");
                    if (i == 5) {
                        broker.getOutputStream().write('\n');
                    }
                    System.out.println("committed " + i);
                    Thread.sleep(10);
                    broker.getOutputStream().write(("sale " + i + "\n").getBytes(StandardCharsets.UTF_8));
                    Thread.sleep(50);
                    System.out.println("published " + i);
                    Thread.sleep(50);
                }
            }
        }
    }

    private static void killAfter(Sim sim, String line) {
        Postgres.on(sim, "db", Schema.sql("create table sale (id int)"));
        sim.server("broker", Broker.class).readyOnPort(7000);
        sim.awaitReady();
        Machine service = sim.server("service", Service.class);
        sim.await(
                "the service has logged " + line,
                Duration.ofSeconds(5),
                () -> service.log().contains(line));
        sim.runFor(Duration.ofMillis(2));
        service.kill();
        sim.runFor(Duration.ofMillis(100));
        Simulator.of(sim).fail("the check failed");
    }

    static void killBeforeMessage(Sim sim) {
        killAfter(sim, "committed 5");
    }

    static void killAfterMessage(Sim sim) {
        killAfter(sim, "published 5");
    }

    private static List<Cause> causes(String method) {
        return new Runs(DualWriteTest.class, method).causes("the check failed");
    }

    @Test
    void a_crash_between_a_commit_and_its_message_is_explained() {
        assertThat(String.join("\n", causes("killBeforeMessage").get(0).lines()))
                .startsWith("Dual write: service committed at")
                .contains(
                        "before its message reached broker:7000", "insert into sale values (5)", "6 of 6 such commits");
    }

    @Test
    void a_crash_after_the_message_is_not_called_a_dual_write() {
        assertThat(causes("killAfterMessage")).extracting(Cause::kind).doesNotContain(Cause.Kind.DUAL_WRITE);
    }
}
