package io.smallrye.mutiny;

import static java.time.Duration.ofMillis;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import io.smallrye.mutiny.subscription.BackPressureFailure;
import io.smallrye.mutiny.subscription.Cancellable;
import io.smallrye.mutiny.subscription.MultiEmitter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

class TimeWindowTest {
    @SimTest(strict = true)
    void windows_contain_each_item_once_and_in_order(Sim sim) {
        sim.workload("app", id -> {
                    Pipeline pipeline = new Pipeline(Long.MAX_VALUE);
                    List<Integer> sent = pipeline.emit();
                    pipeline.source.join().complete();
                    assertThat(pipeline.outcome.get(60, SECONDS))
                            .as("failure of the stream")
                            .isNull();
                    List<Integer> received = new ArrayList<>();
                    for (CompletableFuture<List<Integer>> window : pipeline.windows) {
                        received.addAll(window.get(60, SECONDS));
                    }
                    assertThat(received).as("items of all windows").isEqualTo(sent);
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void a_failure_ends_the_stream_and_its_windows(Sim sim) {
        sim.workload("app", id -> {
                    boolean limited = random(2) == 0;
                    long demand = limited ? 1 + random(3) : Long.MAX_VALUE;
                    Pipeline pipeline = new Pipeline(demand);
                    pipeline.emit();
                    IOException failure = new IOException(id);
                    pipeline.source.join().fail(failure);
                    assertThat(pipeline.outcome.get(60, SECONDS))
                            .as("failure of the stream")
                            .matches(actual -> actual == failure || limited && actual instanceof BackPressureFailure);
                    assertThat((long) pipeline.windows.size())
                            .as("number of windows")
                            .isLessThanOrEqualTo(demand);
                    for (CompletableFuture<List<Integer>> window : pipeline.windows) {
                        assertThat(window.get(60, SECONDS))
                                .as("items of a window")
                                .isSorted()
                                .doesNotHaveDuplicates();
                    }
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void cancellation_reaches_the_source(Sim sim) {
        sim.workload("app", id -> {
                    CompletableFuture<Void> cancelled = new CompletableFuture<>();
                    Cancellable subscription = Multi.createFrom()
                            .<Integer>emitter(source -> source.emit(1).emit(2))
                            .onCancellation()
                            .invoke(() -> cancelled.complete(null))
                            .group()
                            .intoMultis()
                            .every(ofMillis(2))
                            .onItem()
                            .transformToMulti(window -> window)
                            .merge(Integer.MAX_VALUE)
                            .subscribe()
                            .with(item -> {}, cancelled::completeExceptionally);
                    Thread.sleep(random(5));
                    subscription.cancel();
                    cancelled.get(60, SECONDS);
                })
                .threads(1);
        sim.run();
    }

    /** Splits a source into windows of 2 ms, and collects the items of each window. */
    private static final class Pipeline {
        final CompletableFuture<MultiEmitter<? super Integer>> source = new CompletableFuture<>();
        final CompletableFuture<Throwable> outcome = new CompletableFuture<>();
        final List<CompletableFuture<List<Integer>>> windows = new CopyOnWriteArrayList<>();

        Pipeline(long demand) {
            Multi.createFrom()
                    .<Integer>emitter(source::complete)
                    .group()
                    .intoMultis()
                    .every(ofMillis(2))
                    .subscribe()
                    .with(
                            subscription -> subscription.request(demand),
                            this::collect,
                            outcome::complete,
                            () -> outcome.complete(null));
        }

        private void collect(Multi<Integer> window) {
            windows.add(window.onFailure()
                    .recoverWithCompletion()
                    .collect()
                    .asList()
                    .subscribeAsCompletionStage());
        }

        List<Integer> emit() throws InterruptedException {
            List<Integer> sent = new ArrayList<>();
            int count = random(8);
            for (int item = 0; item < count; item++) {
                source.join().emit(item);
                sent.add(item);
                Thread.sleep(random(3));
            }
            return sent;
        }
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }
}
