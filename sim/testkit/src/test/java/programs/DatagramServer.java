package programs;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/** Sends every datagram back. */
public final class DatagramServer {
    private DatagramServer() {}

    public static void main(String[] arguments) throws IOException {
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.bind(new InetSocketAddress(Integer.parseInt(arguments[0])));
            ByteBuffer buffer = ByteBuffer.allocate(1 << 10);
            while (true) {
                SocketAddress from = channel.receive(buffer);
                channel.send(buffer.flip(), from);
                buffer.clear();
            }
        }
    }
}
