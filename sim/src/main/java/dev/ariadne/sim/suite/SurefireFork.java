package dev.ariadne.sim.suite;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;

/** Reads the file of settings that Surefire or Failsafe has written for this JVM. */
final class SurefireFork {
    private final Properties settings;

    SurefireFork(Properties settings) {
        this.settings = settings;
    }

    /** The result has no settings if this JVM is not such a fork. */
    static SurefireFork current() {
        List<String> command = Splitter.on(' ').splitToList(System.getProperty("sun.java.command", ""));
        // The arguments are a folder, whose name may contain spaces, the name of a dump file, and the file of settings.
        for (int folder = 1; folder < command.size(); folder++) {
            for (int dump = folder + 1; dump + 1 < command.size(); dump++) {
                Properties settings = read(String.join(" ", command.subList(folder, dump)), command.get(dump + 1));
                if (!settings.isEmpty()) {
                    return new SurefireFork(settings);
                }
            }
        }
        return new SurefireFork(new Properties());
    }

    /** Returns the filters of the build's groups. A class that has no test in those groups never gets a fork. */
    List<PostDiscoveryFilter> tagFilters() {
        List<PostDiscoveryFilter> filters = new ArrayList<>();
        tags("groups").map(TagFilter::includeTags).ifPresent(filters::add);
        tags("excludegroups").map(TagFilter::excludeTags).ifPresent(filters::add);
        return filters;
    }

    private Optional<List<String>> tags(String name) {
        return Optional.of(
                        Splitter.on(',').trimResults().omitEmptyStrings().splitToList(settings.getProperty(name, "")))
                .filter(tags -> !tags.isEmpty());
    }

    /** Returns the names of all classes that the build distributes among several forks. Returns none if this JVM runs them all. */
    List<String> distributedClasses() {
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
