package dev.ariadne.scenarios.oracle;

import static com.google.common.base.Verify.verify;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Range;
import dev.ariadne.kvstore.command.KvOperation.Read;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.machine.Sessions;
import dev.ariadne.kvstore.machine.Stored;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A reference model of the store, written independently of the production state machine. It applies each committed
 * entry once and keeps the full history, so it can be queried at any index.
 */
final class ModelMachine {
    /** Identifies a client request. Because of retries, several entries may carry the same request. */
    private record Call(long session, long sequence) {}

    /** A value that was written to a key. */
    private record Writing(Bytes key, Bytes value) {}

    private static final class Session {
        long sequence;
        Result result;

        Session(Result opened) {
            result = opened;
        }
    }

    private final int sessionsMax;
    private Consumer<Situation> met;

    /** All applied entries, including those of earlier clusters. */
    private final List<Entry> entries = new ArrayList<>();

    /** Each key's values by the index at which they were written. Null means deleted. */
    private final Map<Bytes, TreeMap<Long, @Nullable Bytes>> values = new TreeMap<>();

    /** The change made by each entry that changed a key. */
    private final TreeMap<Long, Result.Change> changes = new TreeMap<>();

    /** The open sessions, least recently used first. */
    private final LinkedHashMap<Long, Session> sessions = new LinkedHashMap<>();

    /** The distinct results of each request. A late retry may get a different result than the first attempt. */
    private final Map<Call, List<Result>> results = new LinkedHashMap<>();

    private final Map<Long, Result> opened = new LinkedHashMap<>();
    private final Map<Writing, Integer> writings = new LinkedHashMap<>();

    /** The index after which the current cluster's log begins. */
    private long beginning;

    /** The state digests by applied index, starting at {@link #beginning}. */
    private final List<Long> digests = new ArrayList<>(List.of(0L));

    /** @param met notified of the situations that applied entries cause */
    ModelMachine(int sessionsMax, Consumer<Situation> met) {
        this.sessionsMax = sessionsMax;
        this.met = met;
    }

    long applied() {
        return beginning + digests.size() - 1;
    }

    /** Returns the expected digest of a state with the given applied index. */
    long digest(long applied) {
        return applied == 0 ? 0 : digests.get((int) (applied - beginning));
    }

    /** Returns a new model that has applied only the entries up to index {@code last}. */
    ModelMachine upTo(long last) {
        ModelMachine other = new ModelMachine(sessionsMax, situation -> {});
        for (Entry entry : entries) {
            if (entry.index() <= last) {
                other.beginAfter(entry.index() - 1);
                other.apply(entry);
            }
        }
        other.beginAfter(last);
        other.met = met;
        return other;
    }

    /** Skips to the given index, after which the log of a new cluster begins. */
    void beginAfter(long index) {
        if (index > applied()) {
            long digest = digest(applied());
            digests.clear();
            digests.add(digest);
            beginning = index;
        }
    }

    /**
     * Returns the keys whose current value differs from their value at index {@code earlier}, each mapped to that
     * earlier value.
     */
    Map<Bytes, @Nullable Bytes> changedSince(long earlier) {
        Map<Bytes, @Nullable Bytes> changed = new TreeMap<>();
        for (Bytes key : values.keySet()) {
            Bytes before = value(key, earlier);
            if (!Objects.equals(before, value(key, applied()))) {
                changed.put(key, before);
            }
        }
        return changed;
    }

    /** Returns the value of a key at the given applied index. */
    @Nullable
    Bytes value(Bytes key, long applied) {
        TreeMap<Long, @Nullable Bytes> history = values.get(key);
        Map.Entry<Long, @Nullable Bytes> last = history == null ? null : history.floorEntry(applied);
        return last == null ? null : last.getValue();
    }

    /** Returns the index of the entry that wrote the key's value, or zero if the key is absent. */
    private long revision(Bytes key, long applied) {
        TreeMap<Long, @Nullable Bytes> history = values.get(key);
        Map.Entry<Long, @Nullable Bytes> last = history == null ? null : history.floorEntry(applied);
        return last == null || last.getValue() == null ? 0 : last.getKey();
    }

    /** Returns whether the map equals the model's contents at the given applied index. */
    boolean holds(Map<Bytes, Stored> map, long applied) {
        Map<Bytes, Stored> own = new TreeMap<>();
        for (Bytes key : values.keySet()) {
            Bytes value = value(key, applied);
            if (value != null) {
                own.put(key, new Stored(value, revision(key, applied)));
            }
        }
        return own.equals(map);
    }

    /** Returns the result of a read at the given applied index. */
    Result read(Read read, long applied) {
        if (read instanceof Get get) {
            return new Result.Value(value(get.key(), applied), revision(get.key(), applied));
        } else if (read instanceof Range range) {
            return page(range, applied);
        }
        throw new AssertionError(read);
    }

    private Result.Page page(Range range, long applied) {
        List<Result.Pair> pairs = new ArrayList<>();
        long bytes = 0;
        for (Bytes key : values.keySet()) {
            Bytes value = value(key, applied);
            boolean isBefore = range.after() != null && key.compareTo(range.after()) <= 0;
            if (value == null || isBefore || !begins(key, range.prefix())) {
                continue;
            }
            bytes += key.length() + value.length();
            if (pairs.size() == range.limit() || (bytes > KvOperation.VALUE_BYTES_MAX && !pairs.isEmpty())) {
                return new Result.Page(pairs, true, applied);
            }
            pairs.add(new Result.Pair(key, value, revision(key, applied)));
        }
        return new Result.Page(pairs, false, applied);
    }

