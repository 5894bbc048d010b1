package dev.ariadne.sim.engine.run;

import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Writes a trace to a file, omitting the middle of a very long one. Write errors are deferred until {@link #close}, so they cannot affect the
 * simulation.
 */
public final class TraceFile implements Closeable {
    private static final int LINES_MAX = 200_000;

    private final BufferedWriter out;
    private final Deque<String> last = new ArrayDeque<>();
    private long lines;
    private @Nullable IOException error;

    TraceFile(Path file) throws IOException {
        out = new BufferedWriter(new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8));
    }

    public void add(String line) {
        if (lines++ < LINES_MAX) {
            write(line);
            return;
        }
        last.add(line);
        if (last.size() > LINES_MAX) {
            last.remove();
        }
    }

    @Override
    public void close() throws IOException {
        long omitted = lines - LINES_MAX - last.size();
        if (omitted > 0) {
            write("... " + omitted + " lines omitted ...");
        }
        last.forEach(this::write);
        out.close();
        if (error != null) {
            throw error;
        }
    }

    private void write(String line) {
        try {
            out.write(line);
            out.newLine();
        } catch (IOException e) {
            error = e;
        }
    }
}
