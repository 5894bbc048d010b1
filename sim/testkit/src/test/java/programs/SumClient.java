package programs;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Random;
import java.util.zip.CRC32;

/** Sends growing amounts of data to a server, half-closes the connection, and verifies the server's checksum. */
@SuppressWarnings("AddressSelection") // a machine has one address
public final class SumClient {
    private SumClient() {}

    public static void main(String[] arguments) throws InterruptedException {
        int count = Integer.parseInt(arguments[2]);
        Random random = new Random(5);
        for (int i = 0; i < count; i++) {
            byte[] data = new byte[i * 10_007];
            random.nextBytes(data);
            while (!exchange(arguments[0], Integer.parseInt(arguments[1]), data)) {
                Thread.sleep(100);
            }
        }
        System.out.println("all " + count);
    }

    private static boolean exchange(String host, int port, byte[] data) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), 1_000);
            socket.setSoTimeout(1_000);
            socket.getOutputStream().write(data);
            socket.shutdownOutput();
            DataInputStream in = new DataInputStream(socket.getInputStream());
            CRC32 sum = new CRC32();
            sum.update(data);
            int length = in.readInt();
            if (length != data.length || in.readLong() != sum.getValue()) {
                throw new AssertionError("sent " + data.length + " bytes, and others arrived: " + length);
            }
            return true;
        } catch (IOException e) {
            System.out.println("after " + data.length + " bytes: " + e);
            return false;
        }
    }
}
