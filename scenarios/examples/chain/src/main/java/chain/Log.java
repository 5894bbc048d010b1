package chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.host.Disk;
import dev.ariadne.host.DiskFile;
import dev.ariadne.host.Host;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** A file of checksummed records. Recovery ignores a torn last record. */
final class Log {
    /** Records and the action that the event loop runs when they are durable. */
    private record Job(Stream<String> records, boolean replaces, Runnable durable) {}

    /** Whether the directory had no log at the boot. The first call of {@link #replace} creates the file. */
    final boolean isNew;

    private final Host host;
    private final Disk disk;
    private final Consumer<Job> worker;

    Log(Host host, Consumer<String> recovered) throws IOException {
        this.host = host;
        disk = host.disk();
        isNew = !disk.list().contains("log");
        if (!isNew) {
            // Recovery makes a copy, because a killed process can leave contents and a name that are not durable.
            try (DiskFile file = disk.open("log");
                    DiskFile copy = createTemporary()) {
                long end = 0;
                for (byte[] record = readRecord(file, end); record != null; record = readRecord(file, end)) {
                    recovered.accept(new String(record, UTF_8));
                    end = writeRecord(copy, end, record);
                }
                copy.sync();
            }
            publishTemporary();
        }
        worker = host.startActor("log", this::save, Runnable::run);
    }

    void append(String record, Runnable durable) {
        worker.accept(new Job(Stream.of(record), false, durable));
    }

    /** Replaces the whole log atomically. The worker consumes the stream, which must therefore read only immutable data. */
    void replace(Stream<String> records, Runnable durable) {
        worker.accept(new Job(records, true, durable));
    }

    private void save(List<Job> jobs, Consumer<Runnable> results) {
        for (Job job : jobs) {
            try {
                try (DiskFile file = job.replaces() ? createTemporary() : disk.open("log")) {
                    long end = file.size();
                    for (Iterator<String> records = job.records().iterator(); records.hasNext(); ) {
                        end = writeRecord(file, end, records.next().getBytes(UTF_8));
                    }
                    file.sync();
                }
                if (job.replaces()) {
                    publishTemporary();
                }
            } catch (IOException e) {
                throw host.halt(e.toString());
            }
            results.accept(job.durable());
        }
    }

    private DiskFile createTemporary() throws IOException {
        if (disk.list().contains("log.tmp")) {
            disk.delete("log.tmp");
        }
        return disk.create("log.tmp");
    }

    private void publishTemporary() throws IOException {
        disk.rename("log.tmp", "log");
        disk.syncDirectory();
    }

    /** Returns the position after the record. */
    private static long writeRecord(DiskFile file, long position, byte[] record) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(8 + record.length);
        frame.putInt(record.length).putInt(crc(record)).put(record).flip();
        while (frame.hasRemaining()) {
            file.write(position + frame.position(), frame);
        }
        return position + frame.limit();
    }

    /** Returns null if no intact record begins at the position. */
    private static byte[] readRecord(DiskFile file, long position) throws IOException {
        long available = file.size() - position - 8;
        if (available < 0) {
            return null;
        }
        ByteBuffer header = read(file, position, 8);
        int length = header.getInt(0);
        if (length <= 0 || length > available) {
            return null;
        }
        byte[] record = read(file, position + 8, length).array();
        return crc(record) == header.getInt(4) ? record : null;
    }

    private static ByteBuffer read(DiskFile file, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            file.read(position + bytes.position(), bytes);
        }
        return bytes;
    }

    private static int crc(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
