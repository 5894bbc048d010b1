package dev.ariadne.sim.workload.checks;

import com.google.common.collect.Lists;
import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.DeadThreads;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Resources;
import dev.ariadne.sim.check.Resources.Handle;
import dev.ariadne.sim.check.Usage;
import dev.ariadne.sim.check.Wording;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.workload.load.Call;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.LoadCheck;
import dev.ariadne.sim.workload.load.Reference;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the programs are as they would be without the faults.
 *
 * <p>The reference run records the highest {@link Usage} of each resource on any machine, because a fault can move a role to another server. Any other
 * run compares its own amounts with those. Threads, sockets and collections count only when the system is idle, so that pools and queues can shrink
 * first. Retries and periodic tasks count in every process of the run, because a later crash would remove the evidence.
 *
 * <p>The alarms wait for the end of the test. They neither hide a failed assertion nor change the failure of a saved plan. The wait for {@link
 * Leftovers} that may still expire follows the end of the test too.
 */
public final class Aftermath implements LoadCheck {
    /** A pool or a cache may keep a few more entries after a burst. A lower value finds slower leaks, but raises false alarms. */
    private static final int SURPLUS_MIN = 5;

    /** A collection must have reached a new maximum in this many samples. Data that a restart loads arrives at once. */
    private static final int RISES_MIN = 4;

    private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final String OPERATIONS = "operations";

    private final Harness harness;
    private final LongSupplier operations;
    private final Map<String, History> collections = new LinkedHashMap<>();
    private final Leftovers leftovers;

    /** The code that has opened many of the sockets or threads of each leftover. */
    private final Map<Usage, List<List<StackTraceElement>>> origins = new LinkedHashMap<>();

    private long nextSample;

    /** Only a test with a workload has a reference run. */
    private boolean hasReference;

    /** The size of one collection in one process. */
    private static final class History {
        Usage peak;
        int rises;

        History(Usage first) {
            peak = first;
        }
    }

    /** @param operations returns the number of operations that the workloads have ended */
    public Aftermath(Harness harness, LongSupplier operations) {
        this.harness = harness;
        this.operations = operations;
        leftovers = new Leftovers(harness);
    }

    /** Samples the collections. A timer would add events to the run. */
    @Override
    public void operationEnded(Call call, @Nullable Throwable thrown, boolean counts) {
        if (harness.world().now() < nextSample) {
            return;
        }
        nextSample = harness.world().now() + SAMPLE_NANOS;
        for (Machine machine : harness.machines()) {
            Resources.collections(machine).forEach(usage -> {
                History history = collections.computeIfAbsent(keyOf(machine, usage), any -> new History(usage));
                if (usage.amount() > history.peak.amount()) {
                    history.peak = usage;
                    history.rises++;
                }
            });
        }
    }

    private static String keyOf(Machine machine, Usage usage) {
        return machine.id() + " " + Services.incarnation(machine) + " " + usage.name();
    }

    /** Returns the resources that are numerous enough for a comparison. This needs no reference run. */
    private Stream<Usage> candidates() {
        return harness.machines().stream().flatMap(this::candidates);
    }

    private Stream<Usage> candidates(Machine machine) {
        if (harness.isUndisturbed()
                || harness.schedule().dense().isPresent()
                || !harness.alarms().settings.isOn(GenericCheck.GROWTH)) {
            return Stream.empty();
        }
        return Stream.concat(
                        Resources.handles(machine),
                        Resources.collectionsWithoutLimit(machine)
                                .filter(usage -> hasGrown(collections.get(keyOf(machine, usage)))))
                .filter(usage -> usage.amount() >= SURPLUS_MIN);
    }

    private static boolean hasGrown(@Nullable History history) {
        return history != null && history.rises >= RISES_MIN && history.peak.kind() == Usage.Kind.ELEMENTS;
    }

    /** Returns whether a process has far more of a resource than it ever has without faults. */
    boolean hasSurplus() {
        return candidates().anyMatch(this::isSurplus);
    }

    private boolean isSurplus(Usage usage) {
        return harness.reference().get(OPERATIONS).isPresent() && usage.amount() >= surplusMin(usage);
    }