    /** Returns the changes under a prefix with a revision greater than {@code after} and at most {@code last}. */
    List<Result.Change> changes(Bytes prefix, long after, long last) {
        return changes.subMap(after, false, Math.max(after, last), true).values().stream()
                .filter(change -> begins(change.key(), prefix))
                .toList();
    }

    private static boolean begins(Bytes key, Bytes prefix) {
        byte[] bytes = key.toByteArray();
        return Arrays.equals(Arrays.copyOf(bytes, Math.min(bytes.length, prefix.length())), prefix.toByteArray());
    }

    /**
     * Returns whether the given sessions have the same IDs, last sequence numbers and last results as the model's open
     * sessions.
     */
    boolean isOpen(Map<Long, Sessions.Session> others) {
        return others.size() == sessions.size()
                && others.entrySet().stream().allMatch(other -> {
                    Session own = sessions.get(other.getKey());
                    return own != null
                            && own.sequence == other.getValue().sequence()
                            && own.result.equals(other.getValue().result());
                });
    }

    /** Returns how often the value was written to the key. */
    int writings(Bytes key, Bytes value) {
        return writings.getOrDefault(new Writing(key, value), 0);
    }

    /** Returns whether a committed entry produced this result for the command. */
    boolean answers(Command command, Result result) {
        if (command instanceof Command.InSession call) {
            return results.getOrDefault(new Call(call.session(), call.sequence()), List.of())
                    .contains(result);
        }
        return result instanceof Result.SessionOpened named && result.equals(opened.get(named.session()));
    }

    void apply(Entry entry) {
        long index = entry.index();
        verify(index == applied() + 1, "entry %s after %s", entry.id(), applied());
        Result result = entry.data().isEmpty() ? null : run(index, decode(entry));
        Hasher hasher =
                Hashing.murmur3_128().newHasher().putLong(digest(index - 1)).putLong(index);
        hasher.putInt(entry.data().length()).putBytes(entry.data().buffer());
        if (result != null) {
            hasher.putBytes(KvCodec.encode(result).buffer());
        }
        digests.add(hasher.hash().asLong());
        entries.add(entry);
    }

    private static Command decode(Entry entry) {
        try {
            return KvCodec.decodeCommand(entry.data());
        } catch (CodecException e) {
            throw new IllegalStateException("committed entry " + entry.id() + " is not a valid command", e);
        }
    }

    private Result run(long index, Command command) {
        if (!(command instanceof Command.InSession call)) {
            Result name = new Result.SessionOpened(index);
            opened.put(index, name);
            use(index, new Session(name));
            return name;
        }
        Result result = run(index, call);
        List<Result> known =
                results.computeIfAbsent(new Call(call.session(), call.sequence()), c -> new ArrayList<>(1));
        if (!known.contains(result)) {
            known.add(result);
        }
        return result;
    }

    private Result run(long index, Command.InSession call) {
        Session session = sessions.remove(call.session());
        if (session == null) {
            met.accept(Situation.SESSION_EXPIRED);
            return new Result.SessionExpired();
        }
        if (call.sequence() <= session.sequence) {
            met.accept(call.sequence() == session.sequence ? Situation.RETRY_ANSWERED : Situation.RETRY_SUPERSEDED);
        } else {
            session.sequence = call.sequence();
            session.result = update(index, call.update());
        }
        use(call.session(), session);
        return call.sequence() == session.sequence ? session.result : new Result.Superseded();
    }

    private void use(long name, Session session) {
        sessions.put(name, session);
        if (sessions.size() > sessionsMax) {
            sessions.remove(sessions.keySet().iterator().next());
        }
    }

    private Result update(long index, KvOperation.Update update) {
        Bytes actual = value(update.key(), index);
        if (update instanceof KvOperation.Put put) {
            set(index, put.key(), put.value());
            return new Result.Written(index);
        } else if (update instanceof KvOperation.Delete delete) {
            set(index, delete.key(), null);
            return new Result.Deleted(actual != null);
        } else if (update instanceof KvOperation.CompareAndSet cas) {
            if (!Objects.equals(actual, cas.expected())) {
                return new Result.NotSwapped(actual);
            }
            set(index, cas.key(), cas.value());
            return new Result.Swapped(index);
        } else if (update instanceof KvOperation.IfRevision conditional) {
            long present = revision(update.key(), index);
            met.accept(present == conditional.revision() ? Situation.REVISION_HELD : Situation.REVISION_DIFFERED);
            return present == conditional.revision()
                    ? update(index, conditional.then())
                    : new Result.RevisionDiffers(present);
        } else {
            throw new AssertionError(update);
        }
    }

    private void set(long index, Bytes key, @Nullable Bytes value) {
        if (value != null || value(key, index) != null) {
            changes.put(index, new Result.Change(key, value, index));
        }
        values.computeIfAbsent(key, k -> new TreeMap<>()).put(index, value);
        if (value != null) {
            writings.merge(new Writing(key, value), 1, Integer::sum);
        }
    }
}
