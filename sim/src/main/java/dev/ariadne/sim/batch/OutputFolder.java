package dev.ariadne.sim.batch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The folder of a test under {@code target/sim}. It holds the files of the last batch and of all replays since then. */
public final class OutputFolder {
    private final String test;
    private final Path folder;

    public OutputFolder(String test) {
        this.test = test;
        folder = BuildTool.module().resolve("target").resolve("sim").resolve(test);
    }

    /** Returns {@code CLASS.METHOD}, followed by the numbers of the invocations if the class or method is parameterized. */
    public String test() {
        return test;
    }

    /** Deletes the files of earlier runs. */
    public void clear() {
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
        return BuildTool.top().relativize(folder) + folder.getFileSystem().getSeparator() + name;
    }
}
