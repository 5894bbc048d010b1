package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The faults that {@code Sim.run} injects while clients are active. Instances are immutable.
 *
 * <pre>{@code
 * sim.run(Faults.of(CRASH, PARTITION, PAUSE).during(Duration.ofSeconds(20)));
 * }</pre>
 *
 * <p>Process and disk faults hit servers. Network faults also hit the links between servers and clients, and {@code PAUSE} also hits the clients
 * if they run on several machines. A kind that cannot occur on the test's machines is an error.
 */
public final class Faults {
    private static final Duration DEFAULT_WINDOW = Duration.ofSeconds(30);
    private static final Duration DEFAULT_OUTAGE_MAX = Duration.ofSeconds(10);

    /** The longest outage of the sweep, which it needs only for a timeout of that length. */
    private static final Duration SWEPT_OUTAGE_MAX = Duration.ofMinutes(15);

    private List<FaultKind> kinds = List.of();
    private Map<String, CustomFault> custom = new LinkedHashMap<>();
    private Map<String, IntSupplier> roles = new LinkedHashMap<>();
    private List<Machine> victims = List.of();
    private @Nullable Duration window;
    private @Nullable Duration outageMax;
    private @Nullable Duration interval;

    /** Whether the usual kinds, except those that are excluded, have yet to be added. */
    private boolean isUsual;

    /** The usual faults once a server has written a file, if these faults lack their kinds. */
    private @Nullable Faults withFiles;

    private List<FaultKind> excluded = List.of();
    private List<FaultKind> implied = List.of();
    private boolean isSwarm;
    private boolean coversStartup;
    private List<Rollout> rollouts = new ArrayList<>();

    /** A rolling upgrade that the test has requested. */
    record Rollout(List<Machine> servers, Function<Machine, JavaProgram> next, boolean rollsBack) {}

    private Faults() {}

    /**
     * Returns faults of the given kinds. Without arguments, it is a starting point for {@link #plus}.
     *
     * <p>A request for more than half of all kinds, such as {@code FaultKind.values()}, omits {@code NEW_ADDRESS}, because a correct system may rely on
     * fixed addresses. Add that kind with {@link #and}.
     */
    public static Faults of(FaultKind... kinds) {
        return new Faults().and(kinds);
    }

    /**
     * Returns the faults that a system meets in ordinary operation. Servers get {@code CRASH}. If the test has several machines, it also gets
     * {@code STOP}, {@code PAUSE}, {@code PARTITION}, {@code RESET}, {@code LATE_DELIVERY} and {@code BLACK_HOLE}. If it has an embedded workload, or as soon
     * as one of its own servers has written a file, it also gets {@code POWER_LOSS}, {@code CRASH_IN_CALL}, {@code WRITE_FAILURE}, {@code SYNC_FAILURE}
     * and {@code DISK_FULL}. An event-driven program counts as a machine. A test that has only such programs gets {@code NETWORK} instead of {@code
     * BLACK_HOLE}. Later releases may add kinds.
     */
    public static Faults usual() {
        Faults faults = new Faults();
        faults.isUsual = true;
        return faults;
    }

    /** Adds kinds of faults. Like {@link #of}, it omits {@code NEW_ADDRESS} from a list of more than half of all kinds. */
    public Faults and(FaultKind... more) {
        Stream<FaultKind> added = FaultKind.requestedBy(List.of(more));
        return with(copy ->
                copy.kinds = Stream.concat(kinds.stream(), added).distinct().toList());
    }

    /** Removes kinds of faults, such as those of {@link #usual} that the system is not meant to tolerate. */
    public Faults without(FaultKind... unwanted) {
        return with(copy -> {
            copy.excluded =
                    Stream.concat(excluded.stream(), Stream.of(unwanted)).toList();
            copy.kinds = kinds.stream()
                    .filter(kind -> !List.of(unwanted).contains(kind))
                    .toList();
        });
    }

    /** Returns these faults with the usual kinds for the parts that a test uses, if it has requested them. */
    Faults resolved(boolean usesNetwork, boolean usesDisk) {
        if (!isUsual) {
            return this;
        }
        FaultKind[] usual = KindInfo.all().stream()
                .filter(row -> switch (row.usual()) {
                    case ALWAYS -> true;
                    case WITH_PEERS -> usesNetwork;
                    case WITH_FILES -> usesDisk;
                    case NEVER -> false;
                })
                .map(KindInfo::kind)
                .filter(kind -> !excluded.contains(kind))
                .toArray(FaultKind[]::new);
        return and(usual).with(copy -> {
            copy.isUsual = false;
            copy.withFiles = usesDisk ? null : resolved(usesNetwork, /* usesDisk= */ true);
        });
    }

