package dev.ariadne.raft.host;

import static dev.ariadne.raft.host.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.junit.OnMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live")
@OnMachine
@Tag("rotated")
class NodeLoopTest {
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final NodeLoop loop = new NodeLoop("loop", (reason, bug) -> failures.add(reason));

    @Test
    void queued_inputs_run_after_due_ticks_and_share_one_flush() {
        loop.offer(now -> events.add("a"));
        loop.offer(now -> events.add("b"));
        loop.start(new RecordingNode());
        eventually("a turn", () -> events.contains("flush"));
        assertThat(List.copyOf(events)).startsWith("wake", "a", "b", "flush");
        loop.close();
        assertThat(failures).isEmpty();
    }

    @Test
    void throwing_input_fails_the_node_once_and_later_inputs_see_the_stopped_node() {
        loop.offer(now -> {
            throw new IllegalStateException("a bug");
        });
        loop.offer(now -> events.add("the rest"));
        loop.start(new RecordingNode());
        eventually("failed", () -> !failures.isEmpty());
        loop.fail("later", null);
        loop.close();
        assertThat(failures).containsExactly("loop: java.lang.IllegalStateException: a bug");
        assertThat(events).containsSequence("stop loop: java.lang.IllegalStateException: a bug", "the rest");
        assertThat(loop.offer(now -> events.add("too late"))).isFalse();
    }

    @Test
    void closing_stops_the_node_before_leftovers_run() {
        CountDownLatch closing = new CountDownLatch(1);
        loop.offer(now -> {
            loop.fail("enough", null);
            loop.post(then -> events.add("leftover"));
            closing.countDown();
        });
        loop.start(new RecordingNode());
        eventually("failed", () -> !failures.isEmpty());
        assertThat(closing.getCount()).isZero();
        assertThat(events.subList(events.size() - 2, events.size())).containsExactly("stop enough", "leftover");
    }

    @Test
    void time_is_measured_from_the_creation_of_the_loop() {
        AtomicLong clock = new AtomicLong(1_000);
        try (NodeLoop wrong = new NodeLoop("wrong", (reason, bug) -> failures.add(reason), clock::get)) {
            clock.set(1_000_000_000_000L);
            wrong.offer(now -> events.add("at " + now));
            wrong.start(new RecordingNode());
            eventually("a turn", () -> events.contains("at 999999999000"));
        }
    }

    @Test
    void input_queue_is_bounded_except_for_worker_results() {
        int taken = 0;
        while (taken < 1_000_000 && loop.offer(now -> {})) {
            taken++;
        }
        assertThat(taken).isBetween(1, 100_000);
        loop.post(now -> events.add("answer of a worker"));
        loop.start(new RecordingNode());
        eventually("the result was processed", () -> events.contains("answer of a worker"));
        loop.close();
    }

    @Test
    void bring_runs_the_input_on_the_calling_thread_if_the_node_allows_it() {
        loop.start(new Movable());
        AtomicReference<Thread> runner = new AtomicReference<>();
        eventually("run here", () -> {
            loop.bring(now -> runner.set(Thread.currentThread()));
            return Thread.currentThread().equals(runner.get());
        });
        loop.close();
        assertThat(loop.bring(now -> {})).isFalse();
    }

    @Test
    void by_default_all_inputs_run_on_the_loop_thread() {
        loop.start(new RecordingNode());
        for (int i = 0; i < 100; i++) {
            loop.bring(now -> events.add(Thread.currentThread().getName()));
            LockSupport.parkNanos(10_000);
        }
        loop.close();
        assertThat(events)
                .contains("loop")
                .doesNotContain(Thread.currentThread().getName());
    }

