package programs;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Stores the numbers that it receives in a file, and acknowledges each either after the sync or too early. */
@SuppressWarnings("AddressSelection") // a machine has one address
final class Ledger {
    private Ledger() {}

    /** @param arguments "force" to wait for the disk */
    public static void main(String... arguments) throws IOException {
        try (FileChannel file = FileChannel.open(
                        Path.of("/number"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
                ServerSocket server = new ServerSocket(80)) {
            while (true) {
                try (Socket socket = server.accept()) {
                    int sent = socket.getInputStream().read();
                    if (sent > 0) {
                        file.write(ByteBuffer.wrap(new byte[] {(byte) sent}), sent);
                        if (arguments.length > 0) {
                            file.force(true);
                        }
                        socket.getOutputStream().write(sent);
                    } else {
                        ByteBuffer kept = ByteBuffer.allocate(128);
                        int length = file.read(kept, 0);
                        int count = 0;
                        for (int i = 0; i < length; i++) {
                            count += kept.get(i) == 0 ? 0 : 1;
                        }
                        socket.getOutputStream().write(count);
                    }
                }
            }
        }
    }

    /** Sends a number up to 127 to store, or 0 to query the count. Returns the response, or -1 without one. */
    static int send(String server, int number) {
        try (Socket socket = new Socket(server, 80)) {
            socket.setSoTimeout(1_000);
            socket.getOutputStream().write(number);
            return socket.getInputStream().read();
        } catch (IOException e) {
            return -1;
        }
    }
}
