package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Injects the faults of a plan, ends each at its time, and heals the system on request. */
public final class Nemesis {
    private static final long KEEP_UP_NANOS = 100_000_000;

    private final World world;
    private final Supervisor supervisor;
    private final SimNetwork network;
    private LinkQuality usual;
    private final Agenda agenda;
    private final NetworkNemesis ofNetwork;
    private final DiskNemesis ofDisks;
    private final ProcessNemesis ofProcesses;
    private final ProgramNemesis ofPrograms;
    private final MessageNemesis ofMessages;
    private final CustomNemesis custom;
    private final DiskCallLog diskCalls;
    private final FaultHistory history = new FaultHistory();
    private final FaultCounts counts = new FaultCounts();
    private final RequestedDeployments deployments = new RequestedDeployments();

    private final List<Integer> clientPrograms = new ArrayList<>();
    private final List<FaultCase> cases = new ArrayList<>();

    /** The fault that each plan line has started most recently. */
    private final Map<TimedFault, FaultCase> started = new LinkedHashMap<>();

    private @Nullable FaultAtlas atlas;
    private @Nullable Schedule schedule;
    private @Nullable StepNemesis atSteps;

    /** @param usual the quality of all links while no network fault is active */
    public Nemesis(World world, Supervisor supervisor, SimNetwork network, LinkQuality usual) {
        this.world = world;
        this.supervisor = supervisor;
        this.network = network;
        this.usual = usual;
        agenda = new Agenda(world);
        ofNetwork = new NetworkNemesis(agenda, network, supervisor, () -> this.usual);
        ofDisks = new DiskNemesis(world, supervisor);
        ofProcesses = new ProcessNemesis(agenda, world, supervisor);
        ofPrograms = new ProgramNemesis(world, supervisor, agenda);
        ofMessages = new MessageNemesis(
                world,
                agenda,
                network,
                ofPrograms.activity.nodes::contains,
                ofPrograms::release,
                this::hasOrderedLinks);
        diskCalls = new DiskCallLog(supervisor);
        custom = new CustomNemesis(agenda);
        network.quality(usual);
    }

    /** Sets the usual quality, which all links have from now on whenever no network fault is active. */
    public void usual(LinkQuality quality) {
        usual = quality;
        network.quality(quality);
    }

    /** Declares that a process is one of the test's event-driven programs, whose handlers and jobs can get faults. */
    @Internal
    public void watchProgram(int node) {
        ofPrograms.watch(node);
    }

    /** Returns the event-driven clients. They are spared, but get network faults and {@link ClientRestarts}. */
    @Internal
    public List<Integer> clientPrograms() {
        return List.copyOf(clientPrograms);
    }

    @Internal
    public void addClientProgram(int node) {
        supervisor.spare(node);
        supervisor.declareClient(node);
        clientPrograms.add(node);
    }

    /** Makes disk corruption subject to an atlas. Without one, all corruption is permitted. */
    public void guardWith(FaultAtlas permits) {
        atlas = permits;
    }

    /** Sets the schedule of the run's machines. Without this call, plan lines that name a code site have no effect. */
    @Internal
    public void aimWith(Schedule ofMachines) {
        schedule = ofMachines;
        atSteps = new StepNemesis(world, agenda, ofMachines);
    }

    /** Sets how targets such as "leader" are resolved. Without this call, no target resolves to a node. */
    public void resolveWith(Targets targets) {
        ofNetwork.resolveWith(targets);
        ofProcesses.resolveWith(targets);
    }

    /**
     * Schedules faults for existing processes, at the current time or later. Disk faults are declared at once, because a job can run ahead of
     * simulated time.
     */
    @Internal
    public void schedule(List<TimedFault> faults) {
        for (TimedFault timed : faults) {
            if (FaultWindow.isDeploymentLine(timed)) {
                throw new IllegalArgumentException("The line '" + FaultText.write(timed.fault())
                        + "' cannot be scheduled directly. Request it with sim.run(Faults...), or remove it.");
            }
            schedule(null, timed);
        }
    }

