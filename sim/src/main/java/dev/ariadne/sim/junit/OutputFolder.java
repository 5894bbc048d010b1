package dev.ariadne.sim.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The folder of a test under {@code target/sim}. It holds the files of the last batch and of all replays since then. */
final class OutputFolder {
    private static final Pattern INVOCATION = Pattern.compile("-invocation:#(\\d+)]");

    private final String test;
    private final Path folder;

    OutputFolder(ExtensionContext context) {
        test = nameOf(context);
        folder = ReplayLine.module().resolve("target").resolve("sim").resolve(test);
    }

    /** Returns {@code CLASS.METHOD}, followed by the numbers of the invocations if the class or method is parameterized. */
    String test() {
        return test;
    }

    private static String nameOf(ExtensionContext context) {
        String invocations = INVOCATION
                .matcher(context.getUniqueId())
                .results()
                .map(number -> "-" + number.group(1))
                .collect(Collectors.joining());
        return ReplayLine.nameOf(context.getRequiredTestClass()) + "."
                + context.getRequiredTestMethod().getName() + invocations;
    }

    /** Deletes the files of earlier runs. */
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

    TraceFile trace(String name) throws IOException {
        Files.createDirectories(folder);
        return new TraceFile(folder.resolve(name));
    }

    void write(String name, String text) {
        try {
            Files.createDirectories(folder);
            // Unlike writeString, getBytes accepts unpaired surrogates.
            Files.write(folder.resolve(name), text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the path of a file, or of a pattern, relative to the folder in which the build was started. */
    String pathOf(String name) {
        return ReplayLine.top().relativize(folder) + folder.getFileSystem().getSeparator() + name;
    }
}
