package chain;

import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import java.io.IOException;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Owns the configuration. It grants leases, removes silent members, appends returning nodes as the tail, and numbers the sessions of clients.
 *
 * <p>A new chain is in epoch 0, in which the members create their empty states. A member that has no state in a later epoch has lost its directory,
 * and must copy the state of another member. The master itself must keep its directory.
 */
public final class Master implements Booted {
    public static final int ID = 1;
    static final long LEASE = 400_000_000;
    static final long SILENCE = 600_000_000;

    private final Host host;
    private final Log log;
    private final long booted;
    private final TreeMap<Integer, Long> lastPing = new TreeMap<>();
    private final TreeMap<Integer, Long> syncedSince = new TreeMap<>();
    private final Set<Integer> opening = new TreeSet<>(); // the clients whose sessions are being saved
    private Config config = Config.of(1, "2/0,3/0,4/0");
    private Config latest; // differs from config while it is being saved
    private long sessions = 1 << 30; // for a log without a count, whose clients have used their incarnations
    private boolean saving;

    public Master(Host host) throws IOException {
        this.host = host;
        log = new Log(host, this::recover);
        if (log.isNew) {
            config = new Config(0, config.members());
            sessions = 0;
        }
        latest = config;
        booted = host.now();
        tick();
    }

    private void recover(String record) {
        String[] parts = record.split(" ", -1);
        config = Config.of(Long.parseLong(parts[0]), parts[1]);
        if (parts.length > 2) {
            sessions = Long.parseLong(parts[2]);
        }
    }

    private void tick() {
        host.after(50_000_000, this::tick);
        if (config.epoch() == 0 && config.members().stream().allMatch(this::synced)) {
            change(new Config(1, config.members()));
        }
        for (Config.Member member : config.members()) {
            if (silent(member) && config.members().stream().anyMatch(other -> !silent(other) && synced(other))) {
                change(config.without(member.id()));
            }
        }
    }

    private boolean silent(Config.Member member) {
        return host.now() - lastPing.getOrDefault(member.id(), booted) > SILENCE;
    }

    private boolean synced(Config.Member member) {
        return syncedSince.getOrDefault(member.id(), -1L) == member.since();
    }

    private void change(Config next) {
        if (!saving) {
            saving = true;
            latest = next;
            save(() -> {
                saving = false;
                config = next;
            });
        }
    }

    private void save(Runnable durable) {
        log.replace(Stream.of(latest.epoch() + " " + latest.text() + " " + sessions), durable);
    }

    @Override
    public void receive(int from, byte[] bytes) {
        Msg m = Msg.of(bytes);
        if (m.kind() == Msg.Kind.PING) {
            ping(from, m);
        } else if (m.kind() == Msg.Kind.OPEN && opening.add(from)) {
            Msg response = new Msg(Msg.Kind.SESSION, 0, m.number(), Long.toString(++sessions));
            save(() -> {
                opening.remove(from);
                response.send(host, from);
            });
        }
    }

    /** The ping of a node contains the epoch of its last join. The ping of a client has no text. */
    private void ping(int from, Msg ping) {
        if (!ping.text().isEmpty()) {
            syncedSince.put(from, Long.parseLong(ping.text()));
            if (config.epoch() > 0
                    && from == config.head()
                    && !synced(config.members().get(0))) {
                return; // a head without a state has no predecessor to copy, so it counts as silent and rejoins
            }
            lastPing.put(from, host.now());
            if (config.position(from) < 0 && config.members().stream().allMatch(this::synced)) {
                change(config.with(from));
            }
        }
        if (!saving) { // a response renews the lease, even of a member that is being removed
            new Msg(Msg.Kind.CONFIG, config.epoch(), ping.number(), config.text()).send(host, from);
        }
    }
}
