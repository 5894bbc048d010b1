import ch.qos.logback.core.ContextBase;
import ch.qos.logback.core.encoder.EchoEncoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.zip.GZIPInputStream;

/** Rolls a log over on a full disk. The arguments are "close" or "reopen", and an empty tmpfs with size=16k,nr_inodes=3. */
public class FullDisk {
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[1]);
        if (arguments[0].equals("close")) {
            failWhileClosingArchive(folder);
        } else {
            failWhileReopening(folder);
        }
    }

    private static void failWhileClosingArchive(Path folder) {
        RollingFileAppender<String> appender = start(folder, "app-%i.log.gz");
        for (int i = 0; i < 300; i++) {
            appender.doAppend(UUID.randomUUID().toString());
        }
        appender.rollover();
        System.out.println("Bytes in app.log: " + folder.resolve("app.log").toFile().length());
        try (InputStream archive = new GZIPInputStream(Files.newInputStream(folder.resolve("app-1.log.gz")))) {
            System.out.println("Bytes in the archive: " + archive.readAllBytes().length);
        } catch (IOException e) {
            System.out.println("The archive is unreadable: " + e);
        }
    }

    private static void failWhileReopening(Path folder) throws Exception {
        RollingFileAppender<String> appender = start(folder, "app-%i.log");
        appender.doAppend("first");
        Path lastInode = Files.createFile(folder.resolve("other"));
        appender.rollover();
        Files.delete(lastInode);
        for (int second = 0; second < 70; second++) {
            appender.doAppend("the disk has space again");
            Thread.sleep(1_000);
        }
        System.out.println("Files after 70 s: " + List.of(folder.toFile().list()));
        System.out.println("Events in app-1.log: " + Files.readAllLines(folder.resolve("app-1.log")));
    }

    private static RollingFileAppender<String> start(Path folder, String archives) {
        RollingFileAppender<String> appender = new RollingFileAppender<>();
        appender.setContext(new ContextBase());
        appender.setEncoder(new EchoEncoder<>());
        appender.setFile(folder.resolve("app.log").toString());
        FixedWindowRollingPolicy rolling = new FixedWindowRollingPolicy();
        rolling.setContext(appender.getContext());
        rolling.setParent(appender);
        rolling.setFileNamePattern(folder.resolve(archives).toString());
        rolling.start();
        SizeBasedTriggeringPolicy<String> trigger = new SizeBasedTriggeringPolicy<>();
        trigger.start();
        appender.setRollingPolicy(rolling);
        appender.setTriggeringPolicy(trigger);
        appender.start();
        return appender;
    }
}