    /** Returns the faults that replace these {@linkplain #resolved resolved} ones when a server writes its first file. */
    Faults withFiles() {
        return withFiles == null ? this : withFiles;
    }

    /** Adapts the usual kinds to programs that send datagrams. They have no connection to lose, and no TCP hides the network's faults from them. */
    Faults forDatagrams(boolean degradesLinks) {
        if (!isUsual) {
            return this;
        }
        List<FaultKind> added =
                degradesLinks && !excluded.contains(FaultKind.NETWORK) && !kinds.contains(FaultKind.NETWORK)
                        ? List.of(FaultKind.NETWORK)
                        : List.of();
        return and(added.toArray(FaultKind[]::new)).with(copy -> {
            copy.implied = added;
            copy.excluded = Stream.concat(excluded.stream(), Stream.of(FaultKind.BLACK_HOLE))
                    .toList();
        });
    }

    /** Returns the kinds that are usual only for this test. */
    List<FaultKind> implied() {
        return implied;
    }

    /** Limits the time in which faults begin, counted from the start of the clients. The default is 30 seconds. */
    public Faults during(Duration time) {
        return with(copy -> copy.window = positive("during", time));
    }

    /**
     * Sets the longest crash, pause or partition. If that is longer than the {@linkplain #during fault window}, the clients keep working until
     * the outages have ended. By default, random faults last up to half of the window, but at most 10 seconds. Unless the test calls this method or
     * {@code during}, the sweep also tries outages of several minutes.
     */
    public Faults lasting(Duration atMost) {
        return with(copy -> copy.outageMax = positive("lasting", atMost));
    }

    /** Sets the mean time between two faults. By default, the seed chooses it, and the clients' requests trigger additional faults. */
    public Faults every(Duration mean) {
        return with(copy -> copy.interval = positive("every", mean));
    }

    /** Gives each seed a random subset of the kinds. With many kinds, this finds bugs that appear only if no other fault interferes. */
    public Faults swarm() {
        return with(copy -> copy.isSwarm = true);
    }

    /**
     * Also injects the faults while a server starts a program for the first time: in its first start, after {@link Machine#restartWith}, and in a
     * rolling upgrade. The server's own file changes and requests trigger these faults. Do not wait for the server before {@code Sim.run}.
     */
    public Faults duringStartup() {
        return with(copy -> copy.coversStartup = true);
    }

    /**
     * Restarts the servers with another program, one at a time. The seed chooses the order and the timing, and each restart waits until all the
     * servers are ready. The upgrade is complete when {@code Sim.run} returns. Several rollouts run in the order in which they were added.
     */
    public Faults rollingUpgrade(List<Machine> servers, JavaProgram next) {
        return rollingUpgrade(servers, server -> next);
    }

    /** Adds a {@linkplain #rollingUpgrade(List, JavaProgram) rolling upgrade} to a program that depends on the server. */
    public Faults rollingUpgrade(List<Machine> servers, Function<Machine, JavaProgram> next) {
        return plus(new Rollout(List.copyOf(servers), next, false));
    }

    /** {@linkplain #rollingUpgrade(List, JavaProgram) Upgrades} a random number of the servers, and then restores their previous programs. */
    public Faults rollingUpgradeAndRollback(List<Machine> servers, JavaProgram next) {
        return rollingUpgradeAndRollback(servers, server -> next);
    }

    /** Adds an {@linkplain #rollingUpgradeAndRollback(List, JavaProgram) upgrade and rollback} with a program that depends on the server. */
    public Faults rollingUpgradeAndRollback(List<Machine> servers, Function<Machine, JavaProgram> next) {
        return plus(new Rollout(List.copyOf(servers), next, true));
    }

    private Faults plus(Rollout rollout) {
        checkArgument(!rollout.servers().isEmpty(), "A rolling upgrade needs at least one server.");
        return with(copy -> copy.rollouts.add(rollout));
    }

    /** Aims the faults at the given machines instead of all servers. No other client is then paused. A client can be paused, slowed or disconnected, but not crashed. */
    public Faults on(Machine... machines) {
        return on(List.of(machines));
    }

    /** Aims the faults at the given machines; see {@link #on(Machine...)}. */
    public Faults on(List<Machine> machines) {
        checkArgument(!machines.isEmpty(), "Faults.on needs at least one machine");
        return with(copy -> copy.victims = machines.stream().distinct().toList());
    }

    /**
     * Names a role, such as the leader, for {@link FaultKind#ISOLATION} and {@link FaultKind#HANG}.
     *
     * @param holder returns the machine that has the role when the fault begins, or null if no machine has the role
     */
    public Faults targeting(String role, Supplier<@Nullable Machine> holder) {
        return targeting(role, () -> {
            Machine machine = holder.get();
            return machine == null ? -1 : machine.id();
        });
    }

