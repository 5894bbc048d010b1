import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.Cancellable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;

/** Cancels a concatMap while another thread completes its inner stream. */
public class ConcatMapCancel {
    public static void main(String[] arguments) {
        var task = new AtomicReference<Runnable>();
        Thread completer = new Thread(() -> {
            while (true) {
                Runnable completion = task.get();
                if (completion != null) {
                    completion.run();
                    task.set(null);
                }
            }
        });
        completer.setDaemon(true);
        completer.start();
        long deadline = System.currentTimeMillis() + 15_000;
        for (int round = 1; System.currentTimeMillis() < deadline; round++) {
            var completion = new AtomicReference<Runnable>();
            Multi<Object> inner = Multi.createFrom().emitter(emitter -> completion.set(emitter::complete));
            Cancellable subscription = Multi.createFrom().range(0, 3).concatMap(item -> inner).subscribe().with(item -> {});
            task.set(completion.get());
            for (int spins = ThreadLocalRandom.current().nextInt(50); spins > 0; spins--) {
                Thread.onSpinWait();
            }
            try {
                subscription.cancel();
            } catch (NullPointerException e) {
                System.out.println("Round " + round + ": NullPointerException at " + e.getStackTrace()[0]);
                return;
            }
            while (task.get() != null) {
                Thread.onSpinWait();
            }
        }
        System.out.println("Not reproduced");
    }
}
