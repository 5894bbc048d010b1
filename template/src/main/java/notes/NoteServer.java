package notes;

import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * Appends each note to a file and acknowledges it. The bug is that it acknowledges a note before the note is on the disk. To fix the bug, add this
 * line after {@code notes.write}:
 *
 * <pre>notes.getFD().sync();</pre>
 */
public final class NoteServer {
    public static void main(String[] arguments) throws IOException {
        try (ServerSocket server = new ServerSocket(7000);
                FileOutputStream notes = new FileOutputStream("notes.txt", true)) {
            while (true) {
                Socket client = server.accept();
                new Thread(() -> serve(client, notes)).start();
            }
        }
    }

    private static void serve(Socket client, FileOutputStream notes) {
        try (client;
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
                PrintWriter out = new PrintWriter(client.getOutputStream(), true, StandardCharsets.UTF_8)) {
            for (String note = in.readLine(); note != null; note = in.readLine()) {
                synchronized (notes) {
                    notes.write((note + "\n").getBytes(StandardCharsets.UTF_8));
                }
                out.println("kept " + note);
            }
        } catch (IOException e) {
            System.err.println("a client went away: " + e);
        }
    }
}