    /** A run with long outages has more operations than the reference run, so the data of a correct program is larger too. */
    private double surplusMin(Usage usage) {
        long usualOperations = harness.reference().get(OPERATIONS).orElse(0);
        double scale = Math.max(1, operations.getAsLong() / Math.max(1.0, (double) usualOperations));
        return 2 * scale * usualAmount(usage) + SURPLUS_MIN;
    }

    private long usualAmount(Usage usage) {
        return harness.reference().get(measurementOf(usage)).orElse(0);
    }

    private static String measurementOf(Usage usage) {
        return measurementOf(usage.kind(), usage.name());
    }

    private static String measurementOf(Usage.Kind kind, String name) {
        return "usage" + Integer.toHexString((kind + name).hashCode());
    }

    /** Records the current amounts in the reference run. */
    void measure() {
        harness.machines().stream()
                .flatMap(machine -> Stream.concat(Resources.handles(machine), Resources.collections(machine)))
                .forEach(this::measure);
        collections.values().forEach(history -> measure(history.peak));
        harness.reference().put(OPERATIONS, operations.getAsLong());
    }

    private void measure(Usage usage) {
        String name = measurementOf(usage);
        harness.reference()
                .put(
                        name,
                        Math.max(usage.amount(), harness.reference().measured().getOrDefault(name, 0L)));
    }

    /** Must be called when the system is idle. */
    void compareIdleSystem() {
        if (harness.reference().isBeingMeasured()) {
            measure();
        } else {
            for (Machine machine : harness.machines()) {
                candidates(machine).filter(this::isSurplus).forEach(usage -> {
                    leftovers.add(machine, usage, surplusMin(usage));
                    origins.put(usage, Resources.originsOf(machine, usage, SURPLUS_MIN));
                });
            }
        }
    }

    /** Compares the open files of an idle process. A single further file is a leak. */
    void compareFiles(Machine machine) {
        Reference reference = harness.reference();
        String files = "machine" + machine.id() + ".open-files";
        Map<String, List<Handle>> byKind = Resources.filesByKind(machine);
        int open = byKind.values().stream().mapToInt(List::size).sum();
        if (reference.isBeingMeasured()) {
            reference.put(files, open);
            byKind.forEach((kind, handles) -> {
                reference.put(files + kind, handles.size());
                Resources.byOrigin(handles).forEach(group -> reference.put(keyOf(files + kind, group), group.size()));
            });
        } else if (open > reference.get(files).orElse(open)) {
            List<Handle> leaked = new ArrayList<>();
            byKind.forEach((kind, handles) -> leaked.addAll(surplusOf(files + kind, handles)));
            for (List<Handle> group : Resources.byOrigin(leaked)) {
                String detail = machine.name() + " has " + open + " open files when it is idle, but "
                        + reference.get(files).orElseThrow() + " without faults. It has not closed "
                        + Resources.list(Lists.transform(group, Handle::name)) + ".";
                harness.alarms().raise(GenericCheck.LEAK, Resources.leakOf(group, detail));
            }
        }
    }

    private static String keyOf(String kind, List<Handle> group) {
        return kind + "-"
                + Integer.toHexString(
                        Resources.describe(List.of(group.get(0).origin())).hashCode());
    }

    /** If a kind of file is open too often, returns its handles without those of the code that has as many open files without faults. */
    private List<Handle> surplusOf(String kind, List<Handle> handles) {
        Reference reference = harness.reference();
        if (handles.size() <= reference.get(kind).orElse(0)) {
            return List.of();
        }
        List<Handle> surplus = Resources.byOrigin(handles).stream()
                .filter(group ->
                        group.size() > reference.get(keyOf(kind, group)).orElse(0))
                .flatMap(List::stream)
                .toList();
        return surplus.isEmpty() ? handles : surplus; // a saved plan can have the measurements of other code
    }

    /**
     * Waits for the leftovers of processes that the run is about to restart. The test can notice this wait, for example because its own data expires,
     * but the run would otherwise fail.
     */
    public void beforeRestart(List<Machine> restarted, List<Load> loads) {
        if (leftovers.areOnAnyOf(restarted)) {
            leftovers.awaitExpiry(loads);
        }
    }