    /**
     * Names a {@linkplain #targeting(String, Supplier) role} of an event-driven program.
     *
     * @param holder returns the ID of the process that has the role, or a number that is not an ID, such as −1
     */
    public Faults targeting(String role, IntSupplier holder) {
        Plan.checkWord(role);
        return with(copy -> copy.roles.put(role, holder));
    }

    /**
     * Adds a fault of your own, which is generated, saved in plans and shrunk like the others.
     *
     * @param name consists of letters, digits, '.', '_' and '-'
     * @param action receives a random server. It runs outside the machines and must not block; for blocking code, it can add a client.
     */
    public Faults plus(String name, Consumer<Machine> action) {
        return plus(name, action, machine -> {});
    }

    /** Adds a fault of your own that lasts a random time. {@code end} runs when that time is over, or when all faults end. */
    public Faults plus(String name, Consumer<Machine> begin, Consumer<Machine> end) {
        return plus(name, new CustomFault.OfServer(begin, end));
    }

    /** Adds {@linkplain #plus(String, Consumer) a fault of your own} for event-driven programs. The action receives the ID of a random process. */
    public Faults plusOnProcess(String name, IntConsumer action) {
        return plusOnProcess(name, action, id -> {});
    }

    /** Adds a fault for event-driven programs that lasts a random time. {@code end} runs when that time is over, or when all faults end. */
    public Faults plusOnProcess(String name, IntConsumer begin, IntConsumer end) {
        return plus(name, new CustomFault.OfProgram(begin, end));
    }

    /** Adds a fault that a machine defines. It always hits that machine, even if {@link #on} names others. */
    public Faults plus(MachineFault fault) {
        return plus(fault.name(), new CustomFault.OfOneMachine(fault));
    }

    private Faults plus(String name, CustomFault fault) {
        Plan.checkWord(name);
        checkArgument(!names().contains(name), "There is already a fault named %s. Choose another name.", name);
        return with(copy -> copy.custom.put(name, fault));
    }

    private Faults with(Consumer<Faults> change) {
        Faults copy = new Faults();
        copy.kinds = kinds;
        copy.custom = new LinkedHashMap<>(custom);
        copy.roles = new LinkedHashMap<>(roles);
        copy.victims = victims;
        copy.window = window;
        copy.outageMax = outageMax;
        copy.interval = interval;
        copy.isUsual = isUsual;
        copy.withFiles = withFiles;
        copy.excluded = excluded;
        copy.implied = implied;
        copy.isSwarm = isSwarm;
        copy.coversStartup = coversStartup;
        copy.rollouts = new ArrayList<>(rollouts);
        change.accept(copy);
        return copy;
    }

    private static Duration positive(String method, Duration time) {
        checkArgument(
                time.compareTo(Duration.ofMillis(1)) >= 0, "Faults.%s needs at least 1 ms, but got %s", method, time);
        checkArgument(time.toDays() < 365, "Faults.%s needs less than a year, but got %s", method, time);
        return time;
    }

    /** Returns the names of the built-in kinds, followed by those of the custom faults. */
    List<String> names() {
        List<String> names = new ArrayList<>();
        kinds.forEach(kind -> names.add(kind.name()));
        names.addAll(custom.keySet());
        return names;
    }

    List<FaultKind> kinds() {
        return kinds;
    }

    Map<String, CustomFault> custom() {
        return custom;
    }

    Map<String, IntSupplier> roles() {
        return roles;
    }

    /** Returns the machines given to {@link #on}, or an empty list. */
    List<Machine> victims() {
        return victims;
    }

    long windowNanos() {
        return (window == null ? DEFAULT_WINDOW : window).toNanos();
    }

    long outageMaxNanos() {
        return outageMax != null ? outageMax.toNanos() : Math.min(windowNanos() / 2, DEFAULT_OUTAGE_MAX.toNanos());
    }

    boolean hasExplicitWindow() {
        return window != null;
    }

    boolean hasExplicitOutages() {
        return outageMax != null;
    }

    /** Returns whether overlapping faults must not add up to more than {@link #lasting}. A rate that makes them overlap lifts that limit. */
    boolean limitsOverlaps() {
        return outageMax != null && (interval == null || interval.compareTo(outageMax) >= 0);
    }

    FaultSpace.Timing timing() {
        return new FaultSpace.Timing(
                windowNanos(),
                outageMaxNanos(),
                window == null && outageMax == null ? SWEPT_OUTAGE_MAX.toNanos() : outageMaxNanos(),
                interval == null ? windowNanos() / 10 : interval.toNanos(),
                window == null || outageMax != null);
    }

    @Nullable
    Duration interval() {
        return interval;
    }

    boolean coversStartup() {
        return coversStartup;
    }

    List<Rollout> rollouts() {
        return rollouts;
    }

    boolean isSwarm() {
        return isSwarm;
    }
}
