package programs;

import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Creates everything that a killed program could leak: threads, pools, timers and static state. */
public final class Churn {
    private static final Map<Long, byte[]> KEPT = new ConcurrentHashMap<>();
    private static final ThreadLocal<byte[]> LOCAL = ThreadLocal.withInitial(() -> new byte[100_000]);

    private Churn() {}

    @SuppressWarnings("FutureReturnValueIgnored")
    public static void main(String[] arguments) throws Exception {
        KEPT.put(0L, new byte[1_000_000]);
        ExecutorService pool = Executors.newCachedThreadPool();
        ScheduledExecutorService later = Executors.newScheduledThreadPool(2);
        later.scheduleAtFixedRate(
                () -> pool.execute(() -> KEPT.put(System.nanoTime(), LOCAL.get())), 1, 3, TimeUnit.MILLISECONDS);
        Timer timer = new Timer();
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        KEPT.put(System.nanoTime(), new byte[100]);
                    }
                },
                5,
                5);
        Runtime.getRuntime().addShutdownHook(new Thread(timer::cancel));
        CompletableFuture.supplyAsync(LOCAL::get).thenAcceptAsync(bytes -> {}).get();
        IntStream.range(0, 100).parallel().forEach(i -> LOCAL.get());
        Runtime.getRuntime().addShutdownHook(new Thread(KEPT::clear));
        Thread.sleep(1_000_000);
    }
}
