package speed;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import notes.NoteClient;

/** Tests a server that loses its notes if it crashes between truncating its file and writing it. */
public class RewriteTest {
    public static void main(String[] arguments) throws IOException {
        Path file = Path.of("notes.txt");
        try (ServerSocket server = new ServerSocket(7000)) {
            while (true) {
                try (Socket client = server.accept()) {
                    String note = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).readLine();
                    Files.writeString(file, Files.readString(file) + note + "\n");
                    try (FileChannel channel = FileChannel.open(file)) {
                        channel.force(true);
                    }
                    client.getOutputStream().write(("kept " + note + "\n").getBytes(UTF_8));
                }
            }
        }
    }

    @SimTest
    void acknowledged_notes_survive_crashes(Sim sim) {
        var server = sim.server("server", RewriteTest.class).readyOnPort(7000);
        server.write("notes.txt", "");
        List<String> notes = IntStream.range(0, 20).mapToObj(i -> "note " + i).toList();
        sim.client("writer", client -> {
            for (String note : notes) {
                client.retry(() -> new NoteClient("server", 7000).add(note));
                Thread.sleep(100);
            }
        });
        sim.run(Faults.of(CRASH));
        assertThat(server.read("notes.txt").lines()).containsAll(notes);
    }
}
