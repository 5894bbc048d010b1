package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.OpenFile;
import dev.ariadne.sim.hook.file.StreamBuffers;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.ActivityLog;
import dev.ariadne.sim.world.Origin;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Records, in a traced run, the data that a process still had in the JDK's buffered streams and writers when it ended. */
final class UnflushedBuffers {
    /** The reference is weak, because tracing must not change what the garbage collector finds. */
    private record Buffer(WeakReference<Object> stream, OpenFile file, Origin creation) {
        ByteBuffer pending() {
            Object present = stream.get();
            return present == null ? ByteBuffer.allocate(0) : StreamBuffers.pending(present);
        }
    }

    private final ThreadedHost host;
    private final MachineFiles files;

    /** The buffers in the order of their creation. Within one chain of streams, this orders them from the oldest data to the newest. */
    private final List<Buffer> buffers = new ArrayList<>();

    UnflushedBuffers(ThreadedHost host, MachineFiles files) {
        this.host = host;
        this.files = files;
    }

    /** Watches a new stream or writer if it leads to a file on the disk. */
    void add(Object stream, Supplier<Origin> creation) {
        OpenFile file = files.find(StreamBuffers.destination(stream));
        if (file != null && file.diskId() >= 0) {
            buffers.removeIf(other -> other.stream().get() == stream
                    || (other.file().isClosed() && !other.pending().hasRemaining()));
            buffers.add(new Buffer(new WeakReference<>(stream), file, creation.get()));
        }
    }

    /** Passes the absolute path and the pending data of each buffer to a consumer, the oldest data first. */
    void forEachPending(BiConsumer<String, ByteBuffer> consumer) {
        for (Buffer buffer : buffers) {
            String name = buffer.file().currentName();
            consumer.accept(name.startsWith("/") ? name : "/" + name, buffer.pending());
        }
    }

    /** Records one activity for each file with buffered data. Must be called before the threads of the process unwind. */
    void recordLosses() {
        Map<Long, List<Buffer>> byFile = new LinkedHashMap<>();
        for (Buffer buffer : buffers) {
            if (buffer.pending().hasRemaining()) {
                byFile.computeIfAbsent(buffer.file().diskId(), id -> new ArrayList<>())
                        .add(buffer);
            }
        }
        buffers.clear();
        byFile.forEach((id, chain) -> {
            Buffer first = chain.get(0);
            long bytes = chain.stream()
                    .mapToLong(buffer -> buffer.pending().remaining())
                    .sum();
            String name = first.file().currentName();
            String excerpt = ActivityLog.excerpt(first.pending());
            host.trace()
                    .add(
                            host.worldNow(),
                            host.id(),
                            first.creation(),
                            Activity.Kind.LOST_BUFFER,
                            name,
                            0,
                            id,
                            0,
                            bytes,
                            excerpt);
        });
    }
}
