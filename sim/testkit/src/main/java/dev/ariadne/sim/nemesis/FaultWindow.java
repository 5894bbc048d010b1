package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the {@link Faults} of one {@code Sim.run} begin. This class is internal.
 *
 * <p>The time that the clients will need is not known in advance, and can be milliseconds or minutes. So there are two triggers. A timer
 * spreads faults over the whole window. A request counter starts a fault shortly after a client's request, while that request is in
 * flight. The number of requests between two such faults doubles each time, so that short and long workloads both get a few of them.
 *
 * <p>If the faults can hit event-driven programs, the {@link Adversary} replaces the timer.
 *
 * <p>The plan records each fault with its absolute time. A replay hands the faults to the nemesis at the same moments as the original run.
 */
@Internal
public final class FaultWindow {
    /** An extended window closes after this time without a fault. A restarted process may have to wait until its earlier sessions have expired. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final Duration PATIENCE_AFTER_CRASH = Duration.ofMinutes(1);

    /** The first request that triggers a fault is one of the first 2^n requests, where n is a random number below this constant. */
    private static final int FIRST_REQUEST_OCTAVES = 7;

    /** A fault begins up to 10 µs times 2^n after its request, where n is a random number below this constant. */
    private static final int DELAY_OCTAVES = 11;

    private final World world;
    private final Supervisor supervisor;
    private final Nemesis nemesis;
    private final StepNemesis atSteps;
    private Faults faults;
    private final boolean isStartup;
    private BooleanSupplier hasFiles = () -> false;
    private final FaultScope scope;
    private final FaultGenerator generator;
    private final Consumer<TimedFault> onBegin;
    private final Draws draws;
    private final long endNanos;

    /** The fault kinds of this seed. They are used in rotation, so that each kind occurs early in the run. */
    private final List<String> rotation = new ArrayList<>();

    private List<String> omittedKinds = List.of();
    private BooleanSupplier isActive = () -> false;
    private final List<Machine> machines;
    private @Nullable StartupFaults startup;
    private @Nullable Rollouts rollouts;
    private @Nullable FaultSeries series;
    private @Nullable ClientPauses clientPauses;
    private @Nullable StatementResets statementResets;
    private boolean isExtended;
    /** Whether the rotation has a random subset of the kinds. */
    private boolean isSwarm;

    /** The time at which the outages so far end, and the time at which the system should have recovered from them. Both need an overrun. */
    private long outagesEnd;

    private long recoveryEnd;
    private long generatesFrom = Long.MAX_VALUE;
    private boolean isOpen = true;
    private int generated;
    private long requestInterval;
    private long requestsUntilFault = Long.MAX_VALUE;

    /**
     * Opens a window at the current time.
     *
     * @param machines all machines of the run
     * @param clients the machines whose client code runs in this window
     * @param isStartup whether the window covers the first start of the servers
     * @param onBegin receives each fault when it begins
     * @throws IllegalArgumentException if a kind cannot occur
     */
    public FaultWindow(
            World world,
            Supervisor supervisor,
            Nemesis nemesis,
            Faults faults,
            List<Machine> machines,
            List<Machine> clients,
            boolean isStartup,
            Consumer<TimedFault> onBegin) {
        this.isStartup = isStartup;
        this.world = world;
        this.supervisor = supervisor;
        this.nemesis = nemesis;
        this.faults = faults;
        this.onBegin = onBegin;
        this.machines = List.copyOf(machines);
        supervisor.exposed().stream()
                .filter(id -> machines.stream().noneMatch(machine -> machine.id() == id))
                .forEach(nemesis::watchProgram);
        scope = scope(supervisor, faults, clients, nemesis.clientPrograms());
        generator = new FaultGenerator(faults, scope);
        generator.checkKinds();
        atSteps = Objects.requireNonNull(nemesis.atSteps());
        atSteps.openWindow(scope, onBegin);
        nemesis.diskCalls().open(world.now(), generator.crashable());
        draws = world.draws("faults.window", world.now());
        endNanos = world.now() + faults.windowNanos();
        faults.names().forEach(nemesis.counts()::request);
        faults.implied().forEach(kind -> nemesis.counts().markImplied(kind.name()));
        faults.custom().forEach((name, custom) -> nemesis.custom().define(name, custom, machines));
        if (!faults.roles().isEmpty()) {
            nemesis.resolveWith(this::holderOf);
        }
        if (faults.coversStartup()) {
            nemesis.counts().request(StartupFaults.KIND);
            startup = new StartupFaults(world, generator, world.draws("faults.startup", world.now()));
            for (Machine machine : machines) {
                nemesis.deployments().watchStartup(machine);
                Services.onStartupEvent(
                        machine, (incarnation, event, nanos) -> startupEvent(machine.id(), incarnation, event, nanos));
            }
        }
    }

