package chain;

import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import java.io.IOException;
import java.util.TreeMap;

/** Owns the configuration. It grants leases, removes silent members, and appends returning nodes as the tail. */
public final class Master implements Booted {
    public static final int ID = 1;
    static final long LEASE = 400_000_000;
    static final long SILENCE = 600_000_000;

    private final Host host;
    private final Log log;
    private final long booted;
    private final TreeMap<Integer, Long> lastPing = new TreeMap<>();
    private final TreeMap<Integer, Long> syncedSince = new TreeMap<>();
    private Config config = Config.of(1, "2/0,3/0,4/0");
    private boolean saving;

    public Master(Host host) throws IOException {
        this.host = host;
        log = new Log(host);
        for (String record : log.recovered) {
            config = Config.of(Long.parseLong(record.split(" ", 2)[0]), record.split(" ", 2)[1]);
        }
        booted = host.now();
        tick();
    }

    private void tick() {
        host.after(50_000_000, this::tick);
        for (Config.Member member : config.members()) {
            boolean silent = host.now() - lastPing.getOrDefault(member.id(), booted) > SILENCE;
            if (silent && config.members().stream().anyMatch(other -> !other.equals(member) && synced(other))) {
                change(config.without(member.id()));
            }
        }
    }

    private boolean synced(Config.Member member) {
        return syncedSince.getOrDefault(member.id(), -1L) == member.since();
    }

    private void change(Config next) {
        if (!saving) {
            saving = true;
            log.replace(next.epoch() + " " + next.text(), () -> {
                saving = false;
                config = next;
            });
        }
    }

    /** The ping of a node contains the epoch of its last join. The ping of a client has no text. */
    @Override
    public void receive(int from, byte[] bytes) {
        Msg ping = Msg.of(bytes);
        if (!ping.text().isEmpty()) {
            lastPing.put(from, host.now());
            syncedSince.put(from, Long.parseLong(ping.text()));
            if (config.position(from) < 0 && config.members().stream().allMatch(this::synced)) {
                change(config.with(from));
            }
        }
        if (!saving) { // a response renews the lease, even of a member that is being removed
            new Msg(Msg.Kind.CONFIG, config.epoch(), ping.number(), config.text()).send(host, from);
        }
    }
}
