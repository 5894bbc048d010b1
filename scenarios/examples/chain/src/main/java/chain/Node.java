package chain;

import static chain.Msg.Kind.ACK;
import static chain.Msg.Kind.CONFIG;
import static chain.Msg.Kind.ENTRY;
import static chain.Msg.Kind.NEED;
import static chain.Msg.Kind.PING;
import static chain.Msg.Kind.RESULT;
import static chain.Msg.Kind.SNAPSHOT;

import chain.State.Entry;
import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import java.io.IOException;
import java.util.ArrayDeque;

/** A member of the chain. The head orders writes, each member syncs before it forwards, and the tail serves reads. */
public final class Node implements Booted {
    private static final int COMPACT_EVERY = 16;

    private record Read(int client, long request, long seq, String value) {}

    private final Host host;
    private final Log log;
    private final ArrayDeque<Entry> pending = new ArrayDeque<>(); // not yet acknowledged by the tail
    private final ArrayDeque<Read> reads = new ArrayDeque<>(); // waiting for the disk
    private final ArrayDeque<Long> pings = new ArrayDeque<>(); // the times of this process's recent pings
    private Config config = Config.NONE;
    private State state = new State();
    private long since; // the epoch of the join to which the state belongs
    private long durable;
    private long committed;
    private long leaseUntil;
    private boolean installing;

    public Node(Host host) throws IOException {
        this.host = host;
        log = new Log(host);
        for (String record : log.recovered) {
            String[] parts = record.split(" ", 3);
            if (parts[0].equals("S")) {
                since = Long.parseLong(parts[1]);
                state = State.of(parts[2]);
            } else {
                state.apply(Entry.of(record));
            }
        }
        durable = state.seq;
        leaseUntil = host.now();
        tick();
    }

    private void tick() {
        host.after(100_000_000, this::tick);
        pings.removeIf(time -> host.now() - time > Master.LEASE);
        pings.add(host.now());
        new Msg(PING, config.epoch(), pings.getLast(), Long.toString(since)).send(host, Master.ID);
        if (synced()) {
            pending.stream().filter(entry -> entry.seq() <= durable).forEach(this::forward);
            advance();
        } else {
            send(-1, NEED, -1, "");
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
            if (m.epoch() >= config.epoch()) {
                config = Config.of(m.epoch(), m.text());
                if (pings.contains(m.number())) { // a time from an earlier boot has no meaning
                    leaseUntil = m.number() + Master.LEASE;
                }
            }
        } else if (m.epoch() == config.epoch() && !installing) {
            if (m.kind() == SNAPSHOT) {
                install(State.of(m.text()));
            } else if (synced()) {
                serve(from, m);
            }
        }
    }

    private void serve(int from, Msg m) {
        switch (m.kind()) {
            case SWAP -> {
                State.Session last = state.sessions.get(from);
                if (last == null || m.number() > last.request()) {
                    String[] pair = m.text().split(" ", -1);
                    accept(new Entry(state.seq + 1, from, m.number(), pair[0], pair[1]));
                } else if (last.seq() <= committed) {
                    respond(from);
                }
            }
            case GET -> {
                if (host.now() < leaseUntil) {
                    reads.add(new Read(from, m.number(), state.seq, state.get(m.text())));
                    advance();
                }
            }
            case ENTRY -> {
                if (m.number() == state.seq + 1) {
                    accept(Entry.of(m.text()));
                } else if (m.number() > state.seq) {
                    send(-1, NEED, state.seq, "");
                }
            }
            case ACK -> commit(m.number());
            case NEED -> {
                boolean inPending =
                        m.number() >= 0 && !pending.isEmpty() && pending.peek().seq() <= m.number() + 1;
                if (!inPending && durable == state.seq) {
                    send(1, SNAPSHOT, state.seq, state.text());
                }
            }
            default -> throw new IllegalArgumentException(m.toString());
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
        if (entry.seq() % COMPACT_EVERY == 0) {
            log.replace("S " + since + " " + state.text(), saved);
        } else {
            log.append(entry.text(), saved);
        }
    }

    private void install(State snapshot) {
        if (synced() && snapshot.seq <= state.seq) {
            return;
        }
        long joined = config.members().get(config.position(host.id())).since();
        installing = true;
        log.replace("S " + joined + " " + snapshot.text(), () -> {
            installing = false;
            since = joined;
            state = snapshot;
            durable = snapshot.seq;
            pending.clear();
        });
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
