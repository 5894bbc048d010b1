package dev.ariadne.sim.containers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import java.nio.ByteBuffer;

/** A file that was copied or mounted into a container. */
public final class ContainerFile {
    private final byte[] content;
    final boolean isExecutable;

    public ContainerFile(byte[] content, boolean isExecutable) {
        this.content = content.clone();
        this.isExecutable = isExecutable;
    }

    byte[] bytes() {
        return content.clone();
    }

    String text() {
        return new String(content, UTF_8);
    }

    void writeTo(Machine machine, String path) {
        Services.write(machine, path, ByteBuffer.wrap(content), isExecutable);
    }
}
