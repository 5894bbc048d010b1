package programs;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Logs with {@code java.util.logging}, whose state is global to the JVM. */
public final class LogCases {
    private static final Logger LOGGER = Logger.getLogger(LogCases.class.getName());

    private LogCases() {}

    /** @param arguments the lowest level that is logged */
    public static void main(String[] arguments) {
        LOGGER.setLevel(Level.parse(arguments[0]));
        LOGGER.addHandler(new Handler() {
            @Override
            public void publish(LogRecord entry) {
                System.out.println(entry.getSequenceNumber() + " " + entry.getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {
                System.out.println("closed");
            }
        });
        LOGGER.info("starts");
        LOGGER.warning("ends");
    }
}
