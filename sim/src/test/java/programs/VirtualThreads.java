package programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static programs.Cases.later;
import static programs.Cases.tell;

import com.sun.net.httpserver.HttpServer;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.management.ObjectName;

/** Prints the behaviour that is specific to virtual threads. */
@SuppressWarnings("try") // the cases close resources early, and interrupt threads, on purpose
public final class VirtualThreads {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private interface Action {
        void apply(Thread blocked) throws Exception;
    }

    private VirtualThreads() {}

    public static void main(String[] arguments) throws Exception {
        lifecycle();
        sockets();
        pipesAndSelectors();
        httpAndFiles();
        scopes();
        if (Runtime.version().feature() >= 24) {
            scheduler();
        }
    }

    private static void lifecycle() throws Exception {
        Thread thread = Loom.start(() -> tell("own stack", VirtualThreads::ownStack));
        thread.join();
        tell("state", thread::getState);
        tell("virtual", () -> Thread.class.getMethod("isVirtual").invoke(thread));
        tell("join for the most negative time", () -> Loom.join(thread, Duration.ofSeconds(Long.MIN_VALUE)));
        try {
            Loom.join(new Thread(() -> {}), null);
        } catch (RuntimeException e) {
            tell("join of an unstarted thread without a time", e::getClass);
        }
        ExecutorService executor = Loom.executor();
        List<Future<Integer>> results = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            int value = i;
            results.add(executor.submit(() -> {
                Thread.sleep(value % 7);
                return value;
            }));
        }
        int sum = 0;
        for (Future<Integer> result : results) {
            sum += result.get();
        }
        System.out.println("sum: " + sum);
        executor.shutdown();
        tell("ended", () -> executor.awaitTermination(1, TimeUnit.SECONDS));
        tell("own stack of a platform thread", VirtualThreads::ownStack);
    }

    private static List<String> ownStack() {
        StackTraceElement[] frames = Thread.currentThread().getStackTrace();
        return List.of(frames[0].getMethodName(), frames[1].getMethodName());
    }

    /** Starts a blocking call on a virtual thread, and applies the action when that thread is waiting. */
    private static void whenBlocked(String name, Callable<?> call, Action action) throws Exception {
        Thread thread = Loom.start(() -> tell(name, call));
        while (thread.getState() != Thread.State.WAITING && thread.isAlive()) {
            Thread.sleep(5);
        }
        action.apply(thread);
        thread.join();
    }

    private static void sockets() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 50, LOOPBACK)) {
            try (Socket client = new Socket(LOOPBACK, server.getLocalPort());
                    Socket peer = server.accept()) {
                Callable<Integer> read = () -> client.getInputStream().read();
                whenBlocked("read that an unpark does not end", read, thread -> {
                    LockSupport.unpark(thread);
                    Thread.sleep(20);
                    peer.getOutputStream().write(7);
                });
                whenBlocked("interrupted read", read, Thread::interrupt);
                tell("closed by the interrupt", client::isClosed);
            }
            try (Socket client = new Socket(LOOPBACK, server.getLocalPort())) {
                whenBlocked("read at shutdown", () -> client.getInputStream().read(), thread -> client.shutdownInput());
                whenBlocked("write at shutdown", () -> fill(client), thread -> client.shutdownOutput());
            }
            try (Socket client = new Socket(LOOPBACK, server.getLocalPort())) {
                whenBlocked("write at close", () -> fill(client), thread -> client.close());
            }
        }
        try (ServerSocket server = new ServerSocket(0, 50, LOOPBACK)) {
            whenBlocked("interrupted accept", server::accept, Thread::interrupt);
        }
    }

    private static Object fill(Socket socket) throws Exception {
        while (true) {
            socket.getOutputStream().write(new byte[1 << 16]);
        }
    }

    private static void pipesAndSelectors() throws Exception {
        Pipe pipe = Pipe.open();
        Callable<Integer> read = () -> pipe.source().read(ByteBuffer.allocate(8));
        whenBlocked("pipe", read, thread -> pipe.sink().write(ByteBuffer.allocate(3)));
        whenBlocked("closed pipe", read, thread -> pipe.source().close());
        try (Selector selector = Selector.open()) {
            FutureTask<Integer> select = new FutureTask<>(selector::select);
            Thread selecting = Loom.start(select);
            later(selecting::interrupt);
            tell("interrupted select", select::get);
        }
    }

    private static void httpAndFiles() throws Exception {
        ExecutorService executor = Loom.executor();
        Path file = Files.writeString(Files.createTempFile("page", ".txt"), "from a file");
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.setExecutor(executor);
        server.createContext("/", exchange -> {
            byte[] page = Files.readAllBytes(file);
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        server.start();
        URI uri = new URI(
                "http", null, LOOPBACK.getHostAddress(), server.getAddress().getPort(), "/", null, null);
        HttpClient client = HttpClient.newBuilder().executor(executor).build();
        HttpRequest request = HttpRequest.newBuilder(uri).build();
        tell(
                "client",
                executor.submit(() -> client.send(request, HttpResponse.BodyHandlers.ofString())
                        .body())::get);
        tell(
                "connection",
                executor.submit(() -> new String(uri.toURL().openStream().readAllBytes(), UTF_8))::get);
        server.stop(0);
        Files.delete(file);
    }

    private static void scopes() throws Exception {
        Object user = Loom.newScopedValue();
        Callable<Object> slowGet = () -> {
            Object before = Loom.get(user);
            Thread.sleep(5);
            return before + "/" + Loom.get(user);
        };
        tell(
                "inherited",
                () -> Loom.where(user, "ann", () -> {
                    try (Loom.Scope scope = new Loom.Scope()) {
                        Callable<Object> first = scope.fork(slowGet);
                        Callable<Object> second = scope.fork(() -> Loom.where(user, "bob", slowGet));
                        Future<Object> unrelated = Loom.executor().submit(slowGet);
                        scope.join();
                        return List.of(first.call(), second.call(), unrelated.get(), Loom.get(user));
                    }
                }));
        tell("afterwards", () -> Loom.get(user));
        try (ServerSocket server = new ServerSocket(0, 50, LOOPBACK)) {
            try (Loom.Scope scope = new Loom.Scope()) {
                CountDownLatch started = new CountDownLatch(1);
                scope.fork(() -> {
                    started.countDown();
                    return server.accept();
                });
                scope.fork(() -> {
                    started.await();
                    Thread.sleep(50);
                    throw new AssertionError("planned");
                });
                scope.join();
            } catch (Exception e) {
                tell("failed subtask", e::getCause);
            }
            tell("sibling was cancelled", server::isClosed);
        }
        tell("subtask of a scope that its parent has closed ran", VirtualThreads::forksIntoClosedScope);
    }

    private static boolean forksIntoClosedScope() throws Exception {
        Loom.Scope outer = new Loom.Scope();
        Loom.Scope inner = new Loom.Scope();
        tell("closed out of order", () -> {
            outer.close();
            return "accepted";
        });
        CountDownLatch ran = new CountDownLatch(1);
        try {
            inner.fork(Executors.callable(ran::countDown));
        } catch (IllegalStateException e) {
            // Some releases throw, and others return a subtask that never runs.
        }
        return ran.await(20, TimeUnit.MILLISECONDS);
    }

    private static void scheduler() throws Exception {
        var type = Class.forName("jdk.management.VirtualThreadSchedulerMXBean").asSubclass(PlatformManagedObject.class);
        PlatformManagedObject bean = ManagementFactory.getPlatformMXBean(type);
        ObjectName name = bean.getObjectName();
        type.getMethod("setParallelism", int.class).invoke(bean, 5);
        tell(name.toString(), () -> ManagementFactory.getPlatformMBeanServer().getAttribute(name, "Parallelism"));
    }
}
