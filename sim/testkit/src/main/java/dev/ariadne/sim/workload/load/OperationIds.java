package dev.ariadne.sim.workload.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.thread.SimThread;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

/** The IDs of a load's operations. The lists that the methods return are views. */
public final class OperationIds {
    private final List<String> attempted = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();

    /** Returns a version 4 UUID that depends only on the ID of an operation. */
    public static String uuidOf(String id) {
        ByteBuffer hash =
                ByteBuffer.wrap(Hashing.murmur3_128().hashString(id, UTF_8).asBytes());
        long withVersion = (hash.getLong() & ~0xf000L) | 0x4000L;
        long withVariant = (hash.getLong() >>> 2) | Long.MIN_VALUE;
        return new UUID(withVersion, withVariant).toString();
    }

    /** Returns the operations that have begun, in order. */
    public List<String> attempted() {
        return Collections.unmodifiableList(attempted);
    }

    /** Returns the operations that have succeeded, in the order in which they ended. */
    public List<String> acknowledged() {
        return Collections.unmodifiableList(acknowledged);
    }

    String begin(String name, int firstNumber) {
        String id = name + "-" + (attempted.size() + firstNumber);
        attempted.add(id);
        SimThread.simulate(() -> Secrets.keepReadable(name + "-"));
        return id;
    }

    void acknowledge(String id) {
        acknowledged.add(id);
    }

    /** Returns the letters and digits of an ID. */
    public static String wordOf(String id) {
        return id.replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /** Replaces an ID, its UUID and its word in a text. */
    public static String replaceIn(String text, String id, String replacement) {
        return text.replace(uuidOf(id), replacement).replace(id, replacement).replace(wordOf(id), replacement);
    }
}
