package examples;

import examples.lines.LineServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/** Keeps a list of texts. {@code add TEXT} appends a text, which is synced to a file before it is acknowledged. */
public final class LedgerServer {
    private static final int HEADER_BYTES = 12;

    private final FileChannel file;

    /** All texts in the file. Guarded by this. */
    private final List<String> texts = new ArrayList<>();

    private final Object disk = new Object();

    /** The number of texts that are known to be durable. Guarded by {@link #disk}. */
    private int durable;

    private LedgerServer(Path path) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        ByteBuffer all = ByteBuffer.allocate((int) file.size());
        while (all.hasRemaining() && file.read(all) >= 0) {
            // read the whole file
        }
        all.flip();
        int end = 0;
        for (byte[] text = next(all); text != null; text = next(all)) {
            texts.add(new String(text, StandardCharsets.UTF_8));
            end = all.position();
        }
        file.truncate(end); // drop a record that a crash has torn
        file.position(end);
        settle(texts.size()); // the data just read may not be durable yet
        System.out.println("begins with " + texts.size());
    }

    private static byte[] next(ByteBuffer all) {
        if (all.remaining() < HEADER_BYTES) {
            return null;
        }
        int length = all.getInt();
        long sum = all.getLong();
        if (length <= 0 || length > all.remaining()) {
            return null;
        }
        byte[] text = new byte[length];
        all.get(text);
        return sum(text) == sum ? text : null;
    }

    private static long sum(byte[] text) {
        CRC32 sum = new CRC32();
        sum.update(text);
        return sum.getValue();
    }

    private int add(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        ByteBuffer entry = ByteBuffer.allocate(HEADER_BYTES + bytes.length);
        entry.putInt(bytes.length).putLong(sum(bytes)).put(bytes).flip();
        int place;
        synchronized (this) {
            write(entry);
            texts.add(text);
            place = texts.size();
        }
        settle(place);
        return place;
    }

    private void write(ByteBuffer entry) {
        try {
            while (entry.hasRemaining()) {
                file.write(entry);
            }
        } catch (IOException e) {
            halt(e); // before another thread appends after a torn entry
        }
    }

    private List<String> list() {
        List<String> all = copy();
        settle(all.size()); // otherwise a crash could lose a text that a client has seen
        return all;
    }

    private synchronized List<String> copy() {
        return List.copyOf(texts);
    }

    /** Returns once the first {@code count} texts are durable. One thread syncs for all waiting threads. */
    private void settle(int count) {
        synchronized (disk) {
            if (durable < count) {
                int written = copy().size();
                try {
                    file.force(false);
                } catch (IOException e) {
                    halt(e); // before another thread retries the sync, which could falsely succeed
                }
                durable = written;
            }
        }
    }

    /** Halts the process, because the disk's contents are now unknown. The next process recovers from the file. */
    private static void halt(IOException e) {
        System.out.println("disk: " + e);
        Runtime.getRuntime().halt(1);
    }

    private List<String> answer(String line) {
        return line.startsWith("add ") ? List.of("" + add(line.substring(4))) : list();
    }

    public static void main(String[] arguments) throws IOException {
        LedgerServer ledger = new LedgerServer(Path.of(arguments[1]));
        LineServer.serve(Integer.parseInt(arguments[0]), ledger::answer);
    }
}
