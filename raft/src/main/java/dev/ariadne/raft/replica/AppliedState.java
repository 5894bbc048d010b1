package dev.ariadne.raft.replica;

import com.google.common.collect.Iterables;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.node.DigestHistory;
import dev.ariadne.raft.replica.Sessions.Verdict;
import java.util.Iterator;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of a replica: the user's state machine and the {@link Sessions}. In format 0, entries and
 * snapshots contain only the user's bytes. From {@linkplain Formats format 1} on, an entry may be an {@link Envelope},
 * and a snapshot starts with the sessions.
 */
final class AppliedState<R extends @Nullable Object> {
    /**
     * The effect of an entry.
     *
     * @param header null if the entry has no request ID
     * @param fingerprint the {@link Envelope#fingerprint} of the command, if the entry has a request ID
     * @param result the result if the entry applied a command
     */
    record Outcome<R>(
            Envelope.@Nullable Header header,
            long fingerprint,
            Verdict verdict,
            @Nullable R result) {}

    private final ReplicatedState<R> state;
    private final ResultCodec<R> results;
    private final @Nullable LongSupplier digest;
    private final DigestHistory digests = new DigestHistory();
    private Sessions sessions = new Sessions();
    private EntryId last = EntryId.ZERO;
    private int format;

    AppliedState(ReplicatedState<R> state) {
        this(state, null);
    }

    /** @param digest returns the digest of the user's state, if it has one */
    AppliedState(ReplicatedState<R> state, @Nullable LongSupplier digest) {
        this.digest = digest;
        this.state = state;
        results = state.resultCodec();
    }

    boolean hasSessions() {
        return format >= Formats.SESSIONS;
    }

    Sessions sessions() {
        return sessions;
    }

    ResultCodec<R> results() {
        return results;
    }

    @Nullable
    DigestHistory digests() {
        return digest == null ? null : digests;
    }

    Outcome<R> apply(Entry entry) {
        Outcome<R> outcome = execute(entry);
        if (digest != null) {
            digests.applied(entry.index(), compute(digest));
        }
        return outcome;
    }

    private static long compute(LongSupplier digest) {
        try {
            return digest.getAsLong();
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    "the digest function threw " + e + "; correct or remove the function, and restart the node", e);
        }
    }

    private Outcome<R> execute(Entry entry) {
        last = entry.id();
        ConfChange change = entry.change();
        try {
            if (change != null) {
                AddressBook contacts = RecordCodec.decodeAddressBook(Bytes.copyOf(change.context()));
                format = Math.max(format, contacts.format());
                if (format >= Formats.PROTECTED_SESSIONS && !sessions.isProtected()) {
                    sessions.protect();
                }
                for (ConfChange.Single single : change.changes()) {
                    if (single.kind() == ConfChange.Kind.REMOVE && single.node() != null) {
                        sessions.memberRemoved(single.node().value());
                    }
                }
            }
            if (entry.data().isEmpty()) {
                return new Outcome<>(null, 0, Verdict.NEW, null);
            } else if (sessions.isProtected() && ClusterClock.Report.isIn(entry.data())) {
                sessions.advance(ClusterClock.Report.decode(entry.data()));
                return new Outcome<>(null, 0, Verdict.NEW, null);
            }
            return apply(hasSessions() ? Envelope.decode(entry.data()) : new Envelope(null, entry.data()));
        } catch (CodecException e) {
            throw new IllegalStateException("entry " + entry.id() + " is malformed: " + e.getMessage(), e);
        }
    }

    private Outcome<R> apply(Envelope envelope) {
        Envelope.Header header = envelope.header();
        long fingerprint = header == null ? 0 : Envelope.fingerprint(envelope.command());
        Verdict verdict = header == null ? Verdict.NEW : sessions.check(header, fingerprint);
        if (verdict != Verdict.NEW) {
            return new Outcome<>(header, fingerprint, verdict, null);
        }
        R result = state.apply(last.index(), envelope.command());
        if (header != null) {
            sessions.record(header, fingerprint, results.encode(result));
        }
        return new Outcome<>(header, fingerprint, verdict, result);
    }

    Iterable<Bytes> snapshot() {
        return hasSessions() ? Iterables.concat(sessions.snapshot(), state.snapshot()) : state.snapshot();
    }

    void restore(Snapshot snapshot, Iterator<Bytes> pieces) {
        last = snapshot.last();
        format = snapshot.addresses().format();
        try {
            sessions = hasSessions() ? Sessions.read(pieces, format >= Formats.PROTECTED_SESSIONS) : new Sessions();
        } catch (CodecException e) {
            throw new IllegalStateException("snapshot " + last + " is malformed: " + e.getMessage(), e);
        }
        state.restore(pieces);
        if (digest != null) {
            digests.restored(snapshot.index(), compute(digest));
        }
    }

    Backups.Contents backup(long clusterId, Configuration configuration, AddressBook addresses) {
        Snapshot metadata = new Snapshot(last, configuration, new AddressBook(addresses.contacts(), format));
        return new Backups.Contents(clusterId, metadata, snapshot());
    }
}
