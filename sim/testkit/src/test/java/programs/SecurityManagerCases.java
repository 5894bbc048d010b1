package programs;

import java.io.File;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Logger;

/** Prints which operations the default policy denies. */
@SuppressWarnings("removal")
public final class SecurityManagerCases {
    private SecurityManagerCases() {}

    /** Initialized while the manager is installed, which makes the simulator use reflection. */
    private static final class Late {
        static final String VALUE = String.valueOf(new int[0].length);
    }

    /** @param arguments {@code install} to install a manager, or {@code keep} */
    public static void main(String[] arguments) throws Exception {
        if (arguments[0].equals("install")) {
            try {
                System.setSecurityManager(new SecurityManager());
            } catch (UnsupportedOperationException e) {
                System.out.println("unsupported");
            }
        }
        attempt("version", () -> System.getProperty("java.version"));
        attempt("initializer", () -> Late.VALUE);
        attempt("logger", Logger::getAnonymousLogger);
        attempt("zones", ZoneId::getAvailableZoneIds);
        attempt("home", () -> System.getProperty("user.home"));
        attempt("environment", () -> System.getenv("PATH"));
        attempt("file", () -> new File("/tmp").exists());
        attempt("path", () -> Files.writeString(Path.of("/tmp/text"), "text"));
        attempt("name", () -> InetAddress.getAllByName("host"));
        CompletableFuture<Boolean> inThread = new CompletableFuture<>();
        new Thread(() -> inThread.complete(System.getSecurityManager() != null)).start();
        System.out.println("manager in a new thread: " + inThread.get());
        System.exit(0);
    }

    private static void attempt(String name, Callable<?> operation) throws Exception {
        try {
            operation.call();
        } catch (SecurityException e) {
            System.out.println("denied: " + name);
        }
    }
}