    /** Returns whether the test has called {@link Faults#duringStartup}. */
    public static boolean coversStartup(Faults faults) {
        return faults.coversStartup();
    }

    /** Returns whether the faults can give a server a new process. */
    public static boolean canRestart(Faults faults, Machine server) {
        Set<FaultKind> restarts = EnumSet.of(
                FaultKind.CRASH,
                FaultKind.CRASH_IN_CALL,
                FaultKind.CRASH_IN_RECOVERY,
                FaultKind.KILL,
                FaultKind.NEW_ADDRESS,
                FaultKind.STOP,
                FaultKind.POWER_LOSS,
                FaultKind.ROLLING_RESTART);
        return (faults.kinds().stream().anyMatch(restarts::contains)
                        && (faults.victims().isEmpty() || faults.victims().contains(server)))
                || faults.rollouts().stream()
                        .anyMatch(rollout -> rollout.servers().contains(server));
    }

    /** Chooses the kinds of {@link Faults#usual}. */
    public static Faults resolve(Faults faults, boolean usesNetwork, boolean usesDisk) {
        return faults.resolved(usesNetwork, usesDisk);
    }

    /** Adapts the usual kinds to a test that has only event-driven programs. Call it before {@link #resolve}. */
    public static Faults forDatagrams(Faults faults, boolean degradesLinks) {
        return faults.forDatagrams(degradesLinks);
    }

    /** Returns whether a plan line waits for a rollout or for an event of a starting server. Only a window can inject such a line. */
    public static boolean isDeploymentLine(TimedFault line) {
        return line.fault() instanceof Fault.Deploy || line.fault() instanceof Fault.AtStep;
    }

    /** Adds the usual kinds for files once the condition holds. Call it after the window has been added to the history. */
    public void watchFiles(BooleanSupplier condition) {
        hasFiles = condition;
    }

    /** This check needs no event and no random number, so it does not affect a run without files. */
    private void checkFiles() {
        if (isOpen && !faults.equals(faults.withFiles()) && hasFiles.getAsBoolean()) {
            addFileKinds();
        }
    }

    /** Adds the kinds that {@link #resolve} has omitted because no server had written a file. */
    public void addFileKinds() {
        Faults before = faults;
        faults = faults.withFiles();
        generator.widen(faults);
        faults.names().forEach(nemesis.counts()::request);
        nemesis.history().widenLastWindow(space());
        if (!rotation.isEmpty()) {
            // A seed that has only a share of the other kinds gets the same share of the new ones.
            double share = (double) rotation.size() / before.names().size();
            Draws places = world.draws("faults.files", world.now());
            for (FaultKind kind : faults.kinds()) {
                if (!before.kinds().contains(kind)
                        && generator.canOccur(kind)
                        && (omittedKinds.isEmpty() || !FaultGenerator.endsProcess(kind))
                        && (!isSwarm || places.chance(share))) {
                    rotation.add(places.nextInt(rotation.size() + 1), kind.name());
                }
            }
        }
    }

    private void startupEvent(int node, int incarnation, String event, long nanos) {
        checkFiles();
        if (startup != null) {
            startup.after(node, incarnation, event, world.now() >= generatesFrom)
                    .ifPresent(line -> world.schedule(nanos, () -> {
                        if (isOpen) {
                            onBegin.accept(line);
                            nemesis.schedule(StartupFaults.KIND, new TimedFault(nanos, line.fault()));
                        }
                    }));
        }
    }

    /** Makes this window run the rolling upgrades, if the test has requested any. Call it before {@link #replay}. */
    public void addRollouts() {
        if (!faults.rollouts().isEmpty()) {
            rollouts = new Rollouts(world, nemesis, faults, onBegin, node -> {
                if (startup != null) {
                    startup.deployed(node);
                }
            });
        }
    }

    /** Returns whether a rolling upgrade is unfinished. It continues after the window has closed. */
    public boolean isRollingOut() {
        return rollouts != null && !rollouts.isFinished();
    }

