package dev.ariadne.sim.harness;

import com.google.common.primitives.Longs;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.FaultWindow;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Nemesis;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Script;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Takes the faults of a run from its seed, its plan or the sweep, and records them in the plan that replays the run. */
final class RunFaults {
    private final Sim sim;
    private final RunSpec spec;

    /** The plan that the run follows, without its thread switches. */
    final Plan given;

    /** The picks and faults of this run so far. */
    Plan plan;

    /** The values of {@link Sim#pick} so far. Each pick replaces the map, so any thread may read it. */
    volatile SortedMap<String, String> picks = new TreeMap<>();

    /** Whether the remaining faults of the given plan are scheduled. */
    private boolean begun;

    /** Whether the cost of the boot will decide on a light load, when the first fault window opens. */
    private boolean choosesLoad;

    boolean hasLightLoad;

    /** Whether this is the first seed of a large service. Its kills would delay the cheap faults with which the sweep begins. */
    private boolean avoidsRestarts;

    private boolean healed;
    private int startups;

    RunFaults(Sim sim, RunSpec spec) {
        this.sim = sim;
        this.spec = spec;
        given = spec.given().withFaults(Switches.otherFaults(spec.given()));
        plan = new Plan("sim", given.seed(), spec.initialKnobs(), List.of(), List.of(), given.reseeds());
        choosesLoad = spec.load() == RunSpec.Load.LIGHT_IF_COSTLY;
        hasLightLoad = spec.load() == RunSpec.Load.LIGHT;
    }

    void addPick(String name, String value) {
        SortedMap<String, String> all = new TreeMap<>(picks);
        all.put(name, value);
        picks = all;
    }

    void saveKnob(String name, String value) {
        plan = plan.withKnob(name, value);
    }

    void saveKnob(Knob knob, String value) {
        saveKnob(knob.label, value);
    }

    /** Returns whether a knob is true in this run, and saves the result in its plan. */
    boolean chooses(Knob knob) {
        boolean isOn = spec.isOn(knob);
        saveKnob(knob, Boolean.toString(isOn));
        return isOn;
    }

    /** Returns whether the requests race in this run. The first call decides, and saves the result in the plan. */
    boolean choosesRaces(boolean isUndisturbed) {
        if (!plan.has(Knob.REQUEST_RACES)) {
            boolean races = spec.racesIfChecked() ? isUndisturbed : spec.isOn(Knob.REQUEST_RACES);
            saveKnob(Knob.REQUEST_RACES, Boolean.toString(races));
        }
        return hasRaces();
    }

    OptionalInt briefTurns() {
        return spec.briefTurns();
    }

    boolean hasRaces() {
        return Boolean.parseBoolean(plan.knob(Knob.REQUEST_RACES));
    }

    /** Schedules faults that the test has generated in advance, unless the given plan replaces them. */
    void scheduleGenerated(List<TimedFault> faults) {
        long now = sim.world().now();
        sim.nemesis().diskCalls().open(now, sim.supervisor().exposed());
        if (!begun) {
            begun = true;
            sim.simulator
                    .schedule()
                    .steps()
                    .openWindow(sim.simulator.added.stream().map(Machine::id).toList());
            schedule(given.faults().stream()
                    .filter(fault -> fault.at() >= now && !FaultWindow.isDeploymentLine(fault))
                    .toList());
        }
        schedule(faults.stream()
                .filter(fault -> fault.at() >= spec.generatesFrom())
                .toList());
    }

    void schedule(List<TimedFault> faults) {
        addToPlan(faults);
        sim.nemesis().schedule(faults);
    }

    private void addToPlan(List<TimedFault> faults) {
        List<TimedFault> all = new ArrayList<>(plan.faults());
        all.addAll(faults);
        plan = plan.withSortedFaults(all);
    }

    FaultWindow openWindow(Faults faults, List<Machine> clients, BooleanSupplier clientsAreActive) {
        healed = false;
        sim.simulator.schedule().restart();
        FaultWindow window = newWindow(faults, clients, false);
        chooseLoad(window.space());
        if (avoidsRestarts) {
            window.avoidRestarts();
        }
        window.addRollouts();
        boolean hasScript = injectPlannedFaults(window);
        boolean overruns = given.has(Knob.COMPLETE_OUTAGES)
                || hasScript
                || (spec.picksSettings() && window.isShorterThanOutages());
        if (overruns && window.allowOverrun()) {
            saveKnob(Knob.COMPLETE_OUTAGES, "true");
        }
        if (spec.extendsWindow(sim.nemesis().history().windows().size())) {
            window.extend(given.faults());
        }
        // The sweep replaces the faults of a seed, but not its rolling upgrades.
        window.startRollouts(spec.isSwept() ? 0 : spec.generatesFrom(), clientsAreActive);
        if (spec.generatesFaults() && !hasScript && sim.simulator.checksEffects()) {
            window.resetStatements();
        }
        window.generateFrom(spec.generatesFrom(), clientsAreActive);
        return window;
    }

