package io.opentelemetry.sdk.metrics;

import static java.time.Duration.ofMillis;
import static java.util.concurrent.CompletableFuture.runAsync;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.MemoryMode;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import java.util.Collection;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

class PeriodicExportTest {
    @SimTest(strict = true)
    void shutdown_exports_the_remaining_measurements(Sim sim) {
        run(sim, false);
    }

    @SimTest(strict = true)
    void flush_and_shutdown_end_despite_races_and_failed_exports(Sim sim) {
        run(sim, true);
    }

    private static void run(Sim sim, boolean disruptive) {
        sim.workload("app", () -> {
                    ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);
                    return id -> measure(threads, disruptive);
                })
                .threads(1);
        sim.run();
    }

    private static void measure(ScheduledExecutorService threads, boolean disruptive) throws Exception {
        Random random = new Random();
        Exporter exporter = new Exporter(threads, disruptive);
        SdkMeterProvider provider = SdkMeterProvider.builder()
                .registerMetricReader(PeriodicMetricReader.builder(exporter)
                        .setInterval(ofMillis(4))
                        .build())
                .build();
        Queue<CompletableResultCode> results = new ConcurrentLinkedQueue<>();
        Runnable record = () -> {
            LongCounter counter =
                    provider.get("test").counterBuilder("requests").build();
            counter.add(1);
            if (random.nextInt(3) == 0) results.add(provider.forceFlush());
            counter.add(1);
        };
        var first = threads.schedule(record, random.nextInt(6), MILLISECONDS);
        var second = threads.schedule(record, random.nextInt(10), MILLISECONDS);
        first.get();
        second.get();
        var competitor = runAsync(
                () -> {
                    if (disruptive) results.add(random.nextBoolean() ? provider.forceFlush() : provider.shutdown());
                },
                threads);
        long start = System.nanoTime();
        CompletableResultCode shutdown = provider.shutdown();
        results.add(shutdown);
        competitor.join();
        for (CompletableResultCode result : results) {
            assertThat(result.join(60, SECONDS).isDone())
                    .as("each flush and shutdown ends")
                    .isTrue();
        }
        // A shutdown may abandon an export that takes several seconds.
        if (!disruptive && System.nanoTime() - start < SECONDS.toNanos(2)) {
            assertThat(shutdown.isSuccess()).as("the shutdown succeeds").isTrue();
            assertThat(exporter.total.get())
                    .as("sum exported before the exporter's shutdown")
                    .isEqualTo(4);
        }
        assertThat(exporter.total.get()).as("no measurement counts twice").isLessThanOrEqualTo(4);
        assertThat(exporter.overlapped).as("exports overlap").isFalse();
        assertThat(exporter.shutdowns.get()).as("shutdowns of the exporter").isEqualTo(1);
    }

    private static final class Exporter implements MetricExporter {
        final Random random = new Random();
        final boolean delta = random.nextBoolean();
        final MemoryMode memoryMode = random.nextBoolean() ? MemoryMode.REUSABLE_DATA : MemoryMode.IMMUTABLE_DATA;
        final AtomicLong total = new AtomicLong();
        final AtomicInteger inFlight = new AtomicInteger();
        final AtomicInteger shutdowns = new AtomicInteger();
        final ScheduledExecutorService threads;
        final boolean unreliable;
        volatile boolean overlapped;

        Exporter(ScheduledExecutorService threads, boolean unreliable) {
            this.threads = threads;
            this.unreliable = unreliable;
        }

        @Override
        public CompletableResultCode export(Collection<MetricData> metrics) {
            if (shutdowns.get() > 0) return CompletableResultCode.ofFailure();
            if (unreliable && random.nextInt(8) == 0) throw new IllegalStateException("exporter is not connected");
            if (inFlight.incrementAndGet() > 1) overlapped = true;
            metrics.stream()
                    .filter(metric -> metric.getName().equals("requests"))
                    .flatMap(metric -> metric.getLongSumData().getPoints().stream())
                    .forEach(point -> total.updateAndGet(sum -> (delta ? sum : 0) + point.getValue()));
            CompletableResultCode result = new CompletableResultCode();
            Runnable finish = () -> {
                inFlight.decrementAndGet();
                if (unreliable && random.nextInt(4) == 0) result.fail();
                else result.succeed();
            };
            if (random.nextBoolean()) finish.run();
            else threads.schedule(finish, random.nextInt(4), MILLISECONDS);
            return result;
        }

        @Override
        public AggregationTemporality getAggregationTemporality(InstrumentType type) {
            return delta ? AggregationTemporality.DELTA : AggregationTemporality.CUMULATIVE;
        }

        @Override
        public MemoryMode getMemoryMode() {
            return memoryMode;
        }

        @Override
        public CompletableResultCode flush() {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode shutdown() {
            shutdowns.incrementAndGet();
            return CompletableResultCode.ofSuccess();
        }
    }
}