    /** Generates faults only at the events of starting servers, from the given time on. */
    public void generateAtStartupFrom(long time) {
        generatesFrom = time;
    }

    private static FaultScope scope(
            Supervisor supervisor, Faults faults, List<Machine> clientMachines, List<Integer> clientPrograms) {
        List<Integer> servers = supervisor.exposed().stream()
                .filter(id -> supervisor.process(id).state() != SimProcess.State.DOWN)
                .toList();
        List<Integer> clients = clientMachines.stream().map(Machine::id).toList();
        for (Machine victim : faults.victims()) {
            checkArgument(
                    servers.contains(victim.id()) || clients.contains(victim.id()),
                    "Faults.on names %s, which is neither a running server nor a client of this sim.run.",
                    victim.name());
        }
        List<Integer> victims = faults.victims().stream().map(Machine::id).toList();
        // The pause of a client matters if another client can take over its lease. It only delays a client that is
        // alone.
        List<Integer> pausable = victims.isEmpty() && clients.size() > 1 ? clients : List.of();
        List<Integer> programs = servers.stream()
                .filter(id -> victims.isEmpty() && supervisor.process(id).isEventDriven())
                .toList();
        return new FaultScope(
                servers,
                Stream.concat(clients.stream(), clientPrograms.stream()).toList(),
                victims.isEmpty() ? servers : victims,
                pausable,
                supervisor.exposed(),
                programs);
    }

    private OptionalInt holderOf(String role) {
        int holder = faults.roles().getOrDefault(role, () -> -1).getAsInt();
        return supervisor.processes().stream()
                .mapToInt(SimProcess::id)
                .filter(id -> id == holder)
                .findFirst();
    }

    /** Returns the time after which no fault begins. */
    public long endNanos() {
        return endNanos;
    }

    /** Returns the faults that this window permits. */
    public FaultSpace space() {
        return spaceOf(faults);
    }

    /** Returns the faults that this window permits once a server has written a file. */
    public FaultSpace spaceWithFiles() {
        return spaceOf(faults.withFiles());
    }

    private FaultSpace spaceOf(Faults permitted) {
        SortedMap<String, Integer> customMachines = new TreeMap<>();
        faults.custom().forEach((name, custom) -> {
            if (custom instanceof CustomFault.OfOneMachine own) {
                customMachines.put(name, own.fault().machine().id());
            }
        });
        return new FaultSpace(
                // The sweep sees only the steps of machines.
                permitted.names().stream()
                        .filter(name -> !(faults.custom().get(name) instanceof CustomFault.OfProgram))
                        .toList(),
                faults.custom().keySet().stream()
                        .filter(name -> !(faults.custom().get(name) instanceof CustomFault.OfProgram))
                        .toList(),
                customMachines,
                scope.servers(),
                scope.clients(),
                scope.victims(),
                scope.pausableClients(),
                scope.coversAll(generator.crashable()),
                isStartup,
                faults.timing());
    }

    /** Returns the machines at whose steps a fault can begin. */
    public List<Integer> watchedMachines() {
        return Stream.concat(scope.victims().stream(), scope.clients().stream()).toList();
    }

    /** Returns whether the test has requested outages that do not fit into the window. */
    public boolean isShorterThanOutages() {
        return faults.outageMaxNanos() > faults.windowNanos();
    }

    public boolean hasExplicitOutages() {
        return faults.hasExplicitOutages();
    }

    /** Lets outages outlast the window, unless the test has set only the window's length. Returns whether they may. */
    public boolean allowOverrun() {
        if (faults.timing().mayOverrun()) {
            atSteps.expireAt(faults.hasExplicitWindow() ? endNanos : Long.MAX_VALUE);
            nemesis.history().listen(begun -> {
                if (isOpen) {
                    long end = begun.end();
                    outagesEnd = Math.max(outagesEnd, end + 1);
                    recoveryEnd = Math.max(recoveryEnd, end + Math.min((end - begun.time()) / 2, faults.windowNanos()));
                }
            });
        }
        return faults.timing().mayOverrun();
    }

    /** Keeps the window open for as long as faults follow each other. */
    public void extend(List<TimedFault> planned) {
        isExtended = true;
        planned.stream()
                .filter(line -> !isDeploymentLine(line))
                .forEach(line -> awaitNextFault(line.at(), line.fault()));
        nemesis.history().listen(begun -> awaitNextFault(begun.end(), begun.fault()));
    }

