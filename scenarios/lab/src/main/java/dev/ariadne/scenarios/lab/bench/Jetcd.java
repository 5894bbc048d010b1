package dev.ariadne.scenarios.lab.bench;

import com.google.common.base.Throwables;
import dev.ariadne.raft.host.Address;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/**
 * Performs puts and gets through jetcd, the Java client of etcd. All calls share one connection, as in a typical
 * application. jetcd is loaded from a separate directory and called by reflection, because it depends on a different
 * Netty version than our store and nothing else needs it.
 */
final class Jetcd {
    private final Class<?> client;
    private final Class<?> kv;
    private final Class<?> bytes;

    /** @param jars a directory with jetcd and its dependencies */
    Jetcd(Path jars) throws IOException {
        List<URL> all = new ArrayList<>();
        if (Files.isDirectory(jars)) {
            try (DirectoryStream<Path> each = Files.newDirectoryStream(jars, "*.jar")) {
                for (Path jar : each) {
                    all.add(jar.toUri().toURL());
                }
            }
        }
        ClassLoader loader = new URLClassLoader(all.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        try {
            client = loader.loadClass("io.etcd.jetcd.Client");
            kv = loader.loadClass("io.etcd.jetcd.KV");
            bytes = loader.loadClass("io.etcd.jetcd.ByteSequence");
        } catch (ClassNotFoundException e) {
            throw new IOException(
                    "no jetcd in " + jars + "; `mvn -f scenarios/jetcd.xml` puts it into scenarios/target/jetcd", e);
        }
    }

    /**
     * Returns an operation that calls one method of jetcd's {@code KV} interface.
     *
     * @param arguments the argument list of each call
     */
    BenchClients.Operation calls(String method, List<List<byte[]>> arguments) {
        return (leader, clients) -> {
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(client.getClassLoader()); // jetcd finds its components through this loader
            try {
                return connect(leader, clients, method, arguments);
            } catch (ReflectiveOperationException | LinkageError e) {
                throw new IOException("jetcd cannot be used: " + Throwables.getRootCause(e), e);
            } finally {
                thread.setContextClassLoader(before);
            }
        };
    }

    private BenchClients connect(Address leader, int clients, String name, List<List<byte[]>> arguments)
            throws ReflectiveOperationException {
        Object builder = client.getMethod("builder").invoke(null);
        builder.getClass().getMethod("target", String.class).invoke(builder, "ip:///" + leader);
        AutoCloseable connection =
                (AutoCloseable) builder.getClass().getMethod("build").invoke(builder);
        Object keys = client.getMethod("getKVClient").invoke(connection);
        Method method = kv.getMethod(
                name, Collections.nCopies(arguments.get(0).size(), bytes).toArray(Class<?>[]::new));
        List<Callable<CompletableFuture<?>>> calls = new ArrayList<>();
        for (List<byte[]> each : arguments) {
            Object[] wrapped = new Object[each.size()];
            for (int i = 0; i < wrapped.length; i++) {
                wrapped[i] = bytes.getMethod("from", byte[].class).invoke(null, each.get(i));
            }
            calls.add(() -> (CompletableFuture<?>) method.invoke(keys, wrapped));
        }
        return new LibraryClients(clients, calls, connection);
    }
}
