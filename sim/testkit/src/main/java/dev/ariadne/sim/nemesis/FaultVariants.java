package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.schedule.Step;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Reads and changes the properties that many kinds of faults share, for experiments with a failing run. */
@Internal
public final class FaultVariants {
    /** The parts of a system that faults affect. */
    public enum Group {
        CRASH,
        STOP,
        PAUSE,
        CLOCK,
        DISK,
        NETWORK,
        OTHER,
    }

    private FaultVariants() {}

    public static Group groupOf(Fault fault) {
        return FaultForm.of(fault).group();
    }

    static boolean isOutage(Fault fault) {
        return FaultFamilies.of(fault).isOutage(fault);
    }

    /** Returns whether a fault leaves a lost connection, corrupted data or a wrong clock, which the program may first notice much later. */
    public static boolean isPermanent(Fault fault) {
        return FaultFamilies.of(fault).isPermanent(fault);
    }

    /** Returns the fault that a line injects when the call, code site, handler or startup event that it waits for is reached. Returns any other fault unchanged. */
    public static Fault immediate(Fault fault) {
        if (fault instanceof Fault.CrashInCall crash) {
            return new Fault.Crash(crash.node(), crash.kind(), crash.downNanos());
        } else if (fault instanceof Fault.CrashInOperation crash) {
            return new Fault.Crash(crash.node(), crash.kind(), crash.downNanos());
        } else if (fault instanceof Fault.AtSite site) {
            return immediate(site.fault());
        } else if (fault instanceof Fault.AtHandler handler) {
            return immediate(handler.fault());
        }
        return fault instanceof Fault.AtStep step ? immediate(step.fault()) : fault;
    }

    /** Returns whether a fault can begin at another time. A rollout or the start of a server decides the time of the other faults. */
    public static boolean isMovable(Fault fault) {
        return !(fault instanceof Fault.Deploy) && !(fault instanceof Fault.AtStep) && !Switches.isSwitch(fault);
    }

    /**
     * Returns whether a line waits for a {@link Step}, and therefore hits the same code whenever it begins. A {@link Fault.AtStep} line does not: it
     * waits for a startup event.
     */
    public static boolean waitsForStep(Fault fault) {
        return fault instanceof Fault.AtSite aimed && Step.Name.matches(aimed.site());
    }

    /** Returns the single node at which a line is aimed. A network fault has none. */
    public static OptionalInt nodeOf(Fault fault) {
        return FaultForm.find(fault, List.of("node"))
                .mapToInt(Integer.class::cast)
                .findFirst();
    }

    /** Returns a fault with another duration, or an instant fault unchanged. */
    public static Fault withDuration(Fault fault, long nanos) {
        return FaultForm.replace(fault, FaultForm.DURATION_KEYS, any -> nanos);
    }

    /** Returns the plan text of a fault without its nodes and its duration, such as {@code slow-disk factor=8}. */
    public static String settingsOf(Fault fault) {
        return FaultText.write(
                fault, key -> !FaultForm.NODE_KEYS.contains(key) && !FaultForm.DURATION_KEYS.contains(key));
    }

    /** Returns a fault in which two nodes have changed places. */
    static Fault swapNodes(Fault fault, int one, int other) {
        IntUnaryOperator swap = node -> node == one ? other : node == other ? one : node;
        return FaultForm.replace(fault, FaultForm.NODE_KEYS, component -> renumber(component, swap));
    }

    private static Object renumber(Object component, IntUnaryOperator numbers) {
        if (component instanceof List<?> list) {
            return list.stream().map(each -> renumber(each, numbers)).toList();
        } else if (component instanceof Fault.Direction link) {
            return new Fault.Direction(numbers.applyAsInt(link.from()), numbers.applyAsInt(link.to()));
        }
        return numbers.applyAsInt((Integer) component);
    }
}