    private void awaitNextFault(long from, Fault previous) {
        boolean isCrash = FaultVariants.groupOf(FaultVariants.immediate(previous)) == FaultVariants.Group.CRASH;
        recoveryEnd = Math.max(recoveryEnd, from + (isCrash ? PATIENCE_AFTER_CRASH : PATIENCE).toNanos());
    }

    public boolean isExtended() {
        return isExtended;
    }

    /** Adds a fault at a step to the window's {@link FaultSeries}. */
    public void addToSeries(String kind, TimedFault earliest) {
        if (series == null) {
            series = new FaultSeries(world, nemesis, atSteps, faults);
        }
        series.add(kind, earliest);
    }

    /** Must be called when an operation of a client or a workload has succeeded. */
    public void operationSucceeded() {
        if (series != null) {
            series.operationSucceeded();
        }
    }

    /** Returns the time until which an {@linkplain #allowOverrun overrun} keeps the window open. Active clients also work during the recovery. */
    public long overrunEnd(boolean clientsAreActive) {
        return clientsAreActive && !faults.hasExplicitWindow() ? Math.max(outagesEnd, recoveryEnd) : outagesEnd;
    }

    /** Starts the rolling upgrades. From the given time on, the seed adds the restarts that the plan lacks. */
    public void startRollouts(long time, BooleanSupplier clientsAreActive) {
        if (rollouts != null) {
            rollouts.start(time, () -> !isOpen || !clientsAreActive.getAsBoolean());
        }
    }

    /** Begins to {@linkplain #generateWhile generate} faults at the given time, or now if that time has passed. */
    public void generateFrom(long time, BooleanSupplier clientsAreActive) {
        generatesFrom = time;
        if (time <= world.now()) {
            generateWhile(clientsAreActive);
        } else if (time <= endNanos) {
            world.schedule(time, () -> generateWhile(clientsAreActive));
        }
    }

    /** Generates no fault that can end a process, unless the test has requested only such faults. */
    public void avoidRestarts() {
        omittedKinds = faults.kinds().stream()
                .filter(FaultGenerator::endsProcess)
                .map(FaultKind::name)
                .toList();
    }

    /** Adds a reset at a statement to each random reset. Such a window must have no series. */
    public void resetStatements() {
        if (faults.kinds().contains(FaultKind.RESET)) {
            StatementResets resets =
                    new StatementResets(nemesis, atSteps, scope, world.draws("faults.statements", world.now()));
            atSteps.offerPassesTo(pass -> mayGenerate() && resets.offer(pass, world.now()));
            statementResets = resets;
        }
    }

    /** Generates faults from the seed for as long as the condition holds. */
    public void generateWhile(BooleanSupplier clientsAreActive) {
        if (faults.names().isEmpty()) {
            return;
        }
        isActive = () -> clientsAreActive.getAsBoolean() || isRollingOut();
        List<String> kinds = new ArrayList<>(faults.names());
        kinds.removeAll(omittedKinds);
        List<String> allKinds = kinds.isEmpty() ? faults.names() : kinds;
        rotation.addAll(PartitionShapes.shuffled(allKinds, draws));
        isSwarm = faults.isSwarm() || (!scope.programs().isEmpty() && draws.nextInt(3) > 0);
        if (isSwarm) {
            rotation.subList(1 + draws.nextInt(rotation.size()), rotation.size())
                    .clear();
        }
        if (!machines.isEmpty() && DateJumps.areEnabled(world, faults, scope)) {
            new DateJumps(world, supervisor, faults, machines, scope).schedule(endNanos, line -> {
                if (isActive.getAsBoolean()) {
                    inject(null, line);
                }
            });
        }
        // In the other runs, all clients keep working, so that their operations overlap as often as possible.
        if (world.seed() % 2 != 0
                && faults.kinds().contains(FaultKind.PAUSE)
                && rotation.contains(FaultKind.PAUSE.name())) {
            clientPauses = new ClientPauses(
                    scope.pausableClients(), faults.outageMaxNanos(), world.draws("faults.client-pauses", world.now()));
        }
        if (faults.victims().isEmpty()
                && faults.kinds().stream()
                        .anyMatch(kind -> FaultGenerator.endsProcess(kind) && allKinds.contains(kind.name()))) {
            new ClientRestarts(world, supervisor, faults, this::mayGenerate, line -> inject(null, line))
                    .start(nemesis.clientPrograms(), endNanos);
        }
        Duration interval = faults.interval();
        if (!scope.programs().isEmpty()) {
            startAdversary(allKinds);
        } else {
            startTimer(
                    interval != null
                            ? interval.toNanos()
                            : draws.nextLong(faults.windowNanos() / 16, faults.windowNanos() / 4));
        }
        if (interval == null) {
            requestInterval = 1L << draws.nextInt(FIRST_REQUEST_OCTAVES);
            requestsUntilFault = 1 + draws.nextLong(requestInterval);
        }
    }

