package workloads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/** Replaces {@link Proxy}, and remembers each line that it could not forward. Its argument selects when it forgets them. */
@SuppressWarnings("FutureReturnValueIgnored")
final class FailureLog {
    private final Map<String, Long> failedAt = new ConcurrentHashMap<>();
    private final String mode;
    private int accesses;

    private FailureLog(String mode) {
        this.mode = mode;
        if (mode.equals("timer")) {
            Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(this::expire, 10, 10, MINUTES);
        }
    }

    public static void main(String[] arguments) throws IOException {
        FailureLog log = new FailureLog(arguments[0]);
        try (ServerSocket listener = new ServerSocket(Proxy.PORT)) {
            while (true) {
                try (Socket client = listener.accept()) {
                    log.forward(new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).readLine());
                }
            }
        }
    }

    private void expire() {
        failedAt.values().removeIf(time -> System.nanoTime() - time > MINUTES.toNanos(10));
    }

    private void forward(String line) {
        if (mode.equals("access") || (mode.equals("rare access") && ++accesses % 1_000 == 0)) {
            expire();
        } else if (mode.equals("wrong comparison")) {
            failedAt.values().removeIf(time -> time - System.nanoTime() > 10);
        }
        try {
            Echo.once(line, 100);
        } catch (IOException e) {
            failed(line, e);
        }
    }

    private void failed(String line, IOException cause) {
        if (mode.equals("insertion")) {
            expire();
        }
        if (mode.equals("reconnect") && cause instanceof ConnectException) {
            failedAt.clear();
        } else if (!mode.equals("no entries")) {
            failedAt.put(line, System.nanoTime());
        }
    }
}
