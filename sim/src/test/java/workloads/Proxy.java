package workloads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;

/** A server that forwards each line to {@link Echo}. Its argument selects how it reacts to an outage. */
@SuppressWarnings({"FutureReturnValueIgnored", "AddressSelection"})
final class Proxy {
    static final int PORT = 7001;
    private static final int TIMEOUT = 100;

    private final String mode;
    private final Queue<String> pending = new ConcurrentLinkedQueue<>();
    private final List<String> all = Collections.synchronizedList(new ArrayList<>());
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger threads = new AtomicInteger();
    private final ExecutorService pool =
            Executors.newFixedThreadPool(50, code -> new Thread(code, "retry-" + threads.incrementAndGet()));
    private final int limit;
    private int peak;
    private Future<?> heartbeat;

    private Proxy(String mode) {
        this.mode = mode;
        limit = 500;
        heartbeat = mode.endsWith("heartbeat") ? startHeartbeat() : null;
    }

    static void call(String line) throws IOException {
        try (Socket socket = new Socket("proxy", PORT)) {
            socket.getOutputStream().write((line + "\n").getBytes(UTF_8));
            socket.getInputStream().read();
        }
    }

    public static void main(String[] arguments) throws Exception {
        Proxy proxy = new Proxy(arguments[0]);
        try (ServerSocket listener = new ServerSocket(PORT)) {
            while (true) {
                try (Socket client = listener.accept()) {
                    proxy.forward(new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).readLine());
                }
            }
        }
    }

    private Future<?> startHeartbeat() {
        return timer.scheduleWithFixedDelay(Proxy::beat, 1_000, 500, MILLISECONDS);
    }

    private static void beat() {
        try {
            Echo.once("beat", TIMEOUT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void forward(String line) throws IOException, InterruptedException {
        all.add(line);
        try {
            Echo.once(line, TIMEOUT);
        } catch (IOException e) {
            failed(line);
            return;
        }
        if (!pending.isEmpty() && !mode.startsWith("keeps")) {
            recover();
        }
    }

    private void failed(String line) {
        pending.add(line);
        if (mode.equals("leaks pools")) {
            Executors.newFixedThreadPool(1).execute(() -> {});
        } else if (mode.equals("grows one pool")) {
            pool.execute(() -> {});
        } else if (mode.equals("keeps 500 entries") && pending.size() > limit) {
            pending.remove();
        } else if (mode.equals("keeps 8 entries") && pending.size() > 8) {
            pending.remove();
        } else if (mode.equals("keeps entries despite a limit") && pending.size() >= 8) {
            System.out.println("the queue is long");
        } else if (mode.equals("keeps 500 entries in advance") && pending.size() + 1 > 500) {
            pending.remove();
        } else if (mode.equals("keeps entries and their peak") && pending.size() > peak) {
            peak = pending.size();
        } else if (mode.equals("keeps and logs entries")) {
            log(pending.size(), line.length() > 1_000);
        } else if (mode.equals("keeps and counts entries")) {
            for (int i = 0; i < pending.size(); i++) {
                System.out.println(pending.size());
            }
        }
        if (mode.equals("keeps entries and warns") && pending.size() > limit) {
            Logger.getGlobal().log(Level.WARNING, "{0} of {1} entries", new Object[] {pending.size(), limit});
        }
        if (mode.equals("keeps 500 entries and warns") && pending.size() > limit) {
            System.out.println("dropping " + pending.remove());
        }
    }

    private static void log(int entries, boolean isLarge) {
        System.out.println(entries + " " + isLarge);
    }

    private void recover() throws IOException, InterruptedException {
        pending.clear();
        switch (mode) {
            case "replaces heartbeat" -> heartbeat = startHeartbeat();
            case "cancels heartbeat" -> heartbeat.cancel(false);
            case "shuts down heartbeat" -> timer.shutdown();
            case "repeats", "repeats with pauses", "catches up" -> {
                try (Echo echo = new Echo(TIMEOUT)) {
                    for (int i = 0; i < 250; i++) {
                        echo.call(mode.equals("catches up") ? "entry " + i : "ready?");
                        Thread.sleep(mode.endsWith("pauses") ? 10 : 0);
                    }
                }
            }
            case "polls in many threads" -> {
                for (int thread = 0; thread < 16; thread++) {
                    pool.submit(() -> {
                        for (int i = 0; i < 20; i++) {
                            Echo.once("ready?", TIMEOUT);
                            Thread.sleep(100);
                        }
                        return null;
                    });
                }
            }
            default -> {}
        }
    }
}
