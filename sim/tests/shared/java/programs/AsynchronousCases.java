package programs;

import static programs.Cases.later;
import static programs.Cases.tell;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Prints how asynchronous channels behave, with both ends in one process. */
public final class AsynchronousCases {
    private static final SocketAddress ANY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private AsynchronousCases() {}

    /** Returns a future's result or its failure. */
    private static Object outcome(Future<?> future) throws Exception {
        try {
            return future.get();
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }

    /** Completes a future. */
    private static final class Completer implements CompletionHandler<Integer, Void> {
        final CompletableFuture<Integer> done = new CompletableFuture<>();

        @Override
        public void completed(Integer result, Void attachment) {
            done.complete(result);
        }

        @Override
        public void failed(Throwable thrown, Void attachment) {
            done.completeExceptionally(thrown);
        }
    }

    public static void main(String[] arguments) throws Exception {
        AsynchronousChannelGroup group =
                AsynchronousChannelGroup.withFixedThreadPool(2, Executors.defaultThreadFactory());
        AsynchronousServerSocketChannel server =
                AsynchronousServerSocketChannel.open(group).bind(ANY);
        Future<AsynchronousSocketChannel> accepting = server.accept();
        AsynchronousSocketChannel one = AsynchronousSocketChannel.open(group);
        tell("connect", () -> outcome(one.connect(server.getLocalAddress())));
        AsynchronousSocketChannel other = accepting.get();
        ByteBuffer buffer = ByteBuffer.allocate(10);
        Future<Integer> reading = other.read(buffer);
        tell("write", () -> outcome(one.write(ByteBuffer.allocate(4))));
        tell("read", () -> outcome(reading));
        Completer late = new Completer();
        other.read(buffer, 50, TimeUnit.MILLISECONDS, null, late);
        tell("timeout", () -> outcome(late.done));
        Completer closed = new Completer();
        one.read(ByteBuffer.allocate(1), null, closed);
        later(one::close);
        tell("closed while it reads", () -> outcome(closed.done));
        Future<AsynchronousSocketChannel> again = server.accept();
        server.close();
        tell("closed while it accepts", () -> outcome(again));
        AsynchronousSocketChannel refused = AsynchronousSocketChannel.open(group);
        tell("refused", () -> outcome(refused.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1))));
        tell(
                "without a group",
                () -> outcome(AsynchronousSocketChannel.open()
                        .connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1))));
        group.shutdownNow();
        tell("ended", () -> group.awaitTermination(1, TimeUnit.SECONDS));
    }
}
