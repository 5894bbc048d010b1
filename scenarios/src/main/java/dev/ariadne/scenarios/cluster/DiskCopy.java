package dev.ariadne.scenarios.cluster;

import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.DurableView;
import dev.ariadne.sim.disk.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/** A copy of the durable contents of a node's disk at one instant, like a snapshot of a virtual machine. */
final class DiskCopy {
    private final long incarnation;
    private final Map<String, byte[]> files = new TreeMap<>();

    /** @param incarnation the incarnation of the disk, which the copy shares */
    DiskCopy(SimDisk disk, long incarnation, long now) {
        this.incarnation = incarnation;
        DurableView view = disk.durableView(now);
        try {
            for (String name : view.list()) {
                byte[] bytes = new byte[view.size(name)];
                view.read(name, 0, ByteBuffer.wrap(bytes));
                files.put(name, bytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long incarnation() {
        return incarnation;
    }

    /** Replaces all contents of the disk with this copy. The node must be down. */
    void replace(SimDisk disk) {
        disk.replace();
        try {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                try (DiskFile copy = disk.create(file.getKey())) {
                    copy.write(0, ByteBuffer.wrap(file.getValue()));
                    copy.sync();
                }
            }
            disk.syncDirectory();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
