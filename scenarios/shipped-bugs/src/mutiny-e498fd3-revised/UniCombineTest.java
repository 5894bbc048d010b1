package io.smallrye.mutiny;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import io.smallrye.mutiny.groups.UniAndGroupIterable;
import io.smallrye.mutiny.subscription.Cancellable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

class UniCombineTest {
    @SimTest(strict = true)
    void a_failure_does_not_wait_for_a_pending_source(Sim sim) {
        sim.workload("app", id -> {
                    CompletableFuture<String> succeeding = new CompletableFuture<>();
                    CompletableFuture<String> failing = new CompletableFuture<>();
                    AtomicInteger cancellations = new AtomicInteger();
                    Uni<?> pending = Uni.createFrom().nothing().onCancellation().invoke(cancellations::incrementAndGet);
                    Queue<Object> events = new ConcurrentLinkedQueue<>();
                    Uni.combine()
                            .all()
                            .unis(
                                    Uni.createFrom().completionStage(succeeding),
                                    Uni.createFrom().completionStage(failing),
                                    pending)
                            .asTuple()
                            .subscribe()
                            .with(events::add, events::add);
                    IOException failure = new IOException(id);
                    race(() -> succeeding.complete(id), () -> failing.completeExceptionally(failure));
                    assertThat(events)
                            .as("events after a failure raced with an item, while a source is pending")
                            .containsExactly(failure);
                    assertThat(cancellations)
                            .as("cancellations of the pending source")
                            .hasValue(1);
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void the_combination_ends_once_and_releases_its_sources(Sim sim) {
        sim.workload("app", id -> combine(random(3) > 0, random(2) == 0)).threads(1);
        sim.run();
    }

    private static void combine(boolean mayFail, boolean cancels) {
        int size = 2 + random(4);
        int limit = random(3) == 0 ? -1 : 1 + random(size);
        boolean collects = random(2) == 0;
        AtomicInteger active = new AtomicInteger();
        AtomicInteger peak = new AtomicInteger();
        AtomicInteger released = new AtomicInteger();
        Queue<Integer> subscribed = new ConcurrentLinkedQueue<>();
        List<Integer> items = new ArrayList<>();
        List<Throwable> failures = new ArrayList<>();
        List<Uni<Integer>> sources = new ArrayList<>();
        List<Runnable> tasks = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            int index = i;
            CompletableFuture<Integer> result = new CompletableFuture<>();
            sources.add(Uni.createFrom().emitter(emitter -> {
                subscribed.add(index);
                emitter.onTermination(released::incrementAndGet);
                peak.accumulateAndGet(active.incrementAndGet(), Math::max);
                result.whenComplete((item, failure) -> {
                    active.decrementAndGet();
                    if (failure == null) {
                        emitter.complete(item);
                    } else {
                        emitter.fail(failure);
                    }
                });
            }));
            if (mayFail && random(3) == 0) {
                IOException failure = new IOException("Source " + index + " failed");
                failures.add(failure);
                tasks.add(() -> result.completeExceptionally(failure));
            } else if (!cancels || random(3) > 0) { // Otherwise, the source stays pending until it is cancelled.
                Integer item = random(6) == 0 ? null : index;
                items.add(item);
                tasks.add(() -> result.complete(item));
            }
        }
        UniAndGroupIterable<?> group = Uni.combine().all().unis(sources);
        group = collects ? group.collectFailures() : group;
        group = limit > 0 ? group.usingConcurrencyOf(limit) : group;
        AtomicInteger combinations = new AtomicInteger();
        Uni<List<?>> combined = group.with(list -> {
            combinations.incrementAndGet();
            return list;
        });
        Queue<Object> events = new ConcurrentLinkedQueue<>();
        CompletableFuture<Cancellable> subscription = new CompletableFuture<>();
        Runnable subscribe = () -> subscription.complete(combined.subscribe().with(events::add, events::add));
        if (random(2) == 0) {
            subscribe.run();
        } else {
            tasks.add(subscribe);
        }
        if (cancels) {
            tasks.add(() -> subscription.join().cancel());
        }
        Collections.shuffle(tasks, ThreadLocalRandom.current());
        race(tasks.toArray(Runnable[]::new));

        assertThat(events).as("terminal events").hasSizeBetween(cancels ? 0 : 1, 1);
        assertThat(subscribed).as("subscriptions to the sources").doesNotHaveDuplicates();
        assertThat(peak.get()).as("concurrent subscriptions").isLessThanOrEqualTo(limit > 0 ? limit : size);
        for (Object event : events) {
            List<Object> causes =
                    event instanceof CompositeException all ? List.copyOf(all.getCauses()) : List.of(event);
            if (failures.isEmpty()) {
                assertThat(event).as("combined items").isEqualTo(items);
            } else if (collects) {
                assertThat(causes).as("collected failures").containsExactlyInAnyOrderElementsOf(failures);
            } else {
                assertThat(causes).as("first failures").isSubsetOf(failures);
            }
        }
        assertThat(released).as("sources that ended or were cancelled").hasValue(subscribed.size());
        assertThat(combinations.get()).as("calls of the combinator").isLessThanOrEqualTo(failures.isEmpty() ? 1 : 0);
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    private static void race(Runnable... tasks) {
        CompletableFuture<Void> start = new CompletableFuture<>();
        List<CompletableFuture<Void>> results = new ArrayList<>();
        for (Runnable task : tasks) {
            results.add(CompletableFuture.runAsync(
                    () -> {
                        start.join();
                        task.run();
                    },
                    work -> new Thread(work).start()));
        }
        start.complete(null);
        results.forEach(CompletableFuture::join);
    }
}
