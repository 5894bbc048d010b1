package dev.ariadne.sim.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The folder of a test under {@code target/sim}: what its last batch found, and what was replayed since. */
final class Stories {
    private static final Pattern INVOCATION = Pattern.compile("-invocation:#(\\d+)]");

    private final Path folder;

    Stories(String test) {
        folder = ReplayLine.module().resolve("target").resolve("sim").resolve(test);
    }

    /** Returns {@code CLASS.METHOD}, followed by the numbers of the invocations if the class or method is parameterized. */
    static String nameOf(ExtensionContext context) {
        String invocations = INVOCATION
                .matcher(context.getUniqueId())
                .results()
                .map(number -> "-" + number.group(1))
                .collect(Collectors.joining());
        return ReplayLine.nameOf(context.getRequiredTestClass()) + "."
                + context.getRequiredTestMethod().getName() + invocations;
    }

    /** Deletes what an earlier batch left. */
    void clear() {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Story story(long seed) throws IOException {
        Files.createDirectories(folder);
        return new Story(folder.resolve(seed + ".trace"));
    }

    void write(String name, String text) {
        try {
            Files.createDirectories(folder);
            Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Where a file is, as seen from where the build was started. */
    Path pathOf(String name) {
        return ReplayLine.top().relativize(folder.resolve(name));
    }
}
