package races;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A client whose reader thread matches responses with pending requests. It can register a request before or after sending it. */
final class RpcClient {
    private final Map<Integer, CompletableFuture<Integer>> pending = new ConcurrentHashMap<>();
    private final Socket socket;
    private final boolean registersFirst;

    RpcClient(String host, boolean registersFirst) throws IOException {
        this.registersFirst = registersFirst;
        socket = new Socket(host, 7000);
        Thread reader = new Thread(this::readResponses, "reader");
        reader.setDaemon(true);
        reader.start();
    }

    int call(int id) throws Exception {
        CompletableFuture<Integer> response = new CompletableFuture<>();
        if (registersFirst) {
            pending.put(id, response);
        }
        socket.getOutputStream().write(ByteBuffer.allocate(4).putInt(id).array()); // cause: send
        if (!registersFirst) {
            pending.put(id, response); // cause: register
        }
        return response.get(1, TimeUnit.SECONDS);
    }

    private void readResponses() {
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            while (true) {
                int id = in.readInt();
                CompletableFuture<Integer> response = pending.remove(id); // cause: match
                if (response != null) {
                    response.complete(id);
                }
            }
        } catch (IOException e) {
            // The server has closed the connection.
        }
    }

    /** Returns each number that it receives. */
    public static final class Server {
        private Server() {}

        public static void main(String[] args) throws IOException {
            try (ServerSocket listener = new ServerSocket(7000);
                    Socket socket = listener.accept()) {
                socket.setTcpNoDelay(
                        true); // otherwise the second part of a split number waits for a delayed acknowledgement
                socket.getInputStream().transferTo(new DataOutputStream(socket.getOutputStream()));
            }
        }
    }
}
