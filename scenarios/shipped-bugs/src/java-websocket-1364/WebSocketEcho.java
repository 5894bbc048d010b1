package support;

import java.net.InetSocketAddress;
import org.java_websocket.WebSocket;
import org.java_websocket.handshake.ClientHandshake;
import org.java_websocket.server.WebSocketServer;

/** A WebSocket server on port 8080 that echoes text messages. */
public final class WebSocketEcho extends WebSocketServer {
    private WebSocketEcho() {
        super(new InetSocketAddress(8080), 1);
        setReuseAddr(true);
    }

    public static void main(String[] arguments) {
        new WebSocketEcho().run();
    }

    public void onMessage(WebSocket socket, String message) {
        socket.send(message);
    }

    public void onOpen(WebSocket socket, ClientHandshake handshake) {}

    public void onClose(WebSocket socket, int code, String reason, boolean remote) {}

    public void onError(WebSocket socket, Exception error) {}

    public void onStart() {}
}
