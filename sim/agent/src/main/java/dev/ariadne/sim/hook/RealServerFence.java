package dev.ariadne.sim.hook;

import java.io.FileDescriptor;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ProtocolFamily;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a test on the real JVM away from real servers. While the fence is open, real threads can connect only to the ports and Unix sockets that this
 * JVM has bound since then, and can start no program except {@code java}. The threads that the test has started remain fenced in afterwards.
 */
public final class RealServerFence implements AutoCloseable {
    private static final InheritableThreadLocal<@Nullable RealServerFence> inherited = new InheritableThreadLocal<>();
    private static volatile @Nullable RealServerFence active;

    /** The port numbers and the paths of Unix sockets. */
    private final Set<Object> own = ConcurrentHashMap.newKeySet();

    private final Set<String> blocked = Collections.synchronizedSet(new LinkedHashSet<>());

    private RealServerFence() {}

    public static RealServerFence open() {
        RealServerFence fence = new RealServerFence();
        inherited.set(fence);
        active = fence;
        return fence;
    }

    @Override
    public void close() {
        inherited.remove();
        active = null;
    }

    /** Describes the servers and programs that the fence has blocked, in the order of their first use. */
    public List<String> blocked() {
        return List.copyOf(blocked);
    }

    private static @Nullable RealServerFence current() {
        if (Guest.of(Thread.currentThread()) != null) {
            return null;
        }
        RealServerFence fence = active;
        return fence != null ? fence : inherited.get();
    }

    private String block(String target) {
        blocked.add(target);
        return "Ariadne does not let this test use " + target;
    }

    // Hooks.

    static void listens(FileDescriptor socket) throws Throwable {
        RealServerFence fence = current();
        if (fence != null) {
            fence.own.add((int) Native.of("sun.nio.ch.Net", "localPort", int.class, FileDescriptor.class)
                    .invokeExact(socket));
        }
    }

    public static void binds(FileDescriptor socket, Path path) {
        RealServerFence fence = current();
        if (fence != null) {
            fence.own.add(path);
        }
    }

    public static void connects(ProtocolFamily family, FileDescriptor socket, InetAddress address, int port)
            throws IOException {
        RealServerFence fence = current();
        if (fence != null && !(fence.own.contains(port) && isLocal(address))) {
            throw new ConnectException(fence.block("the server at " + address.getHostAddress() + ":" + port));
        }
    }

    public static void connects(FileDescriptor socket, Path path) throws IOException {
        RealServerFence fence = current();
        if (fence != null && !fence.own.contains(path)) {
            throw new ConnectException(fence.block("the server at " + path));
        }
    }

    public static void starts(
            String[] command,
            @Nullable Map<String, String> environment,
            @Nullable String directory,
            ProcessBuilder.Redirect @Nullable [] redirects,
            boolean mergesErrors)
            throws IOException {
        RealServerFence fence = current();
        if (fence != null && !("/" + command[0]).endsWith("/java")) { // Mockito starts a JVM to attach its agent
            throw new IOException(fence.block("the program " + command[0]));
        }
    }

    private static boolean isLocal(InetAddress address) throws IOException {
        return address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || NetworkInterface.getByInetAddress(address) != null;
    }
}