    @Test
    void turns_on_many_threads_are_serialized_and_lose_no_input() throws InterruptedException {
        int each = 20_000;
        Movable node = new Movable();
        loop.start(node);
        List<Thread> bringers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            bringers.add(new Thread(() -> {
                for (int n = 0; n < each; n++) {
                    while (!loop.bring(now -> node.inputs++)) {
                        Thread.onSpinWait(); // the queue is full
                    }
                }
            }));
        }
        bringers.forEach(Thread::start);
        for (Thread bringer : bringers) {
            bringer.join();
        }
        CountDownLatch all = new CountDownLatch(1);
        loop.offer(now -> all.countDown());
        all.await();
        loop.close();
        assertThat(node.inputs).isEqualTo(4 * each);
        assertThat(node.flushed).isEqualTo(node.inputs);
        assertThat(failures).isEmpty();
    }

    @Test
    void input_that_arrives_during_a_turn_on_another_thread_is_not_stranded() {
        loop.start(new Movable());
        for (int i = 0; i < 200; i++) {
            CountDownLatch under = new CountDownLatch(1);
            CountDownLatch later = new CountDownLatch(1);
            Thread other = new Thread(() -> loop.bring(now -> {
                under.countDown();
                LockSupport.parkNanos(10_000);
            }));
            other.start();
            Uninterruptibles.awaitUninterruptibly(under);
            loop.bring(now -> later.countDown()); // the previous iteration of the loop may or may not still be running
            assertThat(Uninterruptibles.awaitUninterruptibly(later, Duration.ofSeconds(10)))
                    .isTrue();
        }
        loop.close();
    }

    @Test
    void turn_on_another_thread_can_schedule_an_earlier_wake_up() {
        Movable node = new Movable();
        loop.start(node);
        eventually("asleep", () -> {
            loop.bring(now -> events.add(Thread.currentThread().getName()));
            return events.contains(Thread.currentThread().getName());
        });
        loop.bring(now -> node.next = now + 1_000_000);
        eventually("woken", () -> events.contains("woken"));
        loop.close();
    }

    @Test
    void exception_in_a_turn_on_another_thread_fails_the_node_but_not_the_caller() {
        loop.start(new Movable());
        assertThat(loop.bring(now -> {
                    throw new IllegalStateException("a bug");
                }))
                .isTrue();
        eventually("failed", () -> !failures.isEmpty());
        assertThat(failures).containsExactly("loop: java.lang.IllegalStateException: a bug");
        assertThat(events).containsOnlyOnce("stopped by loop");
        loop.close();
    }

    @Test
    void turn_on_another_thread_can_close_the_loop() {
        loop.start(new Movable());
        loop.bring(now -> loop.close());
        eventually("stopped", () -> events.contains("stopped by loop"));
        assertThat(failures).isEmpty();
    }

    @Test
    void results_of_one_job_class_do_not_wait_for_jobs_of_another() {
        ThreadWorkers workers = new ThreadWorkers(loop);
        CountDownLatch busy = new CountDownLatch(1);
        CountDownLatch first = new CountDownLatch(1);
        CountDownLatch answered = new CountDownLatch(1);
        Consumer<Object> jobs = workers.start(
                "worker",
                (batch, answers) -> {
                    if (batch.contains("first")) {
                        busy.countDown();
                        Uninterruptibles.awaitUninterruptibly(first);
                    } else if (batch.contains(1)) {
                        var unused = Uninterruptibles.awaitUninterruptibly(answered, Duration.ofSeconds(5));
                    }
                    answers.accept(batch);
                },
                (List<Object> batch) -> {
                    events.add(batch.toString());
                    if (batch.contains("b")) {
                        answered.countDown();
                    }
                });
        loop.start(new Movable());
        jobs.accept("first");
        Uninterruptibles.awaitUninterruptibly(busy); // so that the worker takes the other jobs at once
        List.of("a", "b", 1, 2, "c").forEach(jobs);
        first.countDown();
        eventually("all are answered", () -> events.contains("[c]"));
        assertThat(events).endsWith("[1, 2]", "[c]");
        loop.close();
        workers.close();
    }

    /** A node that may run on any thread. Only the loop synchronizes its fields. */
    private final class Movable implements NodeLoop.Node {
        private int inputs;
        private int flushed;
        private long next = Long.MAX_VALUE;

        @Override
        public boolean mayChangeThreads() {
            return true;
        }

        @Override
        public void wake(long now) {
            if (next <= now) {
                next = Long.MAX_VALUE;
                events.add("woken");
            }
        }

        @Override
        public long nextWake() {
            return next;
        }

        @Override
        public void flush() {
            flushed = inputs;
        }

        @Override
        public String failure() {
            return null;
        }

        @Override
        public void stop(String reason) {
            events.add("stopped by " + Thread.currentThread().getName());
        }
    }

    private final class RecordingNode implements NodeLoop.Node {
        private long next;

        @Override
        public void wake(long now) {
            if (next <= now) {
                next = now + 1_000_000;
                events.add("wake");
            }
        }

        @Override
        public long nextWake() {
            return next;
        }

        @Override
        public void flush() {
            events.add("flush");
        }

        @Override
        public String failure() {
            return null;
        }

        @Override
        public void stop(String reason) {
            events.add("stop " + reason);
        }
    }
}
