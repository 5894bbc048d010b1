package notes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** An ordinary client of {@link NoteServer}. */
public record NoteClient(String host, int port) {
    /** Sends a note, and returns when the server has acknowledged it. */
    public void add(String note) throws IOException {
        try (Socket server = new Socket()) {
            server.connect(new InetSocketAddress(host, port), 500);
            server.setSoTimeout(500);
            server.getOutputStream().write((note + "\n").getBytes(StandardCharsets.UTF_8));
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(server.getInputStream(), StandardCharsets.UTF_8));
            if (!("kept " + note).equals(in.readLine())) {
                throw new IOException("The server did not acknowledge " + note);
            }
        }
    }
}
