package chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.host.Disk;
import dev.ariadne.host.DiskFile;
import dev.ariadne.host.Host;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/** A file of checksummed records. Recovery ignores a torn last record. */
final class Log {
    /** A record and the action that the event loop runs when it is durable. */
    private record Job(String record, boolean replaces, Runnable durable) {}

    final List<String> recovered = new ArrayList<>();
    private final Host host;
    private final Disk disk;
    private final Consumer<Job> worker;

    Log(Host host) throws IOException {
        this.host = host;
        disk = host.disk();
        ByteBuffer in = read();
        int end = 0;
        while (in.remaining() >= 8) {
            int length = in.getInt();
            int crc = in.getInt();
            if (length <= 0 || length > in.remaining()) {
                break;
            }
            byte[] bytes = new byte[length];
            in.get(bytes);
            if (crc(bytes) != crc) {
                break;
            }
            recovered.add(new String(bytes, UTF_8));
            end = in.position();
        }
        // A killed process can leave contents and a name that are visible but not durable.
        rewrite(in.position(0).limit(end));
        worker = host.startActor("log", this::save, Runnable::run);
    }

    void append(String record, Runnable durable) {
        worker.accept(new Job(record, false, durable));
    }

    /** Replaces the whole log with one record. */
    void replace(String record, Runnable durable) {
        worker.accept(new Job(record, true, durable));
    }

    private void save(List<Job> jobs, Consumer<Runnable> results) {
        for (Job job : jobs) {
            byte[] bytes = job.record().getBytes(UTF_8);
            ByteBuffer frame = ByteBuffer.allocate(8 + bytes.length);
            frame.putInt(bytes.length).putInt(crc(bytes)).put(bytes).flip();
            try {
                if (job.replaces()) {
                    rewrite(frame);
                } else {
                    appendTo("log", frame);
                }
            } catch (IOException e) {
                throw host.halt(e.toString());
            }
            results.accept(job.durable());
        }
    }

    private void rewrite(ByteBuffer contents) throws IOException {
        if (disk.list().contains("log.tmp")) {
            disk.delete("log.tmp");
        }
        appendTo("log.tmp", contents);
        disk.rename("log.tmp", "log");
        disk.syncDirectory();
    }

    private void appendTo(String name, ByteBuffer bytes) throws IOException {
        try (DiskFile file = disk.list().contains(name) ? disk.open(name) : disk.create(name)) {
            for (long end = file.size(); bytes.hasRemaining(); ) {
                end += file.write(end, bytes);
            }
            file.sync();
        }
    }

    private ByteBuffer read() throws IOException {
        if (!disk.list().contains("log")) {
            return ByteBuffer.allocate(0);
        }
        try (DiskFile file = disk.open("log")) {
            ByteBuffer all = ByteBuffer.allocate((int) file.size());
            while (all.hasRemaining()) {
                file.read(all.position(), all);
            }
            return all.flip();
        }
    }

    private static int crc(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