    private void chooseLoad(FaultSpace space) {
        if (choosesLoad && !space.kinds().isEmpty() && sim.simulator.costs().outweighs(space.timing())) {
            hasLightLoad = true;
            saveKnob(Knob.LIGHT_LOAD, "true");
            avoidsRestarts = sim.simulator.costs().isVeryCostly();
        }
        choosesLoad = false;
    }

    FaultWindow openStartupWindow(Faults faults, List<Machine> clients) {
        FaultWindow window = newWindow(faults, clients, true);
        injectPlannedFaults(window);
        window.generateAtStartupFrom(spec.generatesFrom());
        return window;
    }

    private FaultWindow newWindow(Faults faults, List<Machine> clients, boolean isStartup) {
        FaultWindow window = new FaultWindow(
                sim.world(),
                sim.supervisor(),
                sim.nemesis(),
                faults,
                sim.simulator.added,
                clients,
                isStartup,
                fault -> addToPlan(List.of(fault)));
        sim.nemesis().history().add(new FaultHistory.Window(sim.world().now(), window.space()));
        window.watchFiles(sim.simulator.participants::hasWrittenFiles);
        sim.simulator.schedule().steps().openWindow(window.watchedMachines());
        Runnable renewal = ParallelRuns.timeLimitRenewal();
        sim.nemesis().history().listen(begun -> {
            if (FaultVariants.waitsForStep(begun.line().fault())) {
                renewal.run(); // the limit on real time is meant for a run with few restarts
            }
        });
        return window;
    }

    /** Hands the remaining lines of the given plan and the sweep's lines to a window. Returns whether the sweep has lines for it. */
    private boolean injectPlannedFaults(FaultWindow window) {
        window.replay(given.faults().stream()
                .filter(line -> !begun || FaultWindow.isDeploymentLine(line))
                .toList());
        List<FaultHistory.Window> all = sim.nemesis().history().windows();
        if (!(spec.branch() instanceof Branch.Swept swept)) {
            return false;
        }
        // The sweep has seen a file that this run has yet to write.
        if (Stream.concat(Stream.of(swept.script()), swept.script().series().stream())
                .anyMatch(script -> script.window() == all.size() - 1
                        && script.space().equals(Optional.of(window.spaceWithFiles())))) {
            window.addFileKinds();
        }
        FaultHistory.Window opened = all.get(all.size() - 1);
        List<Script.Line> lines = swept.script().linesFor(all.size() - 1, opened);
        lines.forEach(line -> window.inject(line.kind(), line.in(opened)));
        for (Script series : swept.script().series()) {
            series.linesFor(all.size() - 1, opened).forEach(line -> window.addToSeries(line.kind(), line.in(opened)));
        }
        return !lines.isEmpty() || !swept.script().series().isEmpty();
    }

    void closeStartupWindow(FaultWindow window) {
        begun = false;
        sim.simulator.schedule().steps().closeWindow();
        sim.world().trace().record(sim.world().now(), EventKind.HEAL, 0, 0, 0, "the faults of the startup end");
        window.close();
    }

    /** Starts the clients no earlier than the plan's run did, so that removing a startup fault does not shift them relative to the later faults. */
    void awaitPlannedEndOfStartup() {
        String knob = Knob.STARTUP_END.named(Integer.toString(++startups));
        Long planned = Longs.tryParse(given.knobs().getOrDefault(knob, ""));
        if (planned != null && planned > sim.world().now()) {
            sim.runFor(Duration.ofNanos(planned - sim.world().now()));
        }
        saveKnob(knob, Long.toString(sim.world().now()));
    }

    void closeWindow(FaultWindow window) {
        begun = false;
        end(window::close);
    }

    /** Ends all faults with {@link Nemesis#heal}. */
    void heal() {
        end(sim.nemesis()::heal);
    }

    private void end(Runnable faults) {
        World world = sim.world();
        healed = true;
        sim.simulator.schedule().calm();
        sim.simulator.schedule().steps().closeWindow();
        world.trace().record(world.now(), EventKind.HEAL, 0, 0, 0, "all faults end");
        faults.run();
        sim.simulator.buggify().stop(world.now());
    }

    boolean isHealed() {
        return healed;
    }

    boolean hasUnhealedFaults() {
        return !healed && !Switches.otherFaults(plan).isEmpty();
    }
}
