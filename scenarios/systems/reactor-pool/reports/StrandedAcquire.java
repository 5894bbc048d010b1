import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import reactor.core.publisher.Mono;
import reactor.pool.Pool;
import reactor.pool.PoolBuilder;

/** Acquires a resource while another thread disposes the pool. */
public class StrandedAcquire {
    public static void main(String[] arguments) throws InterruptedException {
        var toDispose = new AtomicReference<Pool<Object>>();
        Thread disposer = new Thread(() -> {
            while (true) {
                Pool<Object> pool = toDispose.get();
                if (pool != null) {
                    pool.dispose();
                    toDispose.set(null);
                }
            }
        });
        disposer.setDaemon(true);
        disposer.start();
        long deadline = System.currentTimeMillis() + 15_000;
        for (int round = 1; System.currentTimeMillis() < deadline; round++) {
            Pool<Object> pool = PoolBuilder.from(Mono.fromCallable(Object::new)).sizeBetween(0, 1).buildPool();
            toDispose.set(pool);
            for (int spins = ThreadLocalRandom.current().nextInt(20); spins > 0; spins--) {
                Thread.onSpinWait();
            }
            var acquisition = pool.acquire(Duration.ofMillis(10)).toFuture();
            while (toDispose.get() != null) {
                Thread.onSpinWait();
            }
            for (int waits = 0; waits < 200 && !acquisition.isDone(); waits++) {
                Thread.sleep(10);
            }
            if (!acquisition.isDone()) {
                System.out.println("Round " + round + ": acquire(10 ms) has received no signal after 2 s");
                return;
            }
        }
        System.out.println("Not reproduced");
    }
}