    /** Returns a message for the first plan line that needs a rollout or startup faults which the test has not requested so far. */
    @Internal
    public Optional<String> findUnusableLine(List<TimedFault> lines) {
        return lines.stream()
                .flatMap(line -> deployments.whyUnusable(line.fault()).stream())
                .findFirst();
    }

    /** @param kind the name under which {@link #countsByKind} counts the fault, or null */
    void schedule(@Nullable String kind, TimedFault timed) {
        StepNemesis steps = atSteps;
        if (timed.fault() instanceof Fault.AtHandler aimed) {
            scheduleAtHandler(kind, timed, aimed, () -> {});
        } else if (steps == null || !FaultVariants.waitsForStep(timed.fault())) {
            schedule(kind, timed, timed);
        } else {
            steps.schedule(timed, aimed -> beginAtStep(kind, timed, aimed));
        }
    }

    /** @param onBegin runs if the program reaches the handler before the faults end */
    void scheduleAtHandler(@Nullable String kind, TimedFault line, Fault.AtHandler aimed, Runnable onBegin) {
        ofPrograms.await(line.at(), aimed, () -> {
            onBegin.run();
            schedule(kind, new TimedFault(world.now(), aimed.fault()), line);
        });
    }

    /** @param aimed the line for the machine that is passing the step */
    void beginAtStep(@Nullable String kind, TimedFault line, Fault.AtSite aimed) {
        trace(EventKind.NEMESIS.label(), aimed);
        history.resolved(line, aimed, world.now());
        schedule(kind, new TimedFault(world.now(), aimed.fault()), line);
    }

    /** Returns null if the run has no schedule. */
    @Nullable
    StepNemesis atSteps() {
        return atSteps;
    }

    /** @param line the plan line, which differs from the fault if the line has waited for a site */
    private void schedule(@Nullable String kind, TimedFault timed, TimedFault line) {
        if (Switches.isSwitch(timed)) {
            // A thread switch is not scheduled as an event, so that replaying a planned schedule gives the same hash as
            // the run that recorded it.
            if (schedule != null) {
                schedule.plan(Switches.fromLine(timed.fault()));
            }
            return;
        }
        FaultCase it =
                new FaultCase(timed.fault() instanceof Fault.AtStep atStartup ? atStartup.fault() : timed.fault());
        cases.add(it);
        if (kind != null) {
            counts.add(kind, it);
        }
        boolean declared = ofDisks.declare(timed.at(), it)
                || ofProcesses.declare(timed.at(), it)
                || ofPrograms.declare(timed.at(), it);
        agenda.at(timed.at(), () -> begin(it, timed.fault(), line, declared));
    }

    private void begin(FaultCase it, Fault fault, TimedFault line, boolean declared) {
        boolean spared = atlas != null && !atlas.permits(it.fault);
        trace(spared ? "spared" : EventKind.NEMESIS.label(), fault);
        if (spared) {
            it.spare();
            return;
        }
        it.begin();
        if (it.fault instanceof Fault.AtSite aimed) {
            arm(it, aimed, line);
            return;
        }
        started.put(line, it);
        history.add(new FaultHistory.Begun(world.now(), it.fault, line));
        if (!declared
                && !ofMessages.begin(it)
                && !ofNetwork.begin(it)
                && !ofDisks.begin(it)
                && !ofProcesses.begin(it)
                && !custom.begin(it)) {
            throw new IllegalArgumentException("The nemesis cannot inject '" + FaultText.write(fault) + "'.");
        }
    }

    /** Traces and counts a fault that the caller injects. */
    void record(String kind, Fault fault) {
        FaultCase it = new FaultCase(fault);
        it.begin();
        it.feel(true);
        cases.add(it);
        counts.add(kind, it);
        trace(EventKind.NEMESIS.label(), fault);
    }

    private void trace(String kind, Fault fault) {
        world.trace().recordValue(world.now(), kind, FaultText.write(fault), fault);
    }

    private void arm(FaultCase it, Fault.AtSite aimed, TimedFault line) {
        if (schedule != null) {
            schedule.trigger(aimed.node(), aimed.site(), aimed.nth(), agenda.cancellable(() -> {
                it.feel(true);
                schedule(null, new TimedFault(world.now(), aimed.fault()), line);
            }));
        }
    }

