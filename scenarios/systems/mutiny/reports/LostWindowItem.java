import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.mutiny.subscription.MultiEmitter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Completes streams while the timers of their windows tick. */
public class LostWindowItem {
    public static void main(String[] arguments) throws InterruptedException {
        // The timer thread runs the ticks itself, which allows more ticks per second.
        Infrastructure.setDefaultExecutor(Runnable::run);
        System.out.println(race());
        System.exit(0);
    }

    private static String race() throws InterruptedException {
        long deadline = System.currentTimeMillis() + 15_000;
        for (int round = 1; System.currentTimeMillis() < deadline; round++) {
            List<Pipeline> pipelines = Stream.generate(Pipeline::new).limit(2_000).toList();
            Thread.sleep(1);
            for (Pipeline pipeline : pipelines) {
                pipeline.source.emit("item").complete();
            }
            for (Pipeline pipeline : pipelines) {
                boolean completed = pipeline.outcome.join() == null;
                if (completed && pipeline.received.get() == 0) {
                    Thread.sleep(1_000);
                    return "Round " + round + ": the stream completed, and its windows delivered " + pipeline.received + " of 1 items";
                }
            }
        }
        return "Not reproduced";
    }

    private static final class Pipeline {
        final AtomicInteger received = new AtomicInteger();
        final CompletableFuture<Throwable> outcome = new CompletableFuture<>();
        MultiEmitter<? super String> source;

        Pipeline() {
            Multi<String> items = Multi.createFrom().emitter(emitter -> source = emitter);
            Multi<Multi<String>> windows = items.group().intoMultis().every(Duration.ofMillis(1));
            windows.subscribe().with(this::count, outcome::complete, () -> outcome.complete(null));
        }

        private void count(Multi<String> window) {
            window.subscribe().with(item -> received.incrementAndGet(), Throwable::printStackTrace);
        }
    }
}
