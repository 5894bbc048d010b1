package dev.ariadne.kvstore.machine;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Iterators;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.command.Sealed;
import dev.ariadne.kvstore.machine.Sessions.Session;
import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.pcollections.TreePMap;

/**
 * Encodes and decodes a {@link KvState}. A snapshot is a sequence of {@link Sealed} forms: a header with the counts,
 * then the key-value pairs, then the sessions, each in ascending order. Equal states produce identical bytes.
 */
@Internal
public final class KvSnapshot {
    private static final char HEADER = 'H';
    private static final char PAIR = 'P';
    private static final char SESSION = 'S';

    /** The first record of a snapshot, with the numbers of pairs and sessions that follow. */
    public record Header(long applied, long digest, int sessionsMax, int pairs, int sessions) {
        public Header {
            checkArgument(
                    applied >= 0 && pairs >= 0 && sessions >= 0,
                    "negative numbers: %s, %s, %s",
                    applied,
                    pairs,
                    sessions);
            checkArgument(
                    sessionsMax > 0 && sessions <= sessionsMax, "%s sessions of at most %s", sessions, sessionsMax);
        }
    }

    private record Pair(Bytes key, Stored stored) {
        Pair {
            checkArgument(stored.revision() > 0, "key %s has revision %s", key, stored.revision());
        }
    }

    private record NamedSession(long id, Session session) {
        NamedSession {
            checkArgument(id > 0 && id <= session.lastUse(), "session %s, last used at %s", id, session.lastUse());
            checkArgument(session.sequence() >= 0, "session %s, sequence %s", id, session.sequence());
        }
    }

    private KvSnapshot() {}

    static Iterator<Bytes> write(KvState state) {
        Iterator<Bytes> header = Iterators.singletonIterator(encodeHeader(state));
        Iterator<Bytes> pairs = Iterators.transform(state.map().entrySet().iterator(), KvSnapshot::encodePair);
        Iterator<Bytes> sessions =
                Iterators.transform(state.sessions().byId().entrySet().iterator(), KvSnapshot::encodeSession);
        return new RecordPieces(Iterators.concat(header, pairs, sessions));
    }

    static KvState read(Iterator<Bytes> pieces) throws CodecException {
        TreeMap<Bytes, Stored> map = new TreeMap<>();
        TreeMap<Long, Session> byId = new TreeMap<>();
        Header header = scan(pieces, map::put, byId::put);
        Sessions sessions = Sessions.none(header.sessionsMax());
        for (Map.Entry<Long, Session> session : byId.entrySet()) {
            sessions = sessions.with(session.getKey(), session.getValue());
        }
        return new KvState(header.applied(), header.digest(), TreePMap.fromSortedMap(map), sessions);
    }

    /** Decodes only the header. */
    public static Header header(Iterator<Bytes> pieces) throws CodecException {
        return header(new PieceReader(pieces));
    }

    private static Header header(PieceReader in) throws CodecException {
        return Sealed.open(HEADER, in.next(), KvSnapshot::decodeHeader);
    }

    /** Verifies a snapshot, and passes its pairs and then its sessions to the callbacks, without keeping them in memory. */
    public static Header scan(
            Iterator<Bytes> pieces, BiConsumer<Bytes, Stored> pairs, BiConsumer<Long, Session> sessions)
            throws CodecException {
        PieceReader in = new PieceReader(pieces);
        Header header = header(in);
        Bytes lastKey = null;
        for (int i = 0; i < header.pairs(); i++) {
            Pair pair = Sealed.open(PAIR, in.next(), KvSnapshot::decodePair);
            check(lastKey == null || lastKey.compareTo(pair.key()) < 0, "a key is out of order");
            check(pair.stored().revision() <= header.applied(), "a key was set after the end");
            lastKey = pair.key();
            pairs.accept(pair.key(), pair.stored());
        }
        TreeSet<Long> lastUses = new TreeSet<>();
        long last = 0;
        for (int i = 0; i < header.sessions(); i++) {
            NamedSession named = Sealed.open(SESSION, in.next(), KvSnapshot::decodeSession);
            check(last < named.id(), "a session is out of order");
            check(named.session().lastUse() <= header.applied(), "a session was used after the end");
            check(lastUses.add(named.session().lastUse()), "one entry has used two sessions");
            last = named.id();
            sessions.accept(named.id(), named.session());
        }
        check(!in.hasNext(), "there is more after the last session");
        return header;
    }

    private static Bytes encodeHeader(KvState state) {
        ByteWriter out = Sealed.begin(HEADER);
        out.int64(state.applied());
        out.int64(state.digest());
        out.int32(state.sessions().max());
        out.int32(state.map().size());
        out.int32(state.sessions().size());
        return Sealed.seal(out);
    }

    private static Header decodeHeader(ByteReader in) throws CodecException {
        return new Header(
                in.int64("applied"),
                in.int64("digest"),
                in.int32("most sessions"),
                in.int32("pairs"),
                in.int32("sessions"));
    }

    private static Bytes encodePair(Map.Entry<Bytes, Stored> pair) {
        ByteWriter out = Sealed.begin(PAIR);
        out.bytes(pair.getKey());
        out.bytes(pair.getValue().value());
        out.int64(pair.getValue().revision());
        return Sealed.seal(out);
    }

    private static Pair decodePair(ByteReader in) throws CodecException {
        return new Pair(in.bytes("key"), new Stored(in.bytes("value"), in.int64("revision")));
    }

    private static Bytes encodeSession(Map.Entry<Long, Session> named) {
        Session session = named.getValue();
        ByteWriter out = Sealed.begin(SESSION);
        out.int64(named.getKey());
        out.int64(session.lastUse());
        out.int64(session.sequence());
        out.bytes(KvCodec.encode(session.result()));
        return Sealed.seal(out);
    }

    private static NamedSession decodeSession(ByteReader in) throws CodecException {
        long id = in.int64("session");
        long lastUse = in.int64("last use");
        long sequence = in.int64("sequence");
        Result result = KvCodec.decodeResult(in.bytes("result"));
        return new NamedSession(id, new Session(lastUse, sequence, result));
    }

    private static void check(boolean condition, String message) throws CodecException {
        if (!condition) {
            throw new CodecException(message);
        }
    }
}
