package programs;

import static programs.Cases.attempt;
import static programs.Cases.later;
import static programs.Cases.tell;

import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;

/** Prints how datagrams behave between the sockets of one process. */
@SuppressWarnings("try") // some cases test early closing
public final class DatagramCases {
    private static final SocketAddress ANY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private DatagramCases() {}

    private static DatagramPacket packet(int length) {
        return new DatagramPacket(new byte[length], length);
    }

    public static void main(String[] arguments) throws Exception {
        sockets();
        channels();
        connected();
    }

    private static void sockets() throws Exception {
        try (DatagramSocket one = new DatagramSocket(ANY);
                DatagramSocket other = new DatagramSocket(ANY)) {
            byte[] data = {1, 2, 3, 4, 5};
            other.send(new DatagramPacket(data, 1, 3, one.getLocalSocketAddress()));
            DatagramPacket received = packet(10);
            one.receive(received);
            tell(
                    "received",
                    () -> received.getLength() + " " + received.getData()[0] + " "
                            + received.getSocketAddress().equals(other.getLocalSocketAddress()));
            other.send(new DatagramPacket(data, 5, one.getLocalSocketAddress()));
            DatagramPacket small = packet(2);
            one.receive(small);
            tell("cut off", small::getLength);
            other.send(new DatagramPacket(data, 0, one.getLocalSocketAddress()));
            DatagramPacket empty = packet(2);
            one.receive(empty);
            tell("empty", empty::getLength);
            one.setSoTimeout(50);
            attempt("timeout", () -> one.receive(packet(1)));
            tell("in use", () -> new DatagramSocket(other.getLocalSocketAddress()));
            one.setSoTimeout(0);
            Thread closer = later(one::close);
            attempt("closed while it receives", () -> one.receive(packet(1)));
            closer.join();
            attempt("closed", () -> one.receive(packet(1)));
            attempt(
                    "too long",
                    () -> other.send(new DatagramPacket(new byte[65_508], 65_508, other.getLocalSocketAddress())));
        }
    }

    private static void channels() throws Exception {
        try (DatagramChannel one = DatagramChannel.open().bind(ANY);
                DatagramChannel other = DatagramChannel.open().bind(ANY);
                Selector selector = Selector.open()) {
            one.configureBlocking(false);
            tell("nothing yet", () -> one.receive(ByteBuffer.allocate(1)));
            one.register(selector, SelectionKey.OP_READ);
            later(() -> other.send(ByteBuffer.allocate(7), one.getLocalAddress()));
            tell("select", selector::select);
            ByteBuffer into = ByteBuffer.allocateDirect(10);
            tell("from", () -> one.receive(into).equals(other.getLocalAddress()) + " " + into.position());
            tell("not connected", () -> one.read(ByteBuffer.allocate(1)));
        }
    }

    private static void connected() throws Exception {
        try (DatagramChannel one = DatagramChannel.open().bind(ANY);
                DatagramChannel other = DatagramChannel.open().bind(ANY)) {
            one.connect(other.getLocalAddress());
            other.connect(one.getLocalAddress());
            tell("write", () -> one.write(ByteBuffer.allocate(4)));
            tell("read", () -> other.read(ByteBuffer.allocate(9)));
            tell("send to another", () -> one.send(ByteBuffer.allocate(1), one.getLocalAddress()));
            one.disconnect();
            tell("disconnected", () -> one.isConnected() + " " + one.getRemoteAddress());
            one.connect(other.getLocalAddress());
            other.close();
            one.write(ByteBuffer.allocate(1));
            Thread.sleep(50);
            tell("nobody there", () -> one.write(ByteBuffer.allocate(1)));
        }
    }
}
