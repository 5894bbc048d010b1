package dev.ariadne.sim.suite;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/** Reads the file of settings that Surefire or Failsafe has written for this JVM. */
final class SurefireFork {
    private SurefireFork() {}

    /** Returns the names of all classes that the build distributes among several forks. Returns none if this JVM runs them all, or is not such a fork. */
    static List<String> distributedClasses() {
        List<String> command = Splitter.on(' ').splitToList(System.getProperty("sun.java.command", ""));
        // The arguments are a folder, whose name may contain spaces, the name of a dump file, and the file of settings.
        for (int folder = 1; folder < command.size(); folder++) {
            for (int dump = folder + 1; dump + 1 < command.size(); dump++) {
                Properties settings = read(String.join(" ", command.subList(folder, dump)), command.get(dump + 1));
                if (!settings.isEmpty()) {
                    return distributedClasses(settings);
                }
            }
        }
        return List.of();
    }

    static List<String> distributedClasses(Properties settings) {
        boolean hasOtherForks = !settings.getProperty("forkTestSet", "").isEmpty()
                || Boolean.parseBoolean(settings.getProperty("preferTestsFromInStream"));
        return settings.stringPropertyNames().stream()
                .filter(name -> hasOtherForks && name.matches("tc\\.\\d+"))
                .map(settings::getProperty)
                .sorted()
                .toList();
    }

    private static Properties read(String folder, String name) {
        Properties settings = new Properties();
        try (InputStream file = Files.newInputStream(Path.of(folder, name))) {
            settings.load(file);
        } catch (IOException | IllegalArgumentException e) {
            settings.clear(); // these words of the command name no file of settings
        }
        return settings;
    }
}
