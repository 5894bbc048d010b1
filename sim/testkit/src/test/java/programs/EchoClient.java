package programs;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Sends numbers to an echo server, and reconnects after any failure. */
@SuppressWarnings("AddressSelection") // a machine has one address
public final class EchoClient {
    private EchoClient() {}

    public static void main(String[] arguments) throws InterruptedException {
        int count = Integer.parseInt(arguments[2]);
        int next = 0;
        while (next < count) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1])), 1_000);
                socket.setSoTimeout(1_000);
                socket.setTcpNoDelay(true);
                next = exchange(socket, next, count);
            } catch (IOException e) {
                System.out.println("after " + next + ": " + e);
                Thread.sleep(100);
            }
        }
        System.out.println("all " + count);
    }

    private static int exchange(Socket socket, int from, int to) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        OutputStream out = socket.getOutputStream();
        for (int i = from; i < to; i++) {
            out.write((i + "\n").getBytes(StandardCharsets.US_ASCII));
            String line = in.readLine();
            if (line == null) {
                System.out.println("closed after " + i);
                return i;
            }
            if (!line.equals("" + i)) {
                throw new AssertionError("wrote " + i + ", read " + line);
            }
        }
        return to;
    }
}