    /** Must be called once when the test has reached its end, because all loads share this check. */
    public void report(List<Load> loads) {
        hasReference = !loads.isEmpty();
        List<Usage> activities = harness.machines().stream()
                .flatMap(machine -> Resources.activities(machine, earliestSuspectTime()))
                .toList();
        if (harness.reference().isBeingMeasured()) {
            activities.forEach(this::measure);
        } else {
            harness.machines().stream()
                    .flatMap(Resources::deadThreads)
                    .filter(this::isLoss)
                    .forEach(death -> harness.alarms().raise(GenericCheck.DEAD_THREAD, death.alarm()));
            activities.forEach(this::compareActivity);
            if (leftovers.canExpire()) {
                harness.runUnchecked(() -> {
                    leftovers.awaitExpiry(loads);
                    leftovers.provokeExpiry(loads);
                });
            }
            leftovers
                    .usages()
                    .forEach(usage -> raise(
                            GenericCheck.GROWTH,
                            usage,
                            " when the system is idle after the faults, but at most " + usualAmount(usage)
                                    + " without faults."));
        }
    }

    /** Without a reference run, only its time can show that no fault has ended a task. */
    private long earliestSuspectTime() {
        return hasReference
                        || harness.hasUnlistedFaults()
                        || harness.faults().begun().isEmpty()
                ? 0
                : harness.faults().begun().get(0).time();
    }

    /** Returns whether the program would still have a dead thread without the faults. An I/O error or an interrupt may be its way to stop a thread. */
    private boolean isLoss(DeadThreads.Death death) {
        if (death.isProgrammingError() || !harness.alarms().settings.isOn(GenericCheck.DEAD_THREAD)) {
            return death.isProgrammingError();
        }
        Throwable root = Wording.rootOf(death.alarm());
        if (harness.isUndisturbed() || death.nanos() < earliestSuspectTime()) {
            return !(root instanceof IOException || root instanceof InterruptedException);
        } else if (hasReference && harness.reference().get(OPERATIONS).isPresent()) {
            return harness.reference()
                    .get(measurementOf(Usage.Kind.THREADS, death.name()))
                    .isPresent();
        }
        // The thread of a connection may end in this way, and only a reference run would show that.
        return !(root instanceof EOFException || root.getClass() == SocketException.class);
    }

    /** A task that throws in the reference run too may do so on purpose. */
    private void compareActivity(Usage usage) {
        if (usage.isProgrammingError()) {
            harness.alarms().raise(GenericCheck.DEAD_TASK, alarmOf(usage, ""));
        } else if (usage.kind() == Usage.Kind.ENDED_TASKS) {
            if (harness.isUndisturbed() || (hasReference && usualAmount(usage) > 0)) {
                harness.alarms()
                        .remarks
                        .limit(usage.text().lines().findFirst().orElse("")
                                + ". That happens without faults too, so it may be intended.");
            } else {
                raise(GenericCheck.DEAD_TASK, usage, "");
            }
        } else if (!usage.target().isEmpty()
                && !harness.isUndisturbed()
                && hasReference
                && harness.schedule().dense().isEmpty()
                && harness.alarms().settings.isOn(GenericCheck.RETRY_STORM)
                && harness.reference().get(measurementOf(usage)).isPresent()
                && usage.amount() > 10 * usualAmount(usage)) {
            raise(
                    GenericCheck.RETRY_STORM,
                    usage,
                    ", but at most " + usualAmount(usage) + " without faults. Pause between the attempts."
                            + "\nIts target was " + usage.target() + ".");
        }
    }

    private void raise(GenericCheck check, Usage usage, String comparison) {
        harness.alarms().raise(check, alarmOf(usage, comparison));
    }

    private Alarm alarmOf(Usage usage, String comparison) {
        List<List<StackTraceElement>> opened = origins.getOrDefault(usage, List.of());
        Alarm alarm = new Alarm(
                        usage.text() + comparison + Resources.describe(opened),
                        usage.stack().toArray(StackTraceElement[]::new),
                        usage.cause())
                .openedAt(opened);
        if (usage.cause() == null) {
            alarm = alarm.identifiedBy(usage.kind() + " " + usage.name());
        }
        if (usage.kind() == Usage.Kind.RETRIES) {
            alarm = Evidence.of(Evidence.Kind.REQUEST, usage.name() + " to " + Resources.withoutNumbers(usage.target()))
                    .attachTo(alarm);
        }
        return alarm;
    }
}
