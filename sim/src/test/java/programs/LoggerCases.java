package programs;

import java.util.logging.Logger;
import org.apache.logging.log4j.LogManager;
import org.slf4j.LoggerFactory;

/** Logs a line without any logging configuration. */
public final class LoggerCases {
    private LoggerCases() {}

    /** @param arguments the logging library to use */
    public static void main(String[] arguments) throws InterruptedException {
        Thread.sleep(1_234);
        switch (arguments[0]) {
            case "java.util.logging" -> Logger.getLogger("notes").info("kept 3");
            case "slf4j and logback" -> LoggerFactory.getLogger("notes").info("kept {}", 3);
            case "log4j" -> LogManager.getLogger("notes").error("kept {}", 3);
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }
}
