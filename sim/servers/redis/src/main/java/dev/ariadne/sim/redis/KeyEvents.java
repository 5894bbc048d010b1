package dev.ariadne.sim.redis;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.time.Clock;
import dev.ariadne.sim.redis.common.Command;
import dev.ariadne.sim.redis.common.Leases;
import dev.ariadne.sim.redis.common.Leases.Request;
import dev.ariadne.sim.redis.common.RespBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The file to which {@code key-events.c} writes during one boot of a server. It passes each event to the leases, with the command that caused it. */
final class KeyEvents extends Description {
    private static final Set<String> REMOVALS = Set.of("del", "expired");
    private static final Set<String> RESETS = Set.of("set", "persist", "rename_from", "move_from", "evicted");
    private static final Set<String> FLUSHES = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB");

    private final Sim sim;
    private final Clock clock;
    private final long bootedAt;

    /** Supplies the leases if the run is traced and the server is the primary, and otherwise null. */
    private final Supplier<@Nullable Leases> leases;

    private final RespBuffer events = new RespBuffer();

    /** The database and the name of each key that has a time to live. */
    private final Set<List<String>> expiring = new HashSet<>();

    /** The commands that the server has read last. It executes all of them before it reads or writes again. */
    private final List<Request> requests = new ArrayList<>();

    private boolean hasStarted;

    KeyEvents(Sim sim, Clock clock, Supplier<@Nullable Leases> leases) {
        super(OpenFlags.O_WRONLY);
        this.sim = sim;
        this.clock = clock;
        this.leases = leases;
        bootedAt = sim.world().now();
    }

    @Override
    public int events() {
        return OUT;
    }

    @Override
    public int write(byte[] data) {
        if (sim.world().trace().keepsActivities()) {
            events.append(data, data.length);
            for (Command event = events.nextCommand(); event != null; event = events.nextCommand()) {
                handle(event.word(0), List.of(event.word(1), event.word(2)), event.word(3));
            }
        }
        return data.length;
    }

    private void handle(String event, List<String> key, String expiry) {
        if (event.equals("started")) {
            hasStarted = true;
            continueLeases(bootedAt, "a restart");
        } else if (event.equals("expire")) {
            expiring.add(key);
            update(causeOf(key, ".*EXPIRE.*|P?SET(EX)?|GETEX"), key, "PEXPIREAT", expiry);
        } else if (REMOVALS.contains(event) || RESETS.contains(event)) {
            expiring.remove(key);
            Request cause = event.equals("del") ? causeOf(key, ".*DEL.*|UNLINK|.*REM") : null;
            update(cause, key, REMOVALS.contains(event) ? "DEL" : "PERSIST");
        }
    }

    /** Ends the leases that this server does not have. */
    void continueLeases(long time, String event) {
        Leases current = leases.get();
        if (current != null && hasStarted) {
            current.keepOnly(expiring, time, event);
        }
    }

    private @Nullable Request causeOf(List<String> key, String commandNames) {
        return requests.stream()
                .filter(request -> request.command().words().contains(key.get(1))
                        && (request.command().isScript()
                                || request.command().name().matches(commandNames)))
                .findFirst()
                .orElse(null);
    }

    private void update(@Nullable Request cause, List<String> key, String name, String... arguments) {
        List<String> words = new ArrayList<>(List.of(name, key.get(1)));
        words.addAll(List.of(arguments));
        update(cause, List.of(Command.of("SELECT", key.get(0)), new Command(new byte[0], words)));
    }

    private void update(@Nullable Request cause, List<Command> writes) {
        Leases current = leases.get();
        if (current != null && hasStarted) {
            current.update(cause, writes, sim.world().now(), (clock.now() + clock.epochOffset()) / 1_000);
        }
    }

    /** Must be called for each command that the server has read. */
    void received(Request request) {
        requests.add(request);
    }

    /** Must be called whenever the server reads or writes a connection, before {@link #received}. */
    void commandsAreExecuted() {
        for (Request request : requests) {
            update(request, FLUSHES.contains(request.command().name()) ? List.of(request.command()) : List.of());
        }
        requests.clear();
    }
}
