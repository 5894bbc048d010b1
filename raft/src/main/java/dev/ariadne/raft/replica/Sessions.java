package dev.ariadne.raft.replica;

import com.google.common.collect.AbstractIterator;
import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The last request and result of each client, as part of the replicated state (§6.3 of the Raft dissertation).
 *
 * <p>The table is bounded, and clients do not register. An unknown client may therefore be new, or may have been
 * evicted. To tell the two apart, the table evicts sessions in the order of their creation times, and remembers the
 * latest evicted time as its <em>horizon</em>. Every request that was applied and then forgotten was created at or before
 * the horizon, so the table rejects such requests and accepts later ones. It only compares the times in the log, and
 * never reads a clock.
 *
 * <p>In format 1, a client with many names or a fast clock can push the horizon past the requests of other clients. A
 * <em>protected</em> table therefore keeps the horizon {@link #RETENTION_MILLIS} behind the {@link ClusterClock}. It
 * exceeds its limit instead, and finally rejects new clients until it can evict again. Sessions from the future stay
 * longest, so they may use only half of that overflow. All of these rules and constants are part of the format.
 */
final class Sessions {
    enum Verdict {
        NEW,
        DUPLICATE,
        /** The client's last request has the same sequence, but another command. */
        CONFLICT,
        /** The client has sent a later request. */
        SUPERSEDED,
        /** The request may have been applied and forgotten. */
        FORGOTTEN,
        /** The table has no space for the request yet. */
        FULL
    }

    static final int RESULT_BYTES_MAX = 1 << 20;

    /** Above this total size, sessions lose their results, but still prevent a second application. */
    static final int ALL_RESULTS_BYTES_MAX = 16 << 20;

    /** A longer time tolerates slower clocks and later retries, but lowers the sustainable rate of new clients. */
    static final long RETENTION_MILLIS = 60_000;

    /** The number of sessions by which a protected table may exceed its limit. They need about 60 MiB of heap. */
    static final int OVERFLOW_MAX = 150_000;

    private static final int PIECE_BYTES = 64 << 10;

    /**
     * The state of one client.
     *
     * @param last the client's last request, with the latest creation time of any of its requests
     * @param fingerprint the {@link Envelope#fingerprint} of the command, or 0 if it was applied in format 1
     */
    private record Session(
            RequestId last,
            int commandHash,
            long fingerprint,
            @Nullable Bytes result) {}

    private static final Comparator<Session> OLDEST_FIRST = Comparator.comparingLong(
                    (Session session) -> session.last().createdMillis())
            .thenComparing(session -> session.last().client());

    /** The sessions in the order of their last changes. */
    private final Map<String, Session> byClient = new LinkedHashMap<>();

    private final TreeSet<Session> byAge = new TreeSet<>(OLDEST_FIRST);

    /** The order in which format 1 drops results. It is empty in a protected table. */
    private final TreeSet<Session> withResults = new TreeSet<>(OLDEST_FIRST);

    private final ResultSizes results = new ResultSizes();
    private boolean isProtected;
    private ClusterClock clock = ClusterClock.UNSET;
    private long horizonMillis;

    int size() {
        return byClient.size();
    }

    /** Returns whether the table has used more than half of one of its limits. */
    boolean isCrowded(int sessionsMax) {
        return size() > sessionsMax / 2 || results.totalBytes() > ALL_RESULTS_BYTES_MAX / 2;
    }

    /** Returns whether the table is waiting for its clock to advance, so that it can evict sessions. */
    boolean needsTime(int sessionsMax) {
        return isProtected && size() > sessionsMax;
    }

    /** Returns a creation time for a new request that does not expire soon, even if the local clock is slow. */
    long creationMillis(long localMillis) {
        return Math.max(localMillis, Math.max(clock.millis(), horizonMillis + 1));
    }

    boolean isProtected() {
        return isProtected;
    }

    /** Switches to the rules of format 2. A snapshot in format 1 has only the order by age, so all nodes start with it. */
    void protect() {
        List<Session> sessions = List.copyOf(byAge);
        sessions.forEach(this::remove);
        isProtected = true;
        sessions.forEach(this::add);
    }

    Verdict check(Envelope.Header request, long fingerprint) {
        RequestId id = request.id();
        Session session = byClient.get(id.client());
        if (session == null || id.sequence() > session.last().sequence()) {
            if (id.createdMillis() <= horizonMillis) {
                return Verdict.FORGOTTEN;
            }
            return !isProtected || hasSpace(request, session) ? Verdict.NEW : Verdict.FULL;
        }
        if (id.sequence() < session.last().sequence()) {
            return Verdict.SUPERSEDED;
        }
        boolean isSame = request.commandHash() == session.commandHash()
                && (session.fingerprint() == 0 || session.fingerprint() == fingerprint);
        return isSame ? Verdict.DUPLICATE : Verdict.CONFLICT;
    }

    private boolean hasSpace(Envelope.Header request, @Nullable Session previous) {
        int overflow = size() - request.sessionsMax();
        if (isFromFuture(request.id())) {
            return overflow < OVERFLOW_MAX / 2 || (previous != null && isFromFuture(previous.last()));
        }
        return overflow < OVERFLOW_MAX || previous != null;
    }

    private boolean isFromFuture(RequestId id) {
        return id.createdMillis() - RETENTION_MILLIS > clock.millis();
    }

    /** Returns the result of a client's last request, or null if it was not kept. */
    @Nullable
    Bytes result(String client) {
        Session session = byClient.get(client);
        return session == null ? null : session.result();
    }

    /** Records a request that has been applied, and then enforces the limits. */
    void record(Envelope.Header request, long fingerprint, @Nullable Bytes result) {
        RequestId id = request.id();
        Session previous = byClient.get(id.client());
        if (previous != null) {
            remove(previous);
            if (previous.last().createdMillis() > id.createdMillis()) {
                id = new RequestId(id.client(), id.sequence(), previous.last().createdMillis());
            }
        }
        boolean fits = result != null && result.length() <= RESULT_BYTES_MAX;
        add(new Session(id, request.commandHash(), isProtected ? fingerprint : 0, fits ? result : null));
        evict(request.sessionsMax());
        while (results.totalBytes() > ALL_RESULTS_BYTES_MAX) {
            Session dropped =
                    isProtected ? Objects.requireNonNull(byClient.get(results.nextToDrop())) : withResults.first();
            remove(dropped);
            add(new Session(dropped.last(), dropped.commandHash(), dropped.fingerprint(), null));
        }
    }

    void advance(ClusterClock.Report report) {
        clock = clock.after(report);
        evict(report.sessionsMax());
    }

    void memberRemoved(long member) {
        clock = clock.without(member);
    }

    private void evict(int sessionsMax) {
        long latestMillis = isProtected ? clock.millis() - RETENTION_MILLIS : Long.MAX_VALUE;
        while (size() > Math.max(1, sessionsMax) && byAge.first().last().createdMillis() <= latestMillis) {
            Session oldest = byAge.first();
            remove(oldest);
            horizonMillis = Math.max(horizonMillis, oldest.last().createdMillis());
        }
    }

    private void add(Session session) {
        byClient.put(session.last().client(), session);
        byAge.add(session);
        if (session.result() != null) {
            results.add(session.last().client(), session.result().length());
            if (!isProtected) {
                withResults.add(session);
            }
        }
    }

    private void remove(Session session) {
        byClient.remove(session.last().client());
        byAge.remove(session);
        if (session.result() != null) {
            withResults.remove(session);
            results.remove(session.last().client(), session.result().length());
        }
    }

    /** Returns an immutable view of the table. Its first piece starts with the horizon and the number of sessions. */
    Iterable<Bytes> snapshot() {
        boolean hasFingerprints = isProtected;
        List<Session> sessions = List.copyOf(isProtected ? byClient.values() : byAge);
        ByteWriter head = new ByteWriter().int64(horizonMillis).int32(sessions.size());
        if (isProtected) {
            clock.write(head);
        }
        return () -> new AbstractIterator<>() {
            private final Iterator<Session> remaining = sessions.iterator();
            private final ByteWriter out = new ByteWriter().raw(Bytes.wrap(head.toByteArray()));

            @Override
            protected @Nullable Bytes computeNext() {
                while (remaining.hasNext() && out.length() < PIECE_BYTES) {
                    write(out, remaining.next(), hasFingerprints);
                }
                Bytes piece = Bytes.wrap(out.toByteArray());
                out.clear();
                return piece.isEmpty() ? endOfData() : piece;
            }
        };
    }

    private static void write(ByteWriter out, Session session, boolean hasFingerprint) {
        Envelope.write(out, session.last());
        out.int32(session.commandHash());
        if (hasFingerprint) {
            out.int64(session.fingerprint());
        }
        out.int8(session.result() == null ? 0 : 1);
        if (session.result() != null) {
            out.bytes(session.result());
        }
    }

    /** Reads the pieces of {@link #snapshot}, and leaves the later pieces in the iterator. */
    static Sessions read(Iterator<Bytes> pieces, boolean isProtected) throws CodecException {
        Sessions table = new Sessions();
        ByteReader in = next(pieces);
        table.horizonMillis = in.natural("horizon");
        int count = in.int32("sessions");
        table.isProtected = isProtected;
        table.clock = isProtected ? ClusterClock.read(in) : ClusterClock.UNSET;
        for (int left = count; left > 0; left--) {
            in = in.remaining() > 0 ? in : next(pieces);
            table.add(new Session(
                    Envelope.readId(in),
                    in.int32("hash"),
                    isProtected ? in.int64("fingerprint") : 0,
                    in.bool("has a result") ? in.bytes("result") : null));
        }
        in.end();
        return table;
    }

    private static ByteReader next(Iterator<Bytes> pieces) throws CodecException {
        if (!pieces.hasNext()) {
            throw new CodecException("the snapshot ends within its sessions");
        }
        return new ByteReader(pieces.next().toByteArray());
    }
}
