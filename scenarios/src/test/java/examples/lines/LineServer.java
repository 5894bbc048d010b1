package examples.lines;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/** A thread-per-connection server that responds to each line with several lines, terminated by an empty line. */
public final class LineServer {
    private LineServer() {}

    /** Never returns. */
    public static void serve(int port, Function<String, List<String>> answers) throws IOException {
        try (ServerSocket server = new ServerSocket(port)) {
            while (true) {
                Socket socket = server.accept();
                new Thread(() -> serve(socket, answers), "connection").start();
            }
        }
    }

    private static void serve(Socket socket, Function<String, List<String>> answers) {
        try (socket;
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
                PrintWriter out = new PrintWriter(socket.getOutputStream(), false, StandardCharsets.UTF_8)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                answers.apply(line).forEach(out::println);
                out.println();
                out.flush();
            }
        } catch (IOException e) {
            System.out.println("connection: " + e);
        }
    }
}