    private void startAdversary(List<String> allKinds) {
        AdversaryMoves moves =
                new AdversaryMoves(faults, scope, generator, nemesis, supervisor, allKinds, rotation, draws);
        boolean movesOutage = MovingOutage.isPossible(faults, scope, moves)
                && world.draws("faults.strategy", world.now()).chance(MovingOutage.SHARE);
        FaultPace pace =
                new FaultPace(world, faults, scope, nemesis.ofPrograms().activity, endNanos, movesOutage, draws);
        MoveInjector injector = new MoveInjector(world, pace, this::mayGenerate, this::inject);
        if (movesOutage) {
            nemesis.ofPrograms().listen(new MovingOutage(world, scope, moves, pace, injector)::handled);
        } else {
            new Adversary(world, nemesis, scope, moves, pace, injector).start();
        }
    }

    /** Injects the faults of a plan that have not begun yet, instead of generating any. */
    public void replay(List<TimedFault> planned) {
        for (TimedFault timed : planned) {
            if (timed.fault() instanceof Fault.Deploy deploy) {
                if (rollouts != null) {
                    rollouts.replay(timed, deploy);
                }
            } else if (timed.at() >= world.now()) {
                if (!(timed.fault() instanceof Fault.AtStep)) {
                    inject(null, timed);
                } else if (startup != null) {
                    startup.replay(timed);
                }
            }
        }
    }

    /** Must be called when a client sends a request. */
    public void requestSent(int sender) {
        if (clientPauses != null && world.now() <= endNanos) {
            clientPauses.after(sender, world.now()).ifPresent(pause -> inject(FaultKind.PAUSE.name(), pause));
        }
        if (rollouts != null) {
            rollouts.requestSent();
        }
        if (--requestsUntilFault == 0) {
            generate(world.now() + 1 + draws.nextLong(10_000L << draws.nextInt(DELAY_OCTAVES)));
            requestInterval *= 2;
            requestsUntilFault = 1 + draws.nextLong(requestInterval);
        }
    }

    private void startTimer(long meanNanos) {
        world.schedule(world.now() + 1 + draws.nextLong(2 * meanNanos), () -> {
            if (isOpen) {
                generate(world.now() + 1);
                startTimer(meanNanos);
            }
        });
    }

    private boolean mayGenerate() {
        checkFiles();
        return isOpen && world.now() <= endNanos && isActive.getAsBoolean();
    }

    private void generate(long at) {
        if (mayGenerate()) {
            String kind = rotation.get(generated++ % rotation.size());
            List<TimedFault> lines = generator.generate(kind, at, draws);
            TimedFault counted = FaultCounts.principal(kind, lines);
            lines.forEach(timed -> inject(timed.equals(counted) ? kind : null, timed));
            if (statementResets != null && kind.equals(FaultKind.RESET.name())) {
                statementResets.arm(lines.get(lines.size() - 1).at() + 1);
            }
        }
    }

    /**
     * Injects a fault at its time, unless the window has closed by then.
     *
     * @param kind the name under which the fault is counted, or null
     */
    public void inject(@Nullable String kind, TimedFault timed) {
        if (FaultVariants.waitsForStep(timed.fault())) {
            nemesis.schedule(kind, timed);
            return;
        } else if (timed.fault() instanceof Fault.AtHandler aimed) {
            nemesis.scheduleAtHandler(kind, timed, aimed, () -> onBegin.accept(timed));
            return;
        }
        world.schedule(timed.at(), () -> {
            if (isOpen) {
                onBegin.accept(timed);
                nemesis.schedule(kind, timed);
            }
        });
    }

    /** Ends all faults, and restarts the servers that are down. */
    public void close() {
        checkFiles(); // the sweep takes its kinds from a run without faults
        isOpen = false;
        machines.forEach(machine -> Services.onStartupEvent(machine, null));
        nemesis.endFaults(scope.servers(), scope.clients());
    }
}
