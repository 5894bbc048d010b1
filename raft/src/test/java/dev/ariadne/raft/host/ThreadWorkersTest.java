package dev.ariadne.raft.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live") // On a machine, the deliberate uncaught exception would fail the run.
class ThreadWorkersTest implements NodeLoop.Node {
    @Test
    void a_worker_that_throws_fails_the_node() throws InterruptedException {
        BlockingQueue<String> results = new LinkedBlockingQueue<>();
        BlockingQueue<String> failures = new LinkedBlockingQueue<>();
        NodeLoop loop = new NodeLoop("loop", (reason, bug) -> failures.add(reason));
        try (ThreadWorkers workers = new ThreadWorkers(loop);
                loop) {
            Consumer<String> jobs = workers.<String, String>start(
                    "worker",
                    (batch, answers) -> {
                        answers.accept(batch.get(0).toUpperCase(Locale.ROOT));
                        if (batch.contains("bad")) {
                            throw new IllegalStateException("a bug");
                        }
                    },
                    results::add);
            loop.start(this);
            jobs.accept("good");
            assertThat(results.take()).isEqualTo("GOOD");
            jobs.accept("bad");
            assertThat(failures.take()).isEqualTo("worker: java.lang.IllegalStateException: a bug");
        }
        assertThat(failures).isEmpty();
    }

    @Override
    public void wake(long now) {}

    @Override
    public long nextWake() {
        return Long.MAX_VALUE;
    }

    @Override
    public void flush() {}

    @Override
    public String failure() {
        return null;
    }

    @Override
    public void stop(String reason) {}
}
