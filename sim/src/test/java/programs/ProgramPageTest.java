package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Played;
import dev.ariadne.sim.Plays;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.story.MachineLogs;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the page and the logs of a run with ordinary programs. */
@SuppressWarnings("AddressSelection") // a machine has one address
class ProgramPageTest {
    private static final Chronicle CHRONICLE = new Chronicle();

    @BeforeAll
    static void run() {
        Plays.play(1, new Trace(CHRONICLE), sim -> {
            Machine server = sim.server("server", Server.class);
            Played.once(sim, "client", Client.class);
            sim.runFor(Duration.ofSeconds(2));
            server.kill();
            sim.runFor(Duration.ofSeconds(1));
            throw new AssertionError("planted <b>");
        });
    }

    @Test
    void page_shows_requests_files_and_logs_with_source_lines() {
        assertThat(new Page("It failed", "", CHRONICLE).html())
                .contains("request to server:7000", "write data", "sync data", "stored 42", "ProgramPageTest.java:")
                .contains("log line</span>", "planted &lt;b&gt;")
                .doesNotContain("leader</span>", "candidate</span>", "<!--");
    }

    @Test
    void legend_has_roles_only_if_the_run_has_them() {
        Chronicle raft = new Chronicle();
        new Trace(raft).tell(1, "role", 1, 1, "LEADER in term 1");
        assertThat(new Page("Raft", "", raft).html()).contains("leader</span>").doesNotContain("log line</span>");
    }

    @Test
    void each_machine_has_a_log_with_simulated_times() {
        assertThat(MachineLogs.of(CHRONICLE)).containsOnlyKeys("server", "client");
        assertThat(MachineLogs.of(CHRONICLE).get("server"))
                .containsPattern("(?s) 0\\.\\d{6} --- starts.* 1\\.\\d{6} out stored 42.* 2\\.000000 --- is killed");
    }

    public static final class Server {
        public static void main(String[] arguments) throws IOException {
            try (ServerSocket server = new ServerSocket(7000);
                    Socket client = server.accept();
                    FileOutputStream data = new FileOutputStream("data")) {
                int value = client.getInputStream().read();
                data.write(value);
                data.getFD().sync();
                System.out.println("stored " + value);
                server.accept().close();
            }
        }
    }

    public static final class Client {
        public static void main(String[] arguments) throws Exception {
            Thread.sleep(1_000);
            try (Socket server = new Socket("server", 7000)) {
                server.getOutputStream().write(42);
            }
        }
    }
}
