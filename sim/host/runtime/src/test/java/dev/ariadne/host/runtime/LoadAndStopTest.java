package dev.ariadne.host.runtime;

import static com.google.common.util.concurrent.Uninterruptibles.sleepUninterruptibly;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the threads of one process under floods and during its stop. */
@Tag("live")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LoadAndStopTest {
    private static final Duration MILLISECOND = Duration.ofMillis(1);

    @TempDir
    Path directory;

    enum Flood {
        CALLS,
        MESSAGES,
        RESULTS,
        TIMERS
    }

    static final class Probe implements Booted {
        final Host host;
        Runnable onMessage = () -> {};

        Probe(Host host) {
            this.host = host;
        }

        @Override
        public void receive(int from, byte[] message) {
            onMessage.run();
        }

        Consumer<String> actor(BiConsumer<List<String>, Consumer<String>> batch, Runnable onResult) {
            return host.startActor("disk", batch, result -> onResult.run());
        }
    }

    private HostRuntime<Probe> start() throws IOException {
        return start(Duration.ofMinutes(1));
    }

    private HostRuntime<Probe> start(Duration stopTimeout) throws IOException {
        return HostRuntime.boot(1, directory.resolve("data"), "", null, stopTimeout, Probe::new);
    }

    private static CompletableFuture<Probe> on(HostRuntime<Probe> process, Consumer<Probe> action) {
        return process.call(probe -> {
            action.accept(probe);
            return completedFuture(probe);
        });
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            sleepUninterruptibly(MILLISECOND);
        }
    }

    /** Each item of the flood takes a whole slice, so other work must run after a few items, however busy the computer is. */
    @ParameterizedTest
    @EnumSource
    void other_work_runs_during_a_flood(Flood flood) throws IOException {
        AtomicInteger handled = new AtomicInteger();
        CompletableFuture<Integer> handledFirst = new CompletableFuture<>();
        try (var process = start()) {
            Probe probe = on(process, unused -> {}).join();
            Runnable other = () -> handledFirst.complete(handled.get());
            Runnable item = () -> {
                if (handled.incrementAndGet() == 1) {
                    if (flood == Flood.TIMERS) {
                        var unused = on(process, any -> other.run());
                    } else {
                        probe.host.after(0, other);
                    }
                }
                sleepUninterruptibly(MILLISECOND);
            };
            on(process, unused -> {
                        probe.onMessage = item;
                        Consumer<String> actor = probe.actor(List::forEach, item);
                        for (int i = 0; i < 1000; i++) {
                            switch (flood) {
                                case CALLS -> {
                                    var ignored = on(process, any -> item.run());
                                }
                                case MESSAGES -> probe.host.send(1, new byte[0], "flood");
                                case RESULTS -> actor.accept("job");
                                case TIMERS -> probe.host.after(0, item);
                            }
                        }
                    })
                    .join();
            assertThat(handledFirst.join()).isLessThan(20);
        }
    }

    @Test
    void a_calling_thread_waits_for_a_slow_loop_until_the_process_stops() throws Exception {
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        try (var process = start()) {
            var unused = on(process, probe -> {
                release.join();
                throw probe.host.halt("done");
            });
            Thread caller = new Thread(() -> {
                while (!on(process, probe -> {}).isDone() && calls.incrementAndGet() < 2 * TaskQueue.CAPACITY) {}
            });
            caller.start();
            await(() -> isWaiting(caller, calls, TaskQueue.CAPACITY - 1));
            int queued = calls.get();
            release.complete(true);
            caller.join();
            assertThat(queued).isLessThanOrEqualTo(TaskQueue.CAPACITY);
        }
    }

    @Test
    void an_actor_waits_for_a_slow_loop_and_loses_no_result() throws IOException {
        CompletableFuture<Thread> worker = new CompletableFuture<>();
        AtomicInteger produced = new AtomicInteger();
        AtomicInteger handled = new AtomicInteger();
        CompletableFuture<Integer> producedEarly = new CompletableFuture<>();
        BiConsumer<List<String>, Consumer<String>> batch = (jobs, results) -> {
            worker.complete(Thread.currentThread());
            while (produced.get() < 3 * TaskQueue.CAPACITY) {
                results.accept("result");
                produced.incrementAndGet();
            }
        };
        Runnable onResult = () -> {
            if (handled.incrementAndGet() == 1) {
                await(() -> isWaiting(worker.join(), produced, TaskQueue.CAPACITY));
                producedEarly.complete(produced.get());
            }
        };
        try (var process = start()) {
            on(process, probe -> probe.actor(batch, onResult).accept("job")).join();
            assertThat(producedEarly.join()).isLessThanOrEqualTo(TaskQueue.CAPACITY + 1);
            await(() -> handled.get() == 3 * TaskQueue.CAPACITY);
        }
    }

    private static boolean isWaiting(Thread thread, AtomicInteger progress, int least) {
        Thread.State state = thread.getState();
        return progress.get() >= least && state != Thread.State.RUNNABLE && state != Thread.State.BLOCKED;
    }

    @Test
    void incomplete_calls_are_limited_and_a_cancelled_call_does_not_count() throws IOException {
        try (var process = start()) {
            List<CompletableFuture<?>> open = new ArrayList<>();
            for (int i = 0; i < Calls.OPEN_MAX; i++) {
                open.add(process.call(probe -> new CompletableFuture<String>()));
            }
            assertThatThrownBy(on(process, probe -> {})::join).hasCauseInstanceOf(RejectedExecutionException.class);
            open.get(0).cancel(false);
            assertThat(on(process, probe -> {}).join()).isNotNull();
            open.forEach(call -> call.complete(null));
        }
    }

    @Test
    void calls_wait_for_an_actor_that_is_behind_with_their_jobs() throws IOException {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        try (var process = start()) {
            BiConsumer<List<String>, Consumer<String>> batch = (jobs, results) -> {
                started.complete(true);
                release.join();
            };
            Consumer<String> actor = process.call(probe -> completedFuture(probe.actor(batch, () -> {})))
                    .join();
            var call = on(process, probe -> actor.accept("first"));
            started.join();
            for (int i = 1; i < Calls.WITH_JOBS_MAX; i++) {
                call = on(process, probe -> actor.accept("job"));
            }
            call.join();
            var last = on(process, probe -> {
                actor.accept("last");
                probe.host.after(50_000_000, () -> release.complete(true));
            });
            assertThat(process.call(probe -> completedFuture(release.isDone())).join())
                    .isTrue();
            assertThat(last).isCompleted();
        }
    }

    @Test
    void the_loop_an_actor_and_the_callback_of_an_aborted_call_can_close_the_process() throws Exception {
        var closedByLoop = start();
        on(closedByLoop, probe -> closedByLoop.close()).join();
        closedByLoop.await();

        var closedByActor = start();
        var aborted = closedByActor
                .call(probe -> new CompletableFuture<String>())
                .whenComplete((value, error) -> closedByActor.close());
        var unused = on(
                closedByActor,
                probe -> probe.actor((jobs, results) -> closedByActor.close(), () -> {})
                        .accept("job"));
        closedByActor.await();
        assertThatThrownBy(aborted::join).hasRootCauseMessage("the process has stopped");
        start().close();
    }

    @Test
    void a_process_cannot_wait_for_its_own_stop() throws IOException {
        try (var process = start()) {
            Runnable check = () -> assertThatThrownBy(process::await)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("process 1 cannot wait for its own stop");
            on(process, probe -> check.run()).join();
            CompletableFuture<Void> inActor = new CompletableFuture<>();
            var checked = inActor.thenRun(check);
            on(
                            process,
                            probe -> probe.actor((jobs, results) -> inActor.complete(null), () -> {})
                                    .accept("job"))
                    .join();
            await(checked::isDone);
            checked.join();
        }
    }

    @Test
    void a_hung_actor_keeps_the_directory_but_blocks_neither_the_stop_nor_the_jvm() throws IOException {
        CompletableFuture<Thread> worker = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        var process = start(Duration.ofMillis(100));
        BiConsumer<List<String>, Consumer<String>> hang = (jobs, results) -> {
            worker.complete(Thread.currentThread());
            release.join();
        };
        var open = process.call(probe -> {
            probe.actor(hang, () -> {}).accept("sync");
            return new CompletableFuture<String>();
        });
        assertThat(worker.join().isDaemon()).isTrue();
        process.close();
        assertThatThrownBy(process::await).hasMessageContaining("the actor disk is still running");
        assertThatThrownBy(open::join).hasRootCauseMessage("the process has stopped");
        assertThatThrownBy(this::start).hasMessageContaining("in use");

        release.complete(true);
        await(this::canStart);
    }

    @Test
    void a_hung_handler_does_not_block_the_stop() throws IOException {
        CompletableFuture<Boolean> entered = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        var process = start(Duration.ofMillis(100));
        var unused = on(process, probe -> {
            entered.complete(true);
            release.join();
        });
        entered.join();
        process.close();
        assertThatThrownBy(this::start).hasMessageContaining("in use");
        release.complete(true);
        await(this::canStart);
    }

    private boolean canStart() {
        try {
            start().close();
            return true;
        } catch (IOException locked) {
            return false;
        }
    }

    @Test
    void an_idle_process_stops_if_its_directory_is_moved() throws IOException {
        try (var process = start()) {
            Files.move(directory.resolve("data"), directory.resolve("elsewhere"));
            assertThatThrownBy(process::await).hasMessageContaining("was deleted, moved or replaced");
        }
    }
}
