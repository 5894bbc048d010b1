package dev.ariadne.sim.engine.run;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.text.Secrets;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Writes a trace to a file, omitting the middle of a very long one. It writes only in {@link #close}, when the {@link Secrets} of the whole run are known,
 * and an error cannot affect the simulation.
 */
public final class TraceFile implements Closeable {
    private static final int LINES_MAX = 200_000;

    private final BufferedWriter out;
    private final List<String> first = new ArrayList<>();
    private final Deque<String> last = new ArrayDeque<>();
    private long omitted;

    TraceFile(Path file) throws IOException {
        out = new BufferedWriter(new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8));
    }

    public synchronized void add(String line) {
        (first.size() < LINES_MAX ? first : last).add(line);
        if (last.size() > LINES_MAX) {
            last.remove();
            omitted++;
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (omitted > 0) {
            last.addFirst("... " + omitted + " lines omitted ...");
        }
        UnaryOperator<String> masker = Secrets.masker();
        try (out) {
            for (String line : Iterables.concat(first, last)) {
                out.write(masker.apply(line));
                out.newLine();
            }
        }
    }
}
