package dev.ariadne.sim.nemesis;

import com.google.common.collect.Maps;
import dev.ariadne.sim.nemesis.FaultVariants.Group;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Describes one record of {@link Fault}: its name in a plan, its group, and the key of each component, in order. A key has the same meaning in all
 * records, so the keys also identify a fault's nodes and its duration.
 *
 * @param components are kept because every run traces its faults, and the JDK would link new accessors after each lookup
 */
record FaultForm(
        String name, Group group, Class<? extends Fault> type, List<String> keys, List<RecordComponent> components) {
    static final List<String> NODE_KEYS = List.of("node", "from", "to", "one", "other", "sides", "links");
    static final List<String> DURATION_KEYS = List.of("for", "down");

    static final List<FaultForm> ALL = List.of(
            // Process, clock and custom faults.
            new FaultForm("crash", Group.CRASH, Fault.Crash.class, "node kind down"),
            new FaultForm("crash-in-call", Group.CRASH, Fault.CrashInCall.class, "node call count permille kind down"),
            new FaultForm(
                    "crash-in-recovery", Group.CRASH, Fault.CrashInRecovery.class, "node count permille kind down"),
            new FaultForm("stop", Group.STOP, Fault.Stop.class, "node down"),
            new FaultForm("stop-target", Group.STOP, Fault.StopTarget.class, "target down"),
            new FaultForm("restart", Group.OTHER, Fault.Restart.class, "node"),
            new FaultForm("power-loss", Group.CRASH, Fault.PowerLoss.class, "down"),
            new FaultForm("rolling-restart", Group.CRASH, Fault.RollingRestart.class, "down gap"),
            new FaultForm("pause", Group.PAUSE, Fault.Pause.class, "node for"),
            new FaultForm("slow-cpu", Group.OTHER, Fault.SlowCpu.class, "node factor event for"),
            new FaultForm("drift", Group.CLOCK, Fault.Drift.class, "node ppm for"),
            new FaultForm("skip-clock", Group.CLOCK, Fault.SkipClock.class, "node by"),
            new FaultForm("set-clock", Group.CLOCK, Fault.SetClock.class, "node by"),
            new FaultForm("deploy", Group.STOP, Fault.Deploy.class, "rollout node program back down gap"),
            new FaultForm("at-step", Group.OTHER, Fault.AtStep.class, "node step nth inject"),
            new FaultForm("custom", Group.OTHER, Fault.Custom.class, "name node for"),
            // Network faults.
            new FaultForm("partition", Group.NETWORK, Fault.Partition.class, "sides for"),
            new FaultForm("cut-link", Group.NETWORK, Fault.CutLink.class, "from to for"),
            new FaultForm("cut", Group.NETWORK, Fault.Cut.class, "links for"),
            new FaultForm("isolate", Group.NETWORK, Fault.Isolate.class, "target for"),
            new FaultForm("hang", Group.NETWORK, Fault.Hang.class, "target heard then for"),
            new FaultForm("clog", Group.NETWORK, Fault.Clog.class, "links for"),
            new FaultForm("late-delivery", Group.NETWORK, Fault.LateDelivery.class, "from to for"),
            new FaultForm("black-hole", Group.NETWORK, Fault.BlackHole.class, "from to"),
            new FaultForm("stall-connection", Group.NETWORK, Fault.StallConnection.class, "from to for"),
            new FaultForm("reset", Group.NETWORK, Fault.Reset.class, "one other"),
            new FaultForm("network", Group.NETWORK, Fault.Network.class, "quality for"),
            new FaultForm("bad-link", Group.NETWORK, Fault.BadLink.class, "from to quality for"),
            // Disk faults.
            new FaultForm("fail-disk", Group.DISK, Fault.FailDisk.class, "node call times for"),
            new FaultForm("slow-disk", Group.DISK, Fault.SlowDisk.class, "node factor for"),
            new FaultForm("stall-disk", Group.DISK, Fault.StallDisk.class, "node for"),
            new FaultForm("fill-disk", Group.DISK, Fault.FillDisk.class, "node room for"),
            new FaultForm("short-transfers", Group.DISK, Fault.ShortTransfers.class, "node call times thrown for"),
            new FaultForm("bit-rot", Group.DISK, Fault.BitRot.class, "node sectors"),
            new FaultForm("misdirected-write", Group.DISK, Fault.MisdirectedWrite.class, "node"),
            new FaultForm("misdirected-reads", Group.DISK, Fault.MisdirectedReads.class, "node times for"),
            new FaultForm("wipe", Group.CRASH, Fault.Wipe.class, "node down"),
            // Lines that name a code site.
            new FaultForm("hold", Group.OTHER, Fault.Hold.class, "node site nth for"),
            new FaultForm("wake-up", Group.OTHER, Fault.WakeUp.class, "node site nth"),
            new FaultForm("at-site", Group.OTHER, Fault.AtSite.class, "node site nth inject"));

    private static final Map<Class<?>, FaultForm> BY_TYPE = Maps.uniqueIndex(ALL, FaultForm::type);

    private FaultForm(String name, Group group, Class<? extends Fault> type, String keys) {
        this(name, group, type, List.of(keys.split(" ")), List.of(type.getRecordComponents()));
    }

    static FaultForm of(Fault fault) {
        return Objects.requireNonNull(BY_TYPE.get(fault.getClass()));
    }

    /** Returns the components of a fault by their keys, in order. */
    static Map<String, Object> fieldsOf(Fault fault) {
        FaultForm form = of(fault);
        Map<String, Object> fields = new LinkedHashMap<>();
        try {
            for (int i = 0; i < form.components.size(); i++) {
                fields.put(
                        form.keys.get(i), form.components.get(i).getAccessor().invoke(fault));
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(form.name, e);
        }
        return fields;
    }

    /** Returns the components with the given keys, including those of the fault that a waiting line injects. */
    static Stream<Object> find(Fault fault, List<String> wanted) {
        return fieldsOf(fault).entrySet().stream()
                .flatMap(field -> field.getValue() instanceof Fault injected
                        ? find(injected, wanted)
                        : Stream.of(field.getValue()).filter(any -> wanted.contains(field.getKey())));
    }

    /** Returns a fault with other values for the components that {@link #find} returns. */
    static Fault replace(Fault fault, List<String> wanted, UnaryOperator<Object> change) {
        Map<String, Object> fields = fieldsOf(fault);
        fields.replaceAll((key, value) -> value instanceof Fault injected
                ? replace(injected, wanted, change)
                : wanted.contains(key) ? change.apply(value) : value);
        return of(fault).create((key, any) -> Objects.requireNonNull(fields.get(key)));
    }

    /**
     * Creates a fault of this form.
     *
     * @param source receives the key and the type of each component, and returns its value
     * @throws IllegalArgumentException if a value is invalid
     */
    Fault create(BiFunction<String, Class<?>, Object> source) {
        Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] values = new Object[types.length];
        Arrays.setAll(values, i -> source.apply(keys.get(i), types[i]));
        try {
            return type.getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof IllegalArgumentException invalid) {
                throw invalid;
            }
            throw new LinkageError(name, e);
        }
    }
}
