package programs;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Sends a member list to each client. The message exposes the order of a {@link HashMap} with identity keys. */
@SuppressWarnings("AddressSelection") // a machine has one address
final class Roll {
    private Roll() {}

    /** A key with identity equality. */
    private static final class Member {}

    /** @param arguments "linked" for a map that keeps the order */
    public static void serve(String... arguments) throws IOException {
        Map<Member, String> members = arguments.length == 0 ? new HashMap<>() : new LinkedHashMap<>();
        for (String name : new String[] {"ann", "bob", "cid"}) {
            members.put(new Member(), name);
        }
        try (ServerSocket server = new ServerSocket(80);
                Socket socket = server.accept();
                PrintWriter out = new PrintWriter(socket.getOutputStream(), true, StandardCharsets.UTF_8)) {
            out.println(String.join(" ", members.values()));
        }
    }

    static String ask(String server) throws IOException {
        try (Socket socket = new Socket(server, 80);
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
            return in.readLine();
        }
    }
}
