package org.apache.logging.log4j;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.logging.log4j.core.appender.SocketAppender;
import org.apache.logging.log4j.core.impl.Log4jLogEvent;
import org.apache.logging.log4j.core.layout.PatternLayout;
import org.apache.logging.log4j.message.SimpleMessage;
import support.LineSink;

class SocketAppenderTest {
    @SimTest
    void events_reach_the_server(Sim sim) {
        Set<String> received = ConcurrentHashMap.newKeySet();
        sim.server("sink", () -> LineSink.serve(received::add)).readyOnPort(4560);
        boolean immediateFail = sim.pick("immediate-fail", 0, 1) == 1, buffered = sim.pick("buffered", 0, 1) == 1;
        sim.workload("app", () -> {
                    SocketAppender appender = SocketAppender.newBuilder()
                            .withHost("sink")
                            .withPort(4560)
                            .withConnectTimeoutMillis(2000)
                            .withReconnectDelayMillis(1000)
                            .withImmediateFail(immediateFail)
                            .withBufferedIo(buffered)
                            .withImmediateFlush(true)
                            .setName("socket")
                            .setIgnoreExceptions(false)
                            .setLayout(PatternLayout.createDefaultLayout())
                            .build();
                    appender.start();
                    AtomicInteger missing = new AtomicInteger();
                    return id -> {
                        appender.append(Log4jLogEvent.newBuilder()
                                .setLevel(Level.INFO)
                                .setMessage(new SimpleMessage(id))
                                .build());
                        for (int waits = 0; !received.contains(id); waits++) {
                            Thread.sleep(100);
                            if (waits == 20) {
                                assertThat(missing.incrementAndGet())
                                        .as("consecutive events that were accepted but did not arrive")
                                        .isLessThan(5);
                                throw new TimeoutException("The event has not arrived");
                            }
                        }
                        missing.set(0);
                    };
                })
                .threads(1);
        sim.run(Faults.of(FaultKind.KILL).lasting(ofSeconds(30)));
    }
}
