package programs;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Keeps a mapping of the file {@code /data} in a field of a thread, as a server's worker does. */
public final class MappingHolder extends Thread {
    private final ByteBuffer mapped;

    private MappingHolder(ByteBuffer mapped) {
        this.mapped = mapped;
    }

    public static void main(String[] arguments) throws IOException {
        try (FileChannel channel = FileChannel.open(Path.of("/data"))) {
            new MappingHolder(channel.map(FileChannel.MapMode.READ_ONLY, 0, 1)).start();
        }
    }

    @Override
    public void run() {
        while (mapped.get(0) != 0) {
            LockSupport.parkNanos(Duration.ofMinutes(1).toNanos());
        }
    }
}
