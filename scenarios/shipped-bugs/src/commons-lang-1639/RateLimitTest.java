package org.apache.commons.lang3;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.commons.lang3.concurrent.TimedSemaphore;

class RateLimitTest {
    private static final long PERIOD_MILLIS = 5;

    @SimTest(strict = true)
    void callers_proceed_within_the_limit(Sim sim) {
        sim.workload("app", id -> {
                    Random random = new Random(id.hashCode());
                    int limit = 1 + random.nextInt(3);
                    long began = System.nanoTime();
                    TimedSemaphore semaphore = builder(limit).get();
                    AtomicInteger granted = new AtomicInteger();
                    try {
                        List<FutureTask<?>> callers = new ArrayList<>();
                        for (int i = 0; i < 4; i++) {
                            callers.add(start(() -> {
                                semaphore.acquire();
                                long total = granted.addAndGet(semaphore.tryAcquire() ? 2 : 1);
                                long periods = 1 + (System.nanoTime() - began) / MILLISECONDS.toNanos(PERIOD_MILLIS);
                                assertThat(total)
                                        .as("permits in %d periods", periods)
                                        .isLessThanOrEqualTo(periods * limit);
                                assertThat(semaphore.getAvailablePermits())
                                        .as("available permits")
                                        .isBetween(0, limit);
                                assertThat(semaphore.getLastAcquiresPerPeriod())
                                        .as("permits in the last period")
                                        .isBetween(0, limit);
                                assertThat(semaphore.getAverageCallsPerPeriod())
                                        .as("average rate")
                                        .isBetween(0.0, (double) limit);
                                return null;
                            }));
                        }
                        for (FutureTask<?> caller : callers) {
                            caller.get(30, SECONDS);
                        }
                    } finally {
                        semaphore.shutdown();
                    }
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void callers_proceed_after_an_interrupt_and_a_new_limit(Sim sim) {
        sim.workload("app", id -> {
                    ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
                    try {
                        TimedSemaphore semaphore = builder(2).setService(timer).get();
                        List<FutureTask<Boolean>> callers = startCallers(semaphore);
                        semaphore.acquire();
                        callers.remove(0).cancel(true);
                        semaphore.setLimit(Math.floorMod(id.hashCode(), 4));
                        for (FutureTask<Boolean> caller : callers) {
                            assertThat(caller.get(30, SECONDS))
                                    .as("the caller has a permit")
                                    .isTrue();
                        }
                        semaphore.shutdown();
                        assertThat(timer.isShutdown())
                                .as("the application's executor is shut down")
                                .isFalse();
                    } finally {
                        timer.shutdownNow();
                    }
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void calls_end_when_they_race_with_shutdown(Sim sim) {
        sim.workload("app", id -> {
                    TimedSemaphore semaphore = builder(2).get();
                    List<FutureTask<Boolean>> callers = startCallers(semaphore);
                    Thread.sleep(new Random(id.hashCode()).nextInt(12));
                    semaphore.shutdown();
                    semaphore.shutdown();
                    assertThat(catchThrowable(semaphore::tryAcquire))
                            .as("tryAcquire after shutdown")
                            .isInstanceOf(IllegalStateException.class);
                    for (FutureTask<Boolean> caller : callers) {
                        assertThat(caller).as("acquire returns or is rejected").succeedsWithin(30, SECONDS);
                    }
                })
                .threads(1);
        sim.run();
    }

    private static TimedSemaphore.Builder builder(int limit) {
        return TimedSemaphore.builder()
                .setPeriod(PERIOD_MILLIS)
                .setTimeUnit(MILLISECONDS)
                .setLimit(limit);
    }

    private static List<FutureTask<Boolean>> startCallers(TimedSemaphore semaphore) {
        List<FutureTask<Boolean>> callers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            callers.add(start(() -> {
                try {
                    semaphore.acquire();
                    return true;
                } catch (IllegalStateException | InterruptedException rejected) {
                    return false;
                }
            }));
        }
        return callers;
    }

    private static <T> FutureTask<T> start(Callable<T> action) {
        FutureTask<T> task = new FutureTask<>(action);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return task;
    }
}
