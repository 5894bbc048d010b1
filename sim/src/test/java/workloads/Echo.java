package workloads;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A server that returns each line, and a connection to it. */
@SuppressWarnings("AddressSelection") // a machine has one address
final class Echo implements Closeable {
    static final int PORT = 7000;

    private final Socket socket = new Socket();
    private final BufferedReader in;

    /** @param timeoutMillis limits the connect and each read; 0 for none */
    Echo(int timeoutMillis) throws IOException {
        this(timeoutMillis, timeoutMillis);
    }

    Echo(int connectMillis, int readMillis) throws IOException {
        try {
            socket.connect(new InetSocketAddress("server", PORT), connectMillis);
            socket.setSoTimeout(readMillis);
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends a line on a connection of its own. */
    static String once(String line, int timeoutMillis) throws IOException {
        try (Echo echo = new Echo(timeoutMillis)) {
            return echo.call(line);
        }
    }

    String call(String line) throws IOException {
        socket.getOutputStream().write((line + "\n").getBytes(UTF_8));
        String response = in.readLine();
        if (response == null) {
            throw new EOFException();
        }
        return response;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    public static void main(String[] arguments) throws IOException {
        try (ServerSocket listener = new ServerSocket(PORT)) {
            while (true) {
                Socket client = listener.accept();
                new Thread(() -> serve(client)).start();
            }
        }
    }

    private static void serve(Socket client) {
        try (client) {
            client.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException e) {
            System.out.println("connection ended: " + e);
        }
    }
}
