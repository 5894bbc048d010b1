package dev.ariadne.sim.containers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/** A file that was copied or mounted into a container. */
public final class ContainerFile {
    private final byte[] content;
    final boolean isExecutable;

    public ContainerFile(byte[] content, boolean isExecutable) {
        this.content = content.clone();
        this.isExecutable = isExecutable;
    }

    /** Returns an absolute, normalized path in a container. {@code Path} would apply the host's rules, which differ on Windows. */
    static String resolve(String folder, String path) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : (path.startsWith("/") ? path : folder + "/" + path).split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return "/" + String.join("/", names);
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
