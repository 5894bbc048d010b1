package dev.ariadne.sim.kafka;

import dev.ariadne.sim.machine.Machine;
import java.util.Locale;

/**
 * Configures whichever logging library a broker finds on the test's class path. Otherwise the broker would use the configuration of the service
 * under test, or Logback's default level DEBUG, which takes much of a run's time.
 */
final class KafkaLogging {
    private static final String LOGBACK_FILE = "/etc/kafka/logback.xml";
    private static final String LOGBACK = """
            <configuration>
              <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%level %logger{0} %msg%n</pattern></encoder>
              </appender>
              <root level="LEVEL"><appender-ref ref="out"/></root>
            </configuration>
            """;

    private static final String LOG4J_FILE = "/etc/kafka/log4j2.properties";
    private static final String LOG4J = """
            appender.out.type=Console
            appender.out.name=out
            appender.out.layout.type=PatternLayout
            appender.out.layout.pattern=%level %logger{1} %msg%n
            rootLogger.level=LEVEL
            rootLogger.appenderRef.out.ref=out
            """;

    private KafkaLogging() {}

    static void configure(Machine machine, String level) {
        machine.write(LOGBACK_FILE, LOGBACK.replace("LEVEL", level));
        machine.write(LOG4J_FILE, LOG4J.replace("LEVEL", level));
        machine.property("logback.configurationFile", LOGBACK_FILE)
                .property("log4j2.configurationFile", LOG4J_FILE)
                .property("org.slf4j.simpleLogger.defaultLogLevel", level.toLowerCase(Locale.ROOT));
    }
}
