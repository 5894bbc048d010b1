package ch.qos.logback.core;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.core.encoder.EchoEncoder;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;

class FileAppenderTest {
    @SimTest
    void events_are_written_across_restarts(Sim sim) {
        sim.embeddedWorkload("app", () -> {
                    FileAppender<String> appender = new FileAppender<>();
                    appender.setContext(new ContextBase());
                    appender.setEncoder(new EchoEncoder<>());
                    appender.setFile("app.log");
                    Semaphore lifeCycle = new Semaphore(1);
                    return id -> {
                        for (int attempt = 0;
                                attempt == 0
                                        || !appender.isStarted()
                                        || !Files.readString(Path.of("app.log")).contains(id + "\n");
                                attempt++) {
                            Thread.sleep(Math.min(attempt, 3) * 500L);
                            if ((!appender.isStarted() || id.endsWith("3") && attempt == 0) && lifeCycle.tryAcquire()) {
                                appender.stop();
                                appender.start();
                                lifeCycle.release();
                            }
                            appender.doAppend(id);
                            assertThat(appender.getStatusManager().getCopyOfStatusList())
                                    .noneMatch(status -> status.getThrowable() instanceof RuntimeException);
                        }
                    };
                })
                .every(ofSeconds(2));
        sim.run(Faults.usual());
    }
}
