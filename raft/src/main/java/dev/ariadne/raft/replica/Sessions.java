package dev.ariadne.raft.replica;

import com.google.common.collect.AbstractIterator;
import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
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
        FORGOTTEN
    }

    static final int RESULT_BYTES_MAX = 1 << 20;

    /** Above this total size, the oldest sessions lose their results, but still prevent a second application. */
    static final int ALL_RESULTS_BYTES_MAX = 16 << 20;

    private static final int PIECE_BYTES = 64 << 10;

    /** @param last the client's last request, with the latest creation time of any of its requests */
    private record Session(
            RequestId last, int commandHash, @Nullable Bytes result) {}

    private static final Comparator<Session> OLDEST_FIRST = Comparator.comparingLong(
                    (Session session) -> session.last().createdMillis())
            .thenComparing(session -> session.last().client());

    private final Map<String, Session> byClient = new HashMap<>();
    private final TreeSet<Session> byAge = new TreeSet<>(OLDEST_FIRST);
    private final TreeSet<Session> withResults = new TreeSet<>(OLDEST_FIRST);
    private long resultBytes;
    private long horizonMillis;

    int size() {
        return byClient.size();
    }

    long horizonMillis() {
        return horizonMillis;
    }

    Verdict check(Envelope.Header request) {
        RequestId id = request.id();
        Session session = byClient.get(id.client());
        if (session == null || id.sequence() > session.last().sequence()) {
            return id.createdMillis() > horizonMillis ? Verdict.NEW : Verdict.FORGOTTEN;
        }
        if (id.sequence() < session.last().sequence()) {
            return Verdict.SUPERSEDED;
        }
        return request.commandHash() == session.commandHash() ? Verdict.DUPLICATE : Verdict.CONFLICT;
    }

    /** Returns the result of a client's last request, or null if it was not kept. */
    @Nullable
    Bytes result(String client) {
        Session session = byClient.get(client);
        return session == null ? null : session.result();
    }

    /** Records a request that has been applied, and then enforces the limits. */
    void record(Envelope.Header request, @Nullable Bytes result) {
        RequestId id = request.id();
        Session previous = byClient.get(id.client());
        if (previous != null) {
            remove(previous);
            if (previous.last().createdMillis() > id.createdMillis()) {
                id = new RequestId(id.client(), id.sequence(), previous.last().createdMillis());
            }
        }
        boolean fits = result != null && result.length() <= RESULT_BYTES_MAX;
        add(new Session(id, request.commandHash(), fits ? result : null));
        while (byAge.size() > Math.max(1, request.sessionsMax())) {
            Session oldest = byAge.first();
            remove(oldest);
            horizonMillis = Math.max(horizonMillis, oldest.last().createdMillis());
        }
        while (resultBytes > ALL_RESULTS_BYTES_MAX) {
            Session oldest = withResults.first();
            remove(oldest);
            add(new Session(oldest.last(), oldest.commandHash(), null));
        }
    }

    private void add(Session session) {
        byClient.put(session.last().client(), session);
        byAge.add(session);
        if (session.result() != null) {
            withResults.add(session);
            resultBytes += session.result().length();
        }
    }

    private void remove(Session session) {
        byClient.remove(session.last().client());
        byAge.remove(session);
        if (session.result() != null) {
            withResults.remove(session);
            resultBytes -= session.result().length();
        }
    }

    /** Returns an immutable view of the table. Its first piece starts with the horizon and the number of sessions. */
    Iterable<Bytes> snapshot() {
        long horizon = horizonMillis;
        List<Session> sessions = List.copyOf(byAge);
        return () -> new AbstractIterator<>() {
            private final Iterator<Session> remaining = sessions.iterator();
            private final ByteWriter out = new ByteWriter().int64(horizon).int32(sessions.size());

            @Override
            protected @Nullable Bytes computeNext() {
                while (remaining.hasNext() && out.length() < PIECE_BYTES) {
                    write(out, remaining.next());
                }
                Bytes piece = Bytes.wrap(out.toByteArray());
                out.clear();
                return piece.isEmpty() ? endOfData() : piece;
            }
        };
    }

    private static void write(ByteWriter out, Session session) {
        Envelope.write(out, session.last());
        out.int32(session.commandHash()).int8(session.result() == null ? 0 : 1);
        if (session.result() != null) {
            out.bytes(session.result());
        }
    }

    /** Reads the pieces of {@link #snapshot}, and leaves the later pieces in the iterator. */
    static Sessions read(Iterator<Bytes> pieces) throws CodecException {
        Sessions table = new Sessions();
        ByteReader in = next(pieces);
        table.horizonMillis = in.natural("horizon");
        for (int left = in.int32("sessions"); left > 0; left--) {
            in = in.remaining() > 0 ? in : next(pieces);
            table.add(new Session(
                    Envelope.readId(in), in.int32("hash"), in.bool("has a result") ? in.bytes("result") : null));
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
