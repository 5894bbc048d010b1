package chain;

import static chain.Msg.Kind.ACK;
import static chain.Msg.Kind.CONFIG;
import static chain.Msg.Kind.ENTRY;
import static chain.Msg.Kind.NEED;
import static chain.Msg.Kind.PIECE;
import static chain.Msg.Kind.PING;
import static chain.Msg.Kind.RESULT;

import chain.State.Entry;
import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import java.io.IOException;
import java.util.ArrayDeque;

/**
 * A member of the chain. The head orders writes, each member syncs before it forwards, and the tail serves reads.
 *
 * <p>At each tick, a member reports its progress to its predecessor in a {@code NEED}. The predecessor resends the missing entries if it still has
 * them, and otherwise sends its state through a {@link Transfer}. No write commits until that transfer has ended.
 */
public final class Node implements Booted {
    private static final int COMPACT_EVERY = 16;

    /** The head ignores new writes while this much is pending. That bounds the memory, the disk's queue and each resend. */
    private static final int PENDING_CHARS_MAX = 4 << 20;

    /** The value of {@link #since} in a node that has no state. */
    private static final long NEVER = -1;

    private record Read(int client, long request, long seq, String value) {}

    private final Host host;
    private final Log log;
    private final Transfer transfer;
    private final ArrayDeque<Entry> pending = new ArrayDeque<>(); // not yet acknowledged by the tail
    private final ArrayDeque<Read> reads = new ArrayDeque<>(); // waiting for the disk
    private final ArrayDeque<Long> pings = new ArrayDeque<>(); // the times of this process's recent pings
    private Config config = Config.NONE;
    private State state = new State();
    private long since; // the epoch of the join to which the state belongs
    private long durable;
    private long committed;
    private long leaseUntil;
    private long charsUntilCompaction; // the log may grow by the size of its snapshot
    private boolean installing;

    public Node(Host host) throws IOException {
        this.host = host;
        transfer = new Transfer(host);
        log = new Log(host, this::recover);
        if (log.isNew) {
            since = NEVER;
        }
        durable = state.seq;
        leaseUntil = host.now();
        tick();
    }

    private void recover(String record) {
        if (record.startsWith("S ")) {
            String[] parts = record.split(" ", 3);
            since = Long.parseLong(parts[1]);
            state.add(parts[2]);
        } else {
            state.apply(Entry.of(record));
        }
    }

    private void tick() {
        host.after(100_000_000, this::tick);
        pings.removeIf(time -> host.now() - time > Master.LEASE);
        pings.add(host.now());
        new Msg(PING, config.epoch(), pings.getLast(), Long.toString(since)).send(host, Master.ID);
        if (synced()) {
            advance();
        }
        requestMissing();
    }

    private void requestMissing() {
        if (!installing) {
            send(-1, NEED, synced() ? state.seq : -1, transfer.request());
        }
    }

    private boolean synced() {
        int position = config.position(host.id());
        return position >= 0 && config.members().get(position).since() == since;
    }

    @Override
    public void receive(int from, byte[] bytes) {
        Msg m = Msg.of(bytes);
        if (m.kind() == CONFIG) {
            // A response to an earlier boot may be outdated, and its time has no meaning.
            if (m.epoch() >= config.epoch() && pings.contains(m.number())) {
                leaseUntil = m.number() + Master.LEASE;
                configure(Config.of(m.epoch(), m.text()));
            }
        } else if (m.epoch() == config.epoch() && m.epoch() > 0 && !installing) {
            if (m.kind() == PIECE) {
                if (!synced() || m.number() > state.seq) {
                    transfer.receive(m.number(), m.text(), this::requestMissing, this::install);
                }
            } else if (synced()) {
                serve(from, m);
            }
        }
    }

    private void configure(Config next) {
        if (next.epoch() == 0 && (since > 0 || state.seq > 0)) {
            throw host.halt("the master has lost its directory; restore it");
        } else if (next.epoch() > config.epoch()) {
            transfer.reset();
        }
        config = next;
        if (config.epoch() == 0 && config.position(host.id()) >= 0 && !synced() && !installing) {
            install(new State());
        }
    }

