package programs;

import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.machine.LoaderCollectionTest;
import java.beans.Introspector;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.invoke.MethodHandles;
import java.lang.management.ManagementFactory;
import java.lang.ref.Cleaner;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.registry.LocateRegistry;
import java.security.Provider;
import java.security.Security;
import java.sql.DriverManager;
import java.util.Timer;
import java.util.TimerTask;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.management.ObjectName;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/** Passes its objects to the parts of the JDK that are known to retain class loaders. With an argument, it also generates a class. */
public final class LoaderUser {
    public interface CounterMXBean {
        int getCount();
    }

    public record Counter(int getCount) implements CounterMXBean, Serializable {}

    private static final ThreadLocal<Counter> LOCAL = new ThreadLocal<>();

    private LoaderUser() {}

    public static void main(String[] arguments) throws Exception {
        ClassLoader loader = LoaderUser.class.getClassLoader();
        Counter counter = new Counter(1);
        if (arguments.length > 0) {
            ClassWriter writer = new ClassWriter(0);
            writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "programs/Generated", null, "java/lang/Object", null);
            MethodHandles.lookup().defineClass(writer.toByteArray());
        }
        LOCAL.set(counter);
        new WeakHashMap<Object, Object>().put(counter, loader);
        Cleaner.create().register(counter, counter::getCount);
        Logger.getLogger("user").setFilter(entry -> counter.getCount() > 0);
        Logger.getLogger("user").setLevel(new Level("CUSTOM", 850) {});
        Security.addProvider(new Provider("user", "1", "has no services") {});
        DriverManager.drivers().forEach(System.out::println);
        Introspector.getBeanInfo(Counter.class);
        ManagementFactory.getPlatformMBeanServer().registerMBean(counter, new ObjectName("user:type=Counter"));
        Object proxy = Proxy.newProxyInstance(loader, new Class<?>[] {CounterMXBean.class}, (self, method, given) -> 1);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new ObjectOutputStream(bytes).writeObject(counter);
        new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        CompletableFuture.runAsync(() -> LOCAL.set(counter)).join();
        Runtime.getRuntime().addShutdownHook(new Thread(((CounterMXBean) proxy)::getCount));
        new Timer()
                .schedule(
                        new TimerTask() {
                            @Override
                            public void run() {}
                        },
                        60_000);
        HttpServer http = HttpServer.create(new InetSocketAddress(8080), 0);
        http.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        http.start();
        HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://localhost:8080/"))
                                .build(),
                        BodyHandlers.discarding());
        LocateRegistry.createRegistry(1099);
        Files.writeString(Path.of("count"), counter.toString());
        try (ServerSocket server = new ServerSocket(80)) {
            LoaderCollectionTest.report(loader, counter);
            synchronized (counter) {
                server.accept().close();
            }
        }
    }
}
