package org.apache.hc.core5;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A SOCKS5 proxy on port 1080. It accepts anonymous clients and the password "secret". */
public final class SocksProxy {
    private SocksProxy() {}

    public static void main(String[] arguments) throws IOException {
        try (ServerSocket listener = new ServerSocket(1080)) {
            while (true) {
                Socket client = listener.accept();
                new Thread(() -> serve(client)).start();
            }
        }
    }

    private static void serve(Socket client) {
        try (client;
                Socket target = new Socket()) {
            client.setSoTimeout(20_000);
            client.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(client.getInputStream());
            OutputStream out = client.getOutputStream();
            in.readByte();
            boolean authenticate = readText(in).indexOf(2) >= 0;
            out.write(new byte[] {5, (byte) (authenticate ? 2 : 0)});
            if (authenticate) {
                in.readByte();
                readText(in);
                boolean accepted = readText(in).equals("secret");
                out.write(new byte[] {1, (byte) (accepted ? 0 : 1)});
                if (!accepted) {
                    return;
                }
            }
            int addressType = in.readInt() & 0xff;
            InetAddress address = addressType == 3
                    ? InetAddress.getByName(readText(in))
                    : InetAddress.getByAddress(in.readNBytes(addressType == 1 ? 4 : 16));
            int port = in.readUnsignedShort();
            try {
                target.connect(new InetSocketAddress(address, port), 3000);
            } catch (IOException e) {
                out.write(new byte[] {5, 5, 0, 1, 0, 0, 0, 0, 0, 0});
                return;
            }
            // Two writes let the response arrive in parts.
            out.write(new byte[] {5, 0, 0, 1});
            out.write(new byte[6]);
            target.setSoTimeout(120_000);
            client.setSoTimeout(120_000);
            new Thread(() -> relay(target, client)).start();
            relay(client, target);
        } catch (IOException e) {
            System.out.println("Handshake failed: " + e);
        }
    }

    private static String readText(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readUnsignedByte()), UTF_8);
    }

    private static void relay(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // Closing both sockets reports the failure to both peers.
        }
    }
}
