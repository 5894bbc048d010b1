import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/** Breaks the connection twice while a client creates its lock znode. It needs only curator-recipes and a ZooKeeper server's dependencies. */
public final class CuratorLeakedLock {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final AtomicBoolean dropsRequest = new AtomicBoolean(true);
    private static final AtomicBoolean dropsResponse = new AtomicBoolean(true);

    public static void main(String[] arguments) throws Exception {
        File data = Files.createTempDirectory("zk").toFile();
        ServerCnxnFactory.createFactory(new InetSocketAddress(LOOPBACK, 12181), 10)
                .startup(new ZooKeeperServer(data, data, 2_000));
        ServerSocket proxy = new ServerSocket(12182, 0, LOOPBACK);
        new Thread(() -> relay(proxy)).start();
        CuratorFramework other = connect(12181);
        other.create().forPath("/mutex");

        try {
            new InterProcessMutex(connect(12182), "/mutex").acquire();
            System.out.println("A acquired the lock");
        } catch (RuntimeException e) {
            System.out.println("A failed: " + e);
        }
        System.out.println(
                "B acquired the lock: " + new InterProcessMutex(other, "/mutex").acquire(1, TimeUnit.MINUTES));
        System.out.println("Znodes: " + other.getChildren().forPath("/mutex"));
        System.exit(0);
    }

    private static CuratorFramework connect(int port) {
        CuratorFramework client =
                CuratorFrameworkFactory.newClient("127.0.0.1:" + port, 20_000, 10_000, new RetryForever(100));
        client.start();
        return client;
    }

    private static void relay(ServerSocket proxy) {
        try {
            while (true) {
                Socket client = proxy.accept();
                Socket server = new Socket(LOOPBACK, 12181);
                new Thread(() -> copy(client, server, true)).start();
                new Thread(() -> copy(server, client, false)).start();
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Copies one direction of a connection. It drops the first request that creates a lock znode, and the first response to such a request. */
    private static void copy(Socket from, Socket to, boolean isRequest) {
        byte[] buffer = new byte[65_536];
        try (from;
                to) {
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                boolean namesLock = new String(buffer, 0, count, StandardCharsets.ISO_8859_1).contains("-lock-");
                if (namesLock && (isRequest ? dropsRequest : dropsResponse).getAndSet(false)) {
                    return;
                }
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException e) {
            // The other direction has closed the connection.
        }
    }
}