    private void serve(int from, Msg m) {
        switch (m.kind()) {
            case SWAP -> {
                State.Session last = state.sessions.get(from);
                if (last == null || m.number() > last.request()) {
                    if (pending.stream().mapToLong(Entry::chars).sum() < PENDING_CHARS_MAX) {
                        String[] pair = m.text().split(" ", -1);
                        accept(new Entry(state.seq + 1, from, m.number(), pair[0], pair[1]));
                    }
                } else if (last.seq() <= committed) {
                    respond(from);
                }
            }
            case GET -> {
                if (host.now() < leaseUntil) {
                    reads.removeIf(read -> read.client == from);
                    reads.add(new Read(from, m.number(), state.seq, state.get(m.text())));
                    advance();
                }
            }
            case ENTRY -> {
                if (m.number() == state.seq + 1) {
                    accept(Entry.of(m.text()));
                }
            }
            case ACK -> commit(m.number());
            case NEED -> supply(m.number(), m.text());
            default -> throw new IllegalArgumentException(m.toString());
        }
    }

    /** Helps a successor that has the entries up to {@code seq}, or no usable state if that is -1. */
    private void supply(long seq, String request) {
        transfer.releaseUpTo(seq);
        if (seq >= durable || (seq >= 0 && seq < committed)) {
            return; // the successor lacks nothing, or its message is outdated
        }
        if (seq >= 0 && !pending.isEmpty() && pending.peek().seq() <= seq + 1) {
            pending.stream()
                    .filter(entry -> entry.seq() > seq && entry.seq() <= durable)
                    .forEach(this::forward);
        } else if (transfer.hasSnapshotFor(request) || durable == state.seq) { // a snapshot must be durable
            transfer.respond(request, state, (number, text) -> send(1, PIECE, number, text));
        }
    }

    private void accept(Entry entry) {
        state.apply(entry);
        pending.add(entry);
        Runnable saved = () -> {
            durable = entry.seq();
            forward(entry);
            advance();
        };
        charsUntilCompaction -= entry.chars();
        if (entry.seq() % COMPACT_EVERY == 0 && charsUntilCompaction < 0) {
            save(state.snapshot(), since, saved);
        } else {
            log.append(entry.text(), saved);
        }
    }

    private void install(State whole) {
        long joined = config.members().get(config.position(host.id())).since();
        installing = true;
        save(whole.snapshot(), joined, () -> {
            installing = false;
            since = joined;
            state = whole;
            durable = whole.seq;
            pending.clear();
        });
    }

    /** Replaces the log. Only the last record names the join, so a part of a snapshot never counts as a state. */
    private void save(Snapshot snapshot, long joined, Runnable saved) {
        charsUntilCompaction = snapshot.chars();
        log.replace(
                snapshot.pieces().map(piece -> "S " + (piece.isLast() ? joined : NEVER) + " " + piece.items()), saved);
    }

    private void advance() {
        if (config.tail() == host.id() && synced() && !installing) {
            commit(durable);
        }
        while (!reads.isEmpty() && reads.peek().seq <= durable) {
            Read read = reads.poll();
            new Msg(RESULT, config.epoch(), read.request, read.value).send(host, read.client);
        }
    }

    private void commit(long seq) {
        committed = Math.max(committed, seq);
        while (!pending.isEmpty() && pending.peek().seq() <= committed) {
            Entry entry = pending.poll();
            if (config.head() == host.id() && state.sessions.get(entry.client()).seq() == entry.seq()) {
                respond(entry.client());
            }
        }
        send(-1, ACK, committed, "");
    }

    private void respond(int client) {
        State.Session session = state.sessions.get(client);
        new Msg(RESULT, config.epoch(), session.request(), session.result()).send(host, client);
    }

    private void forward(Entry entry) {
        send(1, ENTRY, entry.seq(), entry.text());
    }

    /** Sends to the successor (1) or the predecessor (-1), if there is one. */
    private void send(int direction, Msg.Kind kind, long number, String text) {
        int position = config.position(host.id());
        int peer = position < 0 ? 0 : config.at(position + direction);
        if (peer != 0) {
            new Msg(kind, config.epoch(), number, text).send(host, peer);
        }
    }
}
