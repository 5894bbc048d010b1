package programs;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;

/** Sends numbers to an echo server, and repeats each one until it is echoed. */
@SuppressWarnings("AddressSelection") // a machine has one address
public final class DatagramClient {
    private DatagramClient() {}

    public static void main(String[] arguments) throws IOException {
        SocketAddress server = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
        int count = Integer.parseInt(arguments[2]);
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setSoTimeout(200);
            for (int next = 0; next < count; ) {
                byte[] sent = ("" + next).getBytes(StandardCharsets.US_ASCII);
                socket.send(new DatagramPacket(sent, sent.length, server));
                next = receive(socket, next);
            }
        }
        System.out.println("all " + count);
    }

    private static int receive(DatagramSocket socket, int next) {
        DatagramPacket packet = new DatagramPacket(new byte[100], 100);
        try {
            socket.receive(packet);
        } catch (IOException e) {
            System.out.println(next + ": " + e);
            return next;
        }
        int received = Integer.parseInt(new String(packet.getData(), 0, packet.getLength(), StandardCharsets.US_ASCII));
        if (received > next) {
            throw new AssertionError("received " + received + " before it was sent");
        }
        return received == next ? next + 1 : next;
    }
}
