package dev.ariadne.scenarios.lab.bench;

import dev.ariadne.scenarios.lab.bench.LoadGenerator.Load;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Benchmark clients that use an asynchronous library. The calling thread makes all calls, chosen at random. */
final class LibraryClients implements BenchClients {
    private record Answer(long nanos, boolean failed) {}

    private final int clients;
    private final List<Callable<CompletableFuture<?>>> calls;
    private final AutoCloseable connection;
    private final SplittableRandom random = new SplittableRandom(1);
    private final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();

    LibraryClients(int clients, List<Callable<CompletableFuture<?>>> calls, AutoCloseable connection) {
        this.clients = clients;
        this.calls = calls;
        this.connection = connection;
    }

    @Override
    public Load run(long nanos) throws IOException, InterruptedException {
        Histogram latencies = new Histogram(3);
        long failures = 0;
        long start = System.nanoTime();
        for (int i = 0; i < clients; i++) {
            call();
        }
        int inFlight = clients;
        while (inFlight > 0) {
            Answer answer = answers.poll(SILENCE_SECONDS_MAX, TimeUnit.SECONDS);
            if (answer == null) {
                throw new IOException("no response within " + SILENCE_SECONDS_MAX + " s");
            }
            latencies.recordValue(answer.nanos);
            failures += answer.failed ? 1 : 0;
            if (System.nanoTime() - start < nanos) {
                call();
            } else {
                inFlight--;
            }
        }
        return new Load(latencies.getTotalCount(), failures, (System.nanoTime() - start) / 1e9, latencies);
    }

    private void call() throws IOException {
        long sent = System.nanoTime();
        try {
            var unused = calls.get(random.nextInt(calls.size()))
                    .call()
                    .whenComplete((result, error) -> answers.add(new Answer(System.nanoTime() - sent, error != null)));
        } catch (Exception e) {
            throw new IOException("a call could not be made: " + e, e);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            connection.close();
        } catch (Exception e) {
            throw new IOException("a connection could not be closed: " + e, e);
        }
    }
}
