package kotlinx.coroutines.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.workload.Concurrently;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlin.jvm.functions.Function2;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.CoroutineDispatcher;
import kotlinx.coroutines.CoroutineScope;
import kotlinx.coroutines.CoroutineStart;
import kotlinx.coroutines.Dispatchers;
import kotlinx.coroutines.ExecutorsKt;
import kotlinx.coroutines.GlobalScope;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.channels.BufferOverflow;

/** Checks that an unbuffered shared flow keeps working while its emitters and collectors are cancelled. */
class SharedFlowJobsTest {
    @SimTest(strict = true)
    void flow_survives_cancelled_jobs(Sim sim) {
        sim.workload("app", () -> {
                    CoroutineDispatcher pool = ExecutorsKt.from(Executors.newFixedThreadPool(3));
                    return id -> race(pool);
                })
                .threads(1);
        sim.run();
    }

    private static void race(CoroutineDispatcher pool) throws Exception {
        MutableSharedFlow<Integer> flow = SharedFlowKt.MutableSharedFlow(0, 0, BufferOverflow.SUSPEND);
        List<Integer> received = new CopyOnWriteArrayList<>();
        CountDownLatch last = new CountDownLatch(1);
        FlowCollector<Integer> recorder = (value, next) -> {
            received.add(value);
            if (value == -1) {
                last.countDown();
            }
            return Unit.INSTANCE;
        };
        Launched steady = random(3) == 0 ? collect(pool, flow, recorder) : null;
        boolean slow = random(2) == 0;
        FlowCollector<Integer> consumer =
                (value, next) -> slow ? kotlinx.coroutines.DelayKt.awaitCancellation(next) : Unit.INSTANCE;
        List<Launched> collectors = new ArrayList<>();
        for (int i = random(3) / 2; i >= 0; i--) {
            collectors.add(collect(random(3) == 0 ? Dispatchers.getUnconfined() : pool, flow, consumer));
        }
        List<Launched> emitters = new ArrayList<>();
        List<Launched> cancelled = new ArrayList<>();
        List<Integer> required = new ArrayList<>();
        for (int i = random(4); i >= 0; i--) {
            Launched emitter = emit(pool, flow, i);
            emitters.add(emitter);
            if (random(3) > 0) {
                cancelled.add(emitter);
            } else {
                required.add(i);
            }
        }
        Concurrently.run(() -> collectors.forEach(Launched::cancel), () -> cancelled.forEach(Launched::cancel), () -> {
            int action = random(4);
            if (action == 0) {
                emitters.add(emit(pool, flow, 10));
                required.add(10);
            } else if (action == 1) {
                Launched brief = collect(pool, flow, consumer);
                brief.cancel();
                brief.join();
            }
        });
        for (Launched collector : collectors) {
            collector.join();
        }
        for (Launched emitter : emitters) {
            emitter.join();
        }
        assertThat(flow.getReplayCache()).isEmpty();
        Launched reader = steady == null ? collect(pool, flow, recorder) : steady;
        emit(pool, flow, -2).join();
        emit(pool, flow, -1).join();
        await(last, "the last value arrives");
        reader.cancel();
        reader.join();
        if (steady == null) {
            assertThat(received).containsExactly(-2, -1);
        } else {
            required.add(-2);
            assertThat(received).containsAll(required).doesNotHaveDuplicates();
        }
        assertThat(flow.getSubscriptionCount().getValue()).isZero();
    }

    private static Launched collect(CoroutineDispatcher on, SharedFlow<Integer> flow, FlowCollector<Integer> to) {
        return new Launched(on, CoroutineStart.UNDISPATCHED, (scope, next) -> flow.collect(to, next));
    }

    private static Launched emit(CoroutineDispatcher on, MutableSharedFlow<Integer> flow, int value) {
        CoroutineStart start = random(3) == 0 ? CoroutineStart.DEFAULT : CoroutineStart.UNDISPATCHED;
        return new Launched(on, start, (scope, next) -> flow.emit(value, next));
    }

    private static final class Launched {
        final CountDownLatch done = new CountDownLatch(1);
        final Job job;
        volatile Throwable failure;

        Launched(
                CoroutineDispatcher on,
                CoroutineStart start,
                Function2<CoroutineScope, Continuation<? super Unit>, Object> body) {
            job = BuildersKt.launch(GlobalScope.INSTANCE, on, start, body);
            job.invokeOnCompletion(cause -> {
                failure = cause instanceof CancellationException ? null : cause;
                done.countDown();
                return Unit.INSTANCE;
            });
        }

        void cancel() {
            job.cancel((CancellationException) null);
        }

        void join() throws InterruptedException {
            await(done, "the job ends");
            assertThat(failure).isNull();
        }
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    private static void await(CountDownLatch latch, String event) throws InterruptedException {
        assertThat(latch.await(100, TimeUnit.SECONDS)).as(event).isTrue();
    }
}
