package programs;

import static programs.Cases.later;
import static programs.Cases.tell;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/** Prints how channels and selectors handle errors and concurrent calls, with both ends in one process. */
public final class ChannelCases {
    private static final SocketAddress ANY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private ChannelCases() {}

    private record Pair(ServerSocketChannel server, SocketChannel one, SocketChannel other) implements AutoCloseable {
        static Pair make() throws IOException {
            ServerSocketChannel server = ServerSocketChannel.open().bind(ANY, 1);
            SocketChannel one = SocketChannel.open(server.getLocalAddress());
            return new Pair(server, one, server.accept());
        }

        @Override
        public void close() throws IOException {
            one.close();
            other.close();
            server.close();
        }
    }

    public static void main(String[] arguments) throws Exception {
        connecting();
        closing();
        interrupts();
        adaptors();
        keys();
        selecting();
        selectors();
        pipes();
        vectors();
    }

    private static void connecting() throws IOException {
        ServerSocketChannel closed = ServerSocketChannel.open().bind(ANY);
        SocketAddress nobody = closed.getLocalAddress();
        closed.close();
        tell("refused", () -> SocketChannel.open(nobody));
        tell("accept on a closed one", closed::accept);
        try (SocketChannel channel = SocketChannel.open();
                Selector selector = Selector.open()) {
            tell("not connected", () -> channel.read(ByteBuffer.allocate(1)));
            tell("nothing pending", channel::finishConnect);
            channel.configureBlocking(false);
            tell("at once", () -> channel.connect(nobody) ? "" : "no");
            channel.register(selector, SelectionKey.OP_CONNECT);
            tell("ready", selector::select);
            tell("refused later", channel::finishConnect);
            tell("open", channel::isOpen);
            tell("unresolved", () -> SocketChannel.open(InetSocketAddress.createUnresolved("x", 1)));
        }
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            tell("not bound", server::accept);
            server.configureBlocking(false).register(Selector.open(), SelectionKey.OP_ACCEPT);
            server.bind(ANY);
            tell("nobody there", server::accept);
            tell("bound twice", () -> server.bind(ANY));
            tell("blocking with a key", () -> server.configureBlocking(true));
        }
    }

    private static void closing() throws Exception {
        try (Pair pair = Pair.make()) {
            Thread closer = later(pair.one::close);
            tell("closed while it reads", () -> pair.one.read(ByteBuffer.allocate(1)));
            closer.join();
            tell("read of a closed one", () -> pair.one.read(ByteBuffer.allocate(1)));
            tell("the other end", () -> pair.other.read(ByteBuffer.allocate(1)));
            Thread other = later(pair.server::close);
            tell("closed while it accepts", pair.server::accept);
            other.join();
        }
        try (Pair pair = Pair.make()) {
            pair.one.setOption(StandardSocketOptions.SO_LINGER, 0);
            pair.one.close();
            tell("reset", () -> pair.other.read(ByteBuffer.allocate(1)));
            tell("reset again", () -> pair.other.read(ByteBuffer.allocate(1)));
            tell("write after a reset", () -> pair.other.write(ByteBuffer.allocate(1)));
        }
    }

    private static void interrupts() throws Exception {
        Thread self = Thread.currentThread();
        try (Pair pair = Pair.make()) {
            Thread other = later(self::interrupt);
            tell("interrupted while it reads", () -> pair.one.read(ByteBuffer.allocate(1)));
            tell("flag", Thread::interrupted);
            other.join();
        }
        try (Pair pair = Pair.make()) {
            self.interrupt();
            tell("interrupted before", () -> pair.one.write(ByteBuffer.allocate(1)));
            tell("flag", Thread::interrupted);
            tell("open", pair.one::isOpen);
        }
        try (Selector selector = Selector.open()) {
            self.interrupt();
            tell("select while interrupted", selector::select);
            tell("flag", Thread::interrupted);
        }
    }

    private static void adaptors() throws IOException {
        try (Pair pair = Pair.make()) {
            pair.one.socket().setSoTimeout(50);
            tell("read timeout", () -> pair.one.socket().getInputStream().read());
            pair.server.socket().setSoTimeout(50);
            tell("accept timeout", () -> pair.server.socket().accept());
            pair.other.socket().getOutputStream().write(5);
            tell("read", () -> pair.one.socket().getInputStream().read());
            tell(
                    "option",
                    () -> pair.one.socket().getTcpNoDelay() + " "
                            + pair.one.supportedOptions().size());
        }
    }

    private static void keys() throws IOException {
        try (Pair pair = Pair.make();
                Selector selector = Selector.open()) {
            tell("blocking", () -> pair.one.register(selector, SelectionKey.OP_READ));
            pair.one.configureBlocking(false);
            tell("wrong bits", () -> pair.one.register(selector, SelectionKey.OP_ACCEPT));
            SelectionKey key = pair.one.register(selector, SelectionKey.OP_READ | SelectionKey.OP_WRITE, "mine");
            tell("ready to write", () -> selector.select() + " " + key.readyOps() + " " + key.attachment());
            tell("no news", selector::selectNow);
            pair.other.write(ByteBuffer.allocate(1));
            key.interestOps(SelectionKey.OP_READ);
            tell("more", () -> selector.select() + " " + key.readyOps());
            selector.selectedKeys().clear();
            tell("again", () -> selector.select() + " " + key.readyOps());
            key.cancel();
            tell("cancelled", () -> key.isValid() + " " + selector.keys().size());
            tell("ready of a cancelled one", key::readyOps);
            tell("register with it", () -> pair.one.register(selector, 0));
            tell(
                    "after it is gone",
                    () -> selector.selectNow() + " " + selector.keys().size());
            tell(
                    "register anew",
                    () -> pair.one.register(selector, SelectionKey.OP_READ).isValid());
            pair.one.close();
            tell("closed", () -> selector.selectNow() + " " + selector.keys().size());
            tell("remove a key", () -> selector.keys().remove(key));
        }
    }

    private static void selecting() throws Exception {
        try (Pair pair = Pair.make();
                Selector selector = Selector.open()) {
            pair.one.configureBlocking(false);
            pair.one.register(selector, SelectionKey.OP_READ);
            selector.wakeup();
            selector.wakeup();
            tell("woken before", selector::select);
            tell("timeout", () -> selector.select(50));
            later(selector::wakeup);
            tell("woken", selector::select);
            later(() -> pair.other.write(ByteBuffer.wrap(new byte[] {1, 2, 3})));
            List<Integer> read = new ArrayList<>();
            tell(
                    "consumer",
                    () -> selector.select(key -> {
                        try {
                            read.add(((SocketChannel) key.channel()).read(ByteBuffer.allocate(10)));
                        } catch (IOException e) {
                            System.out.println(e);
                        }
                    }));
            tell("it read", () -> read + " " + selector.selectedKeys().size());
            later(() -> pair.one.keyFor(selector).interestOps(0));
            tell("interest changed", () -> selector.select(300));
            pair.one.keyFor(selector).interestOps(SelectionKey.OP_READ);
            pair.other.shutdownOutput();
            tell("the end", () -> selector.select() + " " + pair.one.read(ByteBuffer.allocate(1)));
        }
    }

    private static void selectors() throws Exception {
        Selector selector = Selector.open();
        Thread closer = later(selector::close);
        tell("closed while it selects", selector::select);
        closer.join();
        tell("closed", selector::selectNow);
        tell("its keys", selector::keys);
        tell("register", () -> SocketChannel.open().configureBlocking(false).register(selector, 0));
    }

    private static void pipes() throws Exception {
        Pipe pipe = Pipe.open();
        try (Selector selector = Selector.open()) {
            later(() -> pipe.sink().write(ByteBuffer.allocate(3)));
            tell("pipe", () -> pipe.source().read(ByteBuffer.allocate(10)));
            pipe.source().configureBlocking(false);
            tell("empty pipe", () -> pipe.source().read(ByteBuffer.allocate(10)));
            pipe.source().register(selector, SelectionKey.OP_READ);
            later(() -> pipe.sink().write(ByteBuffer.allocate(3)));
            tell("select a pipe", selector::select);
            tell("read it", () -> pipe.source().read(ByteBuffer.allocate(10)));
            pipe.sink().close();
            tell("its end", () -> pipe.source().read(ByteBuffer.allocate(10)));
            tell("closed sink", () -> pipe.sink().write(ByteBuffer.allocate(1)));
        }
        Pipe other = Pipe.open();
        other.source().close();
        tell("broken pipe", () -> other.sink().write(ByteBuffer.allocate(1)));
    }

    private static void vectors() throws IOException {
        try (Pair pair = Pair.make()) {
            ByteBuffer[] out = {ByteBuffer.wrap(new byte[] {1, 2}), ByteBuffer.allocateDirect(0), ByteBuffer.allocate(3)
            };
            tell("gathered", () -> pair.one.write(out));
            ByteBuffer[] in = {ByteBuffer.allocate(1), ByteBuffer.allocateDirect(2), ByteBuffer.allocate(9)};
            tell("scattered", () -> pair.other.read(in) + " " + in[0] + " " + in[1].get(0) + " " + in[2]);
            pair.one.shutdownOutput();
            tell("scattered end", () -> pair.other.read(new ByteBuffer[] {ByteBuffer.allocate(4)}));
            tell("empty buffer", () -> pair.other.read(ByteBuffer.allocate(0)));
        }
    }
}
