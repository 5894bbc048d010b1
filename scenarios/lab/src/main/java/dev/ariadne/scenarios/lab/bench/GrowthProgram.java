package dev.ariadne.scenarios.lab.bench;

import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/** The program that the {@link GrowthFeatures} run on machines. It performs one job, prints {@link #DONE}, and then sleeps. */
final class GrowthProgram {
    static final String DONE = "done";

    enum Job {
        THREADS,
        TIMERS,
        REQUESTS,
        CONNECTIONS,
        FILES,
        LARGE_FILE
    }

    private GrowthProgram() {}

    /** @param arguments the job and its size */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        int size = Integer.parseInt(arguments[1]);
        switch (Job.valueOf(arguments[0])) {
            case THREADS -> takeTurns(size, 200);
            case TIMERS -> {
                for (int i = 0; i < size; i++) {
                    LockSupport.parkNanos(100_000);
                }
            }
            case REQUESTS -> echo(1, size);
            case CONNECTIONS -> echo(size, 10);
            case FILES -> {
                for (int i = 0; i < size; i++) {
                    write(1);
                }
            }
            case LARGE_FILE -> write(size * 256);
        }
        System.out.println(DONE);
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void takeTurns(int count, int turns) throws InterruptedException {
        Semaphore turn = new Semaphore(1, /* fair= */ true);
        Semaphore ended = new Semaphore(0);
        for (int i = 0; i < count; i++) {
            new Thread(() -> {
                        for (int left = turns; left > 0; left--) {
                            turn.acquireUninterruptibly();
                            LockSupport.parkNanos(1_000); // the other threads queue up meanwhile
                            turn.release();
                        }
                        ended.release();
                    })
                    .start();
        }
        ended.acquire(count);
    }

    /** Sends single bytes over each connection in turn, and receives them through one selector. */
    private static void echo(int connections, int requests) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress("localhost", 0));
        Selector selector = Selector.open();
        List<SocketChannel> clients = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            clients.add(SocketChannel.open(server.getLocalAddress()));
            server.accept().configureBlocking(false).register(selector, SelectionKey.OP_READ);
        }
        ByteBuffer buffer = ByteBuffer.allocate(1);
        for (int i = 0; i < connections * requests; i++) {
            SocketChannel client = clients.get(i % connections);
            client.write(buffer.clear());
            selector.select();
            SocketChannel ready =
                    (SocketChannel) selector.selectedKeys().iterator().next().channel();
            selector.selectedKeys().clear();
            ready.read(buffer.clear());
            ready.write(buffer.flip());
            client.read(buffer.clear());
        }
    }

    /** Writes and syncs a new file with blocks of 4 KiB. */
    private static void write(int blocks) throws IOException {
        try (FileOutputStream file = new FileOutputStream(UUID.randomUUID().toString())) {
            ByteBuffer block = ByteBuffer.allocate(4_096);
            for (int i = 0; i < blocks; i++) {
                file.write(block.putInt(0, i).array());
            }
            file.getFD().sync();
        }
    }
}
