package dev.ariadne.requests;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The connections that one thread uses. A connection counts from its first statement, because an earlier call would make a lazy connection choose its
 * database too early.
 */
public final class ConnectionUsage {
    private static final ThreadLocal<ConnectionUsage> OF_THREAD = ThreadLocal.withInitial(ConnectionUsage::new);

    private final List<Watched> open = new CopyOnWriteArrayList<>();
    private final Set<String> urls = new TreeSet<>();

    private ConnectionUsage() {}

    /** Returns a connection that notes its use. */
    public static Connection watch(Connection real) {
        Watched watched = new Watched(real);
        return (Connection) Proxy.newProxyInstance(
                ConnectionUsage.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (self, method, arguments) -> {
                    Object result;
                    try {
                        result = method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                    if (result instanceof Statement) {
                        watched.use();
                    } else if (method.getName().equals("close")) {
                        watched.close();
                    }
                    return result;
                });
    }

    /** Returns the URLs of the databases that the current thread has used since the previous call. */
    static Set<String> takeUrls() {
        Set<String> urls = OF_THREAD.get().urls;
        Set<String> taken = new TreeSet<>(urls);
        urls.clear();
        return taken;
    }

    /** Returns the connection of the current thread's latest open transaction for the URL of each database. */
    static Map<String, Connection> transactions() throws SQLException {
        Map<String, Connection> byUrl = new LinkedHashMap<>();
        for (Watched each : OF_THREAD.get().open) {
            if (!each.real.isClosed() && !each.real.getAutoCommit()) {
                byUrl.put(each.url, each.real);
            }
        }
        return byUrl;
    }

    /** Omits the settings, which can contain a password. */
    static String urlOf(Connection connection) throws SQLException {
        return String.valueOf(connection.getMetaData().getURL()).replaceFirst("[;?].*", "");
    }

    private static final class Watched {
        final Connection real;
        String url = "";
        private @Nullable ConnectionUsage owner;

        Watched(Connection real) {
            this.real = real;
        }

        void use() throws SQLException {
            ConnectionUsage usage = OF_THREAD.get();
            if (owner == null) {
                url = urlOf(real);
                owner = usage;
                usage.open.add(this);
            }
            usage.urls.add(url);
        }

        void close() {
            if (owner != null) {
                owner.open.remove(this);
            }
        }
    }
}
