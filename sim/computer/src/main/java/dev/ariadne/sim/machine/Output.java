package dev.ariadne.sim.machine;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.loading.ClassPath;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.thread.SimThread;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Passes each line that a process prints to the trace and to the machine's log. */
final class Output extends OutputStream {
    private final ThreadedHost host;
    private final String kind;
    private final Consumer<String> reader;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    Output(ThreadedHost host, String kind, Consumer<String> reader) {
        this.host = host;
        this.kind = kind;
        this.reader = reader;
    }

    /** Returns the stream for {@code System.out} or {@code System.err}. */
    PrintStream print() {
        return new PrintStream(this, true, StandardCharsets.UTF_8);
    }

    @Override
    public void write(int b) {
        if (b == '\n') {
            String text = line.toString(StandardCharsets.UTF_8);
            line.reset();
            Guest guest = Guest.current();
            SimThread.simulate(() -> {
                String classPath = guest == null ? "" : guest.properties().getProperty("java.class.path", "");
                host.trace()
                        .record(
                                host.worldNow(),
                                kind,
                                host.id(),
                                host.id(),
                                0,
                                ClassPath.withStableNames(text, classPath));
                reader.accept(text);
            });
        } else if (b != '\r') {
            line.write(b);
        }
    }
}
