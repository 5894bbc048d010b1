package dev.ariadne.sim.machine;

import com.google.common.primitives.Bytes;
import dev.ariadne.sim.disk.Attributes;
import dev.ariadne.sim.disk.FileTree;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.world.KeptData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/** Undoes the effect of each crash on the {@link KeptData} of an experiment. Everything else about the crash stays the same. */
final class DataKeeper {
    private final KeptData kept;
    private final TestFiles files;
    private final Map<String, ByteArrayOutputStream> unflushed = new TreeMap<>();

    DataKeeper(KeptData kept, SimDisk disk) {
        this.kept = kept;
        files = new TestFiles(disk);
    }

    /** Must be called before the process ends. */
    void save(UnflushedBuffers buffers) {
        buffers.forEachPending((path, pending) -> {
            while (kept.includesBuffers() && kept.covers(path) && pending.hasRemaining()) {
                unflushed
                        .computeIfAbsent(path, any -> new ByteArrayOutputStream())
                        .write(pending.get());
            }
        });
    }

    /** Gives a path the state that it has in a copy of the disk from before the power loss. */
    void restore(String path, SimDisk before) throws IOException {
        if (!kept.covers(path)) {
            return;
        }
        FileTree old = before.tree("/");
        Attributes.Kind kind = old.peek(path);
        if (kind == null) {
            files.delete(path);
        } else if (kind == Attributes.Kind.FILE) {
            files.write(
                    path,
                    ByteBuffer.wrap(new TestFiles(before).readBytes(path)),
                    old.attributes(path, false).stamps().permissions());
        }
    }

    /** Appends the saved contents of the buffers to their files. */
    void flush(SimDisk before) {
        unflushed.forEach((path, pending) -> {
            if (before.tree("/").peek(path) == Attributes.Kind.FILE) {
                files.write(
                        path,
                        ByteBuffer.wrap(Bytes.concat(new TestFiles(before).readBytes(path), pending.toByteArray())),
                        0644);
            }
        });
        unflushed.clear();
    }
}
