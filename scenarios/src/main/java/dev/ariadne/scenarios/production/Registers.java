package dev.ariadne.scenarios.production;

import com.google.common.io.ByteArrayDataInput;
import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.ReplicaException;
import dev.ariadne.raft.replica.ReplicatedState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of {@link ReplicaServer}: a map from keys to values. It also checks its replica. Each command has a unique stamp, so a command
 * that is applied twice fails the run, and a digest of all stamps shows whether the replicas have applied the same commands in the same order.
 */
final class Registers implements ReplicatedState<Object> {
    /** The key whose value is the digest. */
    static final String DIGEST_KEY = "digest";

    /** The expected value of an unconditional update. */
    static final String ANY = "*";

    /** The expected value of an update that needs an absent key. */
    static final String ABSENT = "";

    /** A command for this key returns the element of {@link #RESULTS} whose position is its expected value. */
    static final String RESULT_KEY = "result";

    /** Results of the types that the replica keeps for retries. */
    static final List<Object> RESULTS = List.of(true, false, -7, 1L << 40, "größer", Bytes.utf8("bytes"));

    /** The result of an update, with its HTTP status. */
    record Updated(int status, long revision) {
        /** Parses a result, which must belong to the command with the given stamp. */
        static Updated parse(Stamp stamp, Object result) {
            List<String> words = List.of(((String) result).split(" "));
            if (!words.get(0).equals(stamp.toString())) {
                throw new AssertionError("the command " + stamp + " got the result of the command " + words.get(0));
            }
            return new Updated(Integer.parseInt(words.get(1)), Long.parseLong(words.get(2)));
        }
    }

    record Register(Bytes value, long revision) {}

    /** Identifies a command by the process or client that created it, and by its position among that creator's commands. */
    record Stamp(long process, int number) {
        @Override
        public String toString() {
            return process + "/" + number;
        }
    }

    /** Other threads read this map for stale reads. */
    private final Map<String, Register> registers = new ConcurrentSkipListMap<>();

    /** The numbers of the applied commands of each process. */
    private final Map<Long, BitSet> applied = new TreeMap<>();

    /** The rejected commands of this process. They are not part of the replicated state. */
    private final Set<Stamp> rejected = new LinkedHashSet<>();

    /** @param value the new value, or no bytes to delete the key */
    static Bytes update(Stamp stamp, String key, String expected, Bytes value) {
        ByteArrayDataOutput out = ByteStreams.newDataOutput(64 + value.length());
        out.writeLong(stamp.process);
        out.writeInt(stamp.number);
        out.writeUTF(key);
        out.writeUTF(expected);
        write(out, value.toByteArray());
        return Bytes.wrap(out.toByteArray());
    }

    @Override
    public Object apply(Bytes command) {
        throw new AssertionError("the replica must pass the log index");
    }

    /** Returns the stamp, the HTTP status and the revision, separated by spaces. The revision is the log index. */
    @Override
    public synchronized Object apply(long revision, Bytes command) {
        ByteArrayDataInput in = ByteStreams.newDataInput(command.toByteArray());
        Stamp stamp = new Stamp(in.readLong(), in.readInt());
        String key = in.readUTF();
        String expected = in.readUTF();
        Bytes value = Bytes.wrap(read(in));
        if (hasApplied(stamp) || rejected.contains(stamp)) {
            throw new AssertionError("the command " + stamp + " is applied "
                    + (hasApplied(stamp) ? "a second time" : "after its rejection"));
        }
        applied.computeIfAbsent(stamp.process, process -> new BitSet()).set(stamp.number);
        Register digest = registers.get(DIGEST_KEY);
        String digested = (digest == null ? "" : digest.value.toUtf8()) + " " + stamp;
        registers.put(DIGEST_KEY, new Register(Bytes.utf8(Integer.toString(digested.hashCode())), revision));
        return key.equals(RESULT_KEY)
                ? RESULTS.get(Integer.parseInt(expected))
                : stamp + " " + update(key, expected, value, revision) + " " + revision;
    }

    private int update(String key, String expected, Bytes value, long revision) {
        Register old = registers.get(key);
        if (!expected.equals(ANY) && !expected.equals(old == null ? ABSENT : old.value.toUtf8())) {
            return 412;
        } else if (value.isEmpty()) {
            return registers.remove(key) == null ? 404 : 204;
        }
        registers.put(key, new Register(value, revision));
        return 204;
    }

    /** Waits for the only attempt of an update. If the replica reports that it has no effect, it must never be applied. */
    Updated await(Stamp stamp, CompletableFuture<Object> result) {
        try {
            return Updated.parse(stamp, result.join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof ReplicaException failure && !failure.mayHaveEffect()) {
                rejected(stamp);
            }
            throw e;
        }
    }

    private synchronized void rejected(Stamp stamp) {
        if (hasApplied(stamp)) {
            throw new AssertionError("the command " + stamp + " is rejected although it was applied");
        }
        rejected.add(stamp);
    }

    private boolean hasApplied(Stamp stamp) {
        BitSet numbers = applied.get(stamp.process);
        return numbers != null && numbers.get(stamp.number);
    }

    @Nullable
    Register get(String key) {
        return registers.get(key);
    }

    long digest() {
        Register digest = get(DIGEST_KEY);
        return digest == null ? 0 : Long.parseLong(digest.value.toUtf8());
    }

    /** Like {@link #get}, but never sees a snapshot that is only partly restored. */
    synchronized Optional<Register> getBetweenCommands(String key) {
        return Optional.ofNullable(get(key));
    }

    /** Finds a key among the pieces of a backup, which begin with the replica's own pieces. */
    static Optional<Register> find(Iterator<Bytes> pieces, String key) {
        Pattern header = Pattern.compile("(\\d+) " + Pattern.quote(key));
        while (pieces.hasNext()) {
            Matcher found = header.matcher(pieces.next().toUtf8());
            if (found.matches()) {
                return Optional.of(new Register(pieces.next(), Long.parseLong(found.group(1))));
            }
        }
        return Optional.empty();
    }

    /** Returns one piece with the stamps, and two pieces for each key. */
    @Override
    public synchronized Iterable<Bytes> snapshot() {
        ByteArrayDataOutput stamps = ByteStreams.newDataOutput();
        stamps.writeInt(applied.size());
        applied.forEach((process, numbers) -> {
            stamps.writeLong(process);
            write(stamps, numbers.toByteArray());
        });
        List<Bytes> pieces = new ArrayList<>(List.of(Bytes.wrap(stamps.toByteArray())));
        registers.forEach(
                (key, register) -> pieces.addAll(List.of(Bytes.utf8(register.revision + " " + key), register.value)));
        return pieces;
    }

    @Override
    public synchronized void restore(Iterator<Bytes> pieces) {
        applied.clear();
        registers.clear();
        ByteArrayDataInput stamps = ByteStreams.newDataInput(pieces.next().toByteArray());
        for (int left = stamps.readInt(); left > 0; left--) {
            applied.put(stamps.readLong(), BitSet.valueOf(read(stamps)));
        }
        while (pieces.hasNext()) {
            String[] words = pieces.next().toUtf8().split(" ", 2);
            registers.put(words[1], new Register(pieces.next(), Long.parseLong(words[0])));
        }
    }

    private static void write(ByteArrayDataOutput out, byte[] bytes) {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static byte[] read(ByteArrayDataInput in) {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return bytes;
    }
}
