package programs;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.zip.CRC32;

/** Reads each connection to its end, and responds with a checksum of the data. */
public final class SumServer {
    private SumServer() {}

    public static void main(String[] arguments) throws IOException {
        try (ServerSocket server = new ServerSocket(Integer.parseInt(arguments[0]))) {
            while (true) {
                Socket socket = server.accept();
                new Thread(() -> serve(socket), "connection").start();
            }
        }
    }

    private static void serve(Socket socket) {
        try (socket) {
            byte[] all = socket.getInputStream().readAllBytes();
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            System.out.println("read " + all.length + " bytes");
            CRC32 sum = new CRC32();
            sum.update(all);
            out.writeInt(all.length);
            out.writeLong(sum.getValue());
        } catch (IOException e) {
            System.out.println("server: " + e);
        }
    }
}