    /**
     * Ends all faults and cancels the planned ones. It starts, resumes and reconnects all processes, and restores their disks and clocks. A
     * job in flight can still meet a disk fault and stop its process, so from now on any process that is down is restarted. Corrupted data
     * stays corrupted.
     */
    @Internal
    public void heal() {
        healWithin(nodes());
    }

    /**
     * {@linkplain #heal Heals} only the given processes, the links among them, and their links to endpoints that are not processes. The
     * current faults of all other processes become permanent, and no new faults begin.
     */
    public void healWithin(List<Integer> core) {
        end(core, nodes().stream().filter(id -> !core.contains(id)).toList());
        keepUp(core);
    }

    /** Ends the faults of a {@link FaultWindow} and restarts its servers once. Unlike {@link #heal}, it lets the test stop servers later. */
    void endFaults(List<Integer> servers, List<Integer> clients) {
        servers.forEach(ofProcesses::killIfStopIsHeld);
        end(Stream.concat(servers.stream(), clients.stream()).toList(), List.of());
        servers.forEach(ofProcesses::restart);
    }

    private void end(List<Integer> core, List<Integer> outside) {
        agenda.drop();
        if (atSteps != null) {
            atSteps.closeWindow();
        }
        history.healed(world.now());
        ofNetwork.deliverLateMessages(outside);
        ofMessages.endAll();
        ofPrograms.endAll();
        diskCalls.close();
        custom.endAll();
        cases.forEach(FaultCase::close);
        network.restore(end -> !outside.contains(end), usual);
        outside.forEach(id -> supervisor.process(id).disk().faults().freeze());
        for (int id : core) {
            supervisor.process(id).disk().faults().clear();
            ofProcesses.heal(id);
        }
        ofProcesses.restartClients();
    }

    private void keepUp(List<Integer> core) {
        core.forEach(ofProcesses::restart);
        agenda.after(KEEP_UP_NANOS, () -> keepUp(core));
    }

    /** Returns the effects of all faults so far, keyed by the name that each kind of fault has in a plan. */
    @Internal
    public SortedMap<String, Effect> effects() {
        TreeMap<String, Effect> effects = new TreeMap<>();
        for (FaultCase it : cases) {
            effects.merge(FaultText.kind(it.fault), it.effect(), Effect::plus);
        }
        return Collections.unmodifiableSortedMap(effects);
    }

    /** Returns whether a plan line has started its fault. A fault that waits for a disk call must also have met one. */
    @Internal
    public boolean hasHappened(TimedFault line) {
        FaultCase it = started.get(line);
        return it != null && it.hasHappened();
    }

    /** Returns how many generated faults had an effect, for each {@link FaultKind} and custom fault that the test has requested. */
    public SortedMap<String, Long> countsByKind() {
        return counts.byKind();
    }

    /** Returns whether {@link Faults#usual} has added a kind only because the test consists of event-driven programs. */
    @Internal
    public boolean isImplied(String kind) {
        return counts.isImplied(kind);
    }

    /** Returns the disk calls that were made while faults were allowed. */
    @Internal
    public DiskCallLog diskCalls() {
        return diskCalls;
    }

    @Internal
    public FaultHistory history() {
        return history;
    }

    FaultCounts counts() {
        return counts;
    }

    RequestedDeployments deployments() {
        return deployments;
    }

    ProgramNemesis ofPrograms() {
        return ofPrograms;
    }

    /** Returns whether a {@link Fault.Recover} would have an effect. */
    boolean hasOutage(int node) {
        return agenda.hasOutage(node);
    }

    MessageNemesis ofMessages() {
        return ofMessages;
    }

    /** Returns whether the links keep their messages in order while no network fault is active. */
    @Internal
    public boolean hasOrderedLinks() {
        return usual.inOrder();
    }

    CustomNemesis custom() {
        return custom;
    }

    private List<Integer> nodes() {
        return supervisor.exposed();
    }
}
