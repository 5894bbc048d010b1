package echo;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;

public final class EchoClient {
    private Socket socket;

    public String echo(String text) throws IOException {
        try {
            if (socket == null || socket.isClosed()) {
                socket = new Socket();
                socket.setSoTimeout(2000);
                socket.connect(new InetSocketAddress("echo", 7000), 2000);
            }
            new DataOutputStream(socket.getOutputStream()).writeUTF(text);
            return new DataInputStream(socket.getInputStream()).readUTF();
        } catch (SocketTimeoutException e) {
            throw e; // the bug: the connection stays open
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
