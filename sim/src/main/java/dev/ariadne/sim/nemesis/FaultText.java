package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.FaultVariants.Group;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Reads and writes a fault as a name followed by all its fields, as {@code key=value} in any order. */
final class FaultText {
    private static final List<Form> FORMS = List.of(
            // Process, clock and custom faults.
            new Form("crash", Group.CRASH, Fault.Crash.class, "node kind down"),
            new Form("crash-in-call", Group.CRASH, Fault.CrashInCall.class, "node call count permille kind down"),
            new Form("crash-in-recovery", Group.CRASH, Fault.CrashInRecovery.class, "node count permille kind down"),
            new Form("stop", Group.STOP, Fault.Stop.class, "node down"),
            new Form("stop-target", Group.STOP, Fault.StopTarget.class, "target down"),
            new Form("restart", Group.OTHER, Fault.Restart.class, "node"),
            new Form("power-loss", Group.CRASH, Fault.PowerLoss.class, "down"),
            new Form("rolling-restart", Group.CRASH, Fault.RollingRestart.class, "down gap"),
            new Form("pause", Group.PAUSE, Fault.Pause.class, "node for"),
            new Form("slow-cpu", Group.OTHER, Fault.SlowCpu.class, "node factor event for"),
            new Form("drift", Group.CLOCK, Fault.Drift.class, "node ppm for"),
            new Form("skip-clock", Group.CLOCK, Fault.SkipClock.class, "node by"),
            new Form("set-clock", Group.CLOCK, Fault.SetClock.class, "node by"),
            new Form("deploy", Group.STOP, Fault.Deploy.class, "rollout node program back down gap"),
            new Form("at-step", Group.OTHER, Fault.AtStep.class, "node step nth inject"),
            new Form("custom", Group.OTHER, Fault.Custom.class, "name node for"),
            // Network faults.
            new Form("partition", Group.NETWORK, Fault.Partition.class, "sides for"),
            new Form("cut-link", Group.NETWORK, Fault.CutLink.class, "from to for"),
            new Form("cut", Group.NETWORK, Fault.Cut.class, "links for"),
            new Form("isolate", Group.NETWORK, Fault.Isolate.class, "target for"),
            new Form("hang", Group.NETWORK, Fault.Hang.class, "target heard then for"),
            new Form("clog", Group.NETWORK, Fault.Clog.class, "links for"),
            new Form("late-delivery", Group.NETWORK, Fault.LateDelivery.class, "from to for"),
            new Form("black-hole", Group.NETWORK, Fault.BlackHole.class, "from to"),
            new Form("stall-connection", Group.NETWORK, Fault.StallConnection.class, "from to for"),
            new Form("reset", Group.NETWORK, Fault.Reset.class, "one other"),
            new Form("network", Group.NETWORK, Fault.Network.class, "quality for"),
            new Form("bad-link", Group.NETWORK, Fault.BadLink.class, "from to quality for"),
            // Disk faults.
            new Form("fail-disk", Group.DISK, Fault.FailDisk.class, "node call times for"),
            new Form("slow-disk", Group.DISK, Fault.SlowDisk.class, "node factor for"),
            new Form("stall-disk", Group.DISK, Fault.StallDisk.class, "node for"),
            new Form("fill-disk", Group.DISK, Fault.FillDisk.class, "node room for"),
            new Form("short-transfers", Group.DISK, Fault.ShortTransfers.class, "node call times thrown for"),
            new Form("bit-rot", Group.DISK, Fault.BitRot.class, "node sectors"),
            new Form("misdirected-write", Group.DISK, Fault.MisdirectedWrite.class, "node"),
            new Form("misdirected-reads", Group.DISK, Fault.MisdirectedReads.class, "node times for"),
            new Form("wipe", Group.CRASH, Fault.Wipe.class, "node down"),
            // Lines that name a code site.
            new Form("hold", Group.OTHER, Fault.Hold.class, "node site nth for"),
            new Form("wake-up", Group.OTHER, Fault.WakeUp.class, "node site nth"),
            new Form("at-site", Group.OTHER, Fault.AtSite.class, "node site nth inject"));

    private FaultText() {}

    static String write(Fault fault) {
        return formOf(fault).write(fault);
    }

    /** Returns the name of a fault's kind, including the type of disk call if it has one. */
    static String kind(Fault fault) {
        String name = formOf(fault).name;
        if (fault instanceof Fault.FailDisk f) {
            return name + " call=" + f.call();
        } else if (fault instanceof Fault.ShortTransfers f) {
            return name + " call=" + f.call();
        }
        return name;
    }

    static Group group(Fault fault) {
        return formOf(fault).group;
    }

    private static Form formOf(Fault fault) {
        for (Form form : FORMS) {
            if (form.type.isInstance(fault)) {
                return form;
            }
        }
        throw new AssertionError(fault);
    }

    /** @throws IllegalArgumentException with the reason, if the text is invalid */
    static Fault read(String text) {
        FaultFields.checkNesting(text);
        String[] words = text.split(" ", -1);
        for (Form form : FORMS) {
            if (form.name.equals(words[0])) {
                FaultFields fields = FaultFields.parse(List.of(words).subList(1, words.length));
                Fault fault = form.read(fields);
                fields.checkAllUsed();
                return fault;
            }
        }
        String known = FORMS.stream().map(form -> form.name).collect(Collectors.joining(", "));
        throw new IllegalArgumentException("there is no fault '" + words[0] + "', but " + known);
    }

    /**
     * The syntax of one kind of fault: its name, its group, and the key of each component of its record, in order.
     *
     * @param components are kept because every run traces its faults, and the JDK would link new accessors after each lookup
     */
    private record Form(
            String name,
            Group group,
            Class<? extends Fault> type,
            List<String> keys,
            List<RecordComponent> components) {
        Form(String name, Group group, Class<? extends Fault> type, String keys) {
            this(name, group, type, List.of(keys.split(" ")), List.of(type.getRecordComponents()));
        }

        String write(Fault fault) {
            FaultFields fields = new FaultFields();
            try {
                for (int i = 0; i < components.size(); i++) {
                    fields.put(keys.get(i), components.get(i).getAccessor().invoke(fault));
                }
            } catch (ReflectiveOperationException e) {
                throw new LinkageError(name, e);
            }
            return name + fields;
        }

        Fault read(FaultFields fields) {
            Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
            Object[] values = new Object[types.length];
            Arrays.setAll(values, i -> fields.take(keys.get(i), types[i]));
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
}
