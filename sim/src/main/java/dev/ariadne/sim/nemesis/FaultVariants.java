package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.schedule.Step;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    private static final Pattern NODE = Pattern.compile(" node=(\\d+)");
    private static final Pattern NODE_FIELD = Pattern.compile(" (?:node|from|to|one|other|sides|links)=\\S+");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern DURATION = Pattern.compile("(?<= (?:for|down)=)\\d+");

    private FaultVariants() {}

    public static Group groupOf(Fault fault) {
        return FaultText.group(fault);
    }

    /** Returns whether a fault makes a process, a link or a disk unavailable for its duration. */
    static boolean isOutage(Fault fault) {
        return switch (groupOf(fault)) {
            case CRASH -> !(fault instanceof Fault.CrashInCall);
            case STOP, PAUSE -> true;
            case NETWORK ->
                !(fault instanceof Fault.Network || fault instanceof Fault.BadLink || fault instanceof Fault.Hang);
            case DISK -> fault instanceof Fault.StallDisk;
            case CLOCK, OTHER -> false;
        };
    }

    /** Returns the fault that a line injects when the call, code site or step that it waits for is reached. Returns any other fault unchanged. */
    public static Fault immediate(Fault fault) {
        if (fault instanceof Fault.CrashInCall crash) {
            return new Fault.Crash(crash.node(), crash.kind(), crash.downNanos());
        } else if (fault instanceof Fault.AtSite site) {
            return immediate(site.fault());
        }
        return fault instanceof Fault.AtStep step ? immediate(step.fault()) : fault;
    }

    /** Returns whether a fault can begin at another time. A rollout or the start of a server decides the time of the other faults. */
    public static boolean isMovable(Fault fault) {
        return !(fault instanceof Fault.Deploy) && !(fault instanceof Fault.AtStep) && !Switches.isSwitch(fault);
    }

    /** Returns whether a line waits for a {@link Step}, and therefore hits the same code whenever it begins. */
    public static boolean isAtStep(Fault fault) {
        return fault instanceof Fault.AtSite aimed && Step.Name.matches(aimed.site());
    }

    public static OptionalInt nodeOf(Fault fault) {
        Matcher node = NODE.matcher(FaultText.write(fault));
        return node.find() ? OptionalInt.of(Integer.parseInt(node.group(1))) : OptionalInt.empty();
    }

    /** Returns how long a fault lasts, or how long its victim is down. */
    public static OptionalLong durationOf(Fault fault) {
        Matcher duration = DURATION.matcher(FaultText.write(fault));
        return duration.find() ? OptionalLong.of(Long.parseLong(duration.group())) : OptionalLong.empty();
    }

    /** Returns a fault in which two nodes have changed places. */
    static Fault swapNodes(Fault fault, int one, int other) {
        Function<MatchResult, String> swap = number -> {
            int node = Integer.parseInt(number.group());
            return Integer.toString(node == one ? other : node == other ? one : node);
        };
        return FaultText.read(NODE_FIELD
                .matcher(FaultText.write(fault))
                .replaceAll(field -> NUMBER.matcher(field.group()).replaceAll(swap)));
    }

    public static Fault withDuration(Fault fault, long nanos) {
        return FaultText.read(DURATION.matcher(FaultText.write(fault)).replaceFirst(Long.toString(nanos)));
    }
}
