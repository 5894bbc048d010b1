package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.text.Quantities.duration;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Describes a fault in plain English, with the names of its machines. */
@Internal
public final class FaultDescription {
    private FaultDescription() {}

    /**
     * Returns a description such as "power loss on server, restart after 1.2 s".
     *
     * @param names returns the name of a process, given its ID
     */
    public static String of(Fault fault, LongFunction<String> names) {
        return FaultFamilies.of(fault).describe(fault, names);
    }

    /**
     * Describes a fault of a traced run. For a power loss on all nodes, the description lists the affected machines, because clients are not
     * affected.
     */
    public static String of(TimedFault timed, Chronicle chronicle) {
        if (timed.fault() instanceof Fault.PowerLoss loss) {
            List<String> hit = chronicle.events().stream()
                    .filter(event -> event.time() == timed.at() && chronicle.isMachine(event.subject()))
                    .filter(event -> event.isAnyOf(EventKind.CRASH, EventKind.POWER_LOSS))
                    .map(event -> chronicle.nameOf(event.subject()))
                    .distinct()
                    .toList();
            if (!hit.isEmpty()) {
                return "power loss on " + String.join(" and ", hit) + restart(loss.downNanos());
            }
        }
        return of(timed.fault(), chronicle::nameOf);
    }

    /** Describes the fault of a {@code nemesis} event. A test can record such an event itself, which then has only its text. */
    public static String of(Event event, Function<Fault, String> describe) {
        return event.value() instanceof Fault fault ? describe.apply(fault) : event.text();
    }

    /** Returns a phrase for a network fault that can begin a sentence, such as "The partition of db". */
    public static String networkSubject(Fault fault, LongFunction<String> names) {
        return NetworkFamily.subjectOf(fault, names);
    }

    static String crashOf(Crash kind, String machine) {
        return (kind == Crash.POWER_FAILURE ? "power loss on " : "crash (kill -9) of ") + machine;
    }

    static String percent(double share) {
        return Quantities.decimal(share * 100) + "%";
    }

    static String restart(long nanos) {
        return ", restart after " + duration(nanos);
    }

    static String lasting(long nanos) {
        return " for " + duration(nanos);
    }
}
