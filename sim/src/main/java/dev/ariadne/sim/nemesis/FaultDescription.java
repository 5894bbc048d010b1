package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.text.Quantities.duration;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Describes a fault in plain English, with the names of its machines. */
@Internal
public final class FaultDescription {
    private final LongFunction<String> names;

    private FaultDescription(LongFunction<String> names) {
        this.names = names;
    }

    /**
     * Returns a description such as "power loss on server, restart after 1.2 s".
     *
     * @param names returns the name of a process, given its ID
     */
    public static String of(Fault fault, LongFunction<String> names) {
        FaultDescription description = new FaultDescription(names);
        String text = description.ofProcess(fault);
        text = text == null ? description.ofNetwork(fault) : text;
        text = text == null ? description.ofDisk(fault) : text;
        text = text == null ? description.ofSite(fault) : text;
        return text == null ? PlanText.write(fault) : text;
    }

    /**
     * Describes a fault of a traced run. For a power loss on all nodes, the description lists the affected machines, because clients are not
     * affected.
     */
    public static String of(TimedFault timed, Chronicle chronicle) {
        if (timed.fault() instanceof Fault.PowerLoss loss) {
            List<String> hit = chronicle.events().stream()
                    .filter(event -> event.time() == timed.at() && chronicle.isMachine(event.subject()))
                    .filter(event ->
                            event.kind().equals("crash") || event.kind().equals("power-loss"))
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

    private @Nullable String ofSite(Fault fault) {
        if (fault instanceof Fault.AtSite f && FaultVariants.waitsForStep(f)) {
            return "when " + name(f.node()) + step(Step.Name.parse(f.site())) + ": " + of(f.fault(), names);
        } else if (fault instanceof Fault.AtSite f) {
            return "when " + name(f.node()) + " reaches " + site(f.site(), f.nth()) + ": " + of(f.fault(), names);
        } else if (fault instanceof Fault.AtStep f) {
            return "during the startup of " + name(f.node()) + ", after "
                    + f.step().replaceFirst(":", " ") + (f.nth() == 1 ? "" : " (number " + f.nth() + ")") + ": "
                    + of(f.fault(), names);
        } else if (fault instanceof Fault.Hold f) {
            String stop = f.nanos() == 0 ? " is preempted" : " is held" + lasting(f.nanos());
            return "a thread of " + name(f.node()) + stop + " at " + site(f.site(), f.nth());
        } else if (fault instanceof Fault.WakeUp f) {
            return "a thread of " + name(f.node()) + " wakes up spuriously at " + site(f.site(), f.nth());
        }
        return null;
    }

    private String step(Step.Name step) {
        return (step.peer() == Step.NO_PEER ? " uses its disk" : " is about to send to " + name(step.peer()))
                + (step.lines().isEmpty() ? "" : " at " + String.join(", called from ", step.lines()));
    }

    /** Shortens the name of a site by omitting its package, its number within the line, and the hash of its callers. */
    private static String site(String name, long nth) {
        return name.replaceFirst("^.*\\.([^.]+\\.[^.]+:)", "$1").replaceFirst("(\\.\\d+)?(~\\w+)?$", "")
                + (nth == 1 ? "" : " (pass " + nth + ")");
    }

    private @Nullable String ofProcess(Fault fault) {
        if (fault instanceof Fault.Crash f) {
            return crash(f.kind(), f.node()) + restart(f.downNanos());
        } else if (fault instanceof Fault.CrashInCall f) {
            String call =
                    f.count() == 1 ? "its next " + call(f.call()) : call(f.call()) + " " + f.count() + " from now";
            return crash(f.kind(), f.node())
                    + (f.perMille() > 1_000 ? " just after " : " during ")
                    + call
                    + restart(f.downNanos());
        } else if (fault instanceof Fault.CrashInRecovery f) {
            return crash(f.kind(), f.node()) + ", and again in disk call " + f.count() + " of its recovery"
                    + restart(f.downNanos());
        } else if (fault instanceof Fault.PowerLoss f) {
            return "power loss on all nodes" + restart(f.downNanos());
        } else if (fault instanceof Fault.Stop f) {
            return "graceful stop of " + name(f.node()) + restart(f.downNanos());
        } else if (fault instanceof Fault.StopTarget f) {
            return "graceful stop of the current " + f.target() + restart(f.downNanos());
        } else if (fault instanceof Fault.Restart f) {
            return "start of " + name(f.node()) + ", if it is down";
        } else if (fault instanceof Fault.RollingRestart f) {
            return "rolling restart, with each node down" + lasting(f.downNanos());
        } else if (fault instanceof Fault.Deploy f) {
            return (f.isBack() ? "rollback of " : "upgrade of ") + name(f.node()) + " to " + f.program()
                    + restart(f.downNanos());
        } else if (fault instanceof Fault.Custom f) {
            return f.name() + " on " + name(f.node()) + lasting(f.nanos());
        } else if (fault instanceof Fault.Pause f) {
            return name(f.node()) + " is paused" + lasting(f.nanos());
        } else if (fault instanceof Fault.SlowCpu f) {
            return name(f.node()) + " runs " + f.factor() + " times slower" + lasting(f.nanos());
        } else if (fault instanceof Fault.Drift f) {
            String rate = f.ppm() == -1_000_000
                    ? " stops"
                    : " runs " + percent(Math.abs(f.ppm()) / 1e6) + (f.ppm() < 0 ? " slow" : " fast");
            return "the clock of " + name(f.node()) + rate + lasting(f.nanos());
        } else if (fault instanceof Fault.SkipClock f) {
            return "the clock of " + name(f.node()) + " jumps forward by " + duration(f.nanos());
        } else if (fault instanceof Fault.SetClock f) {
            return "the wall clock of " + name(f.node()) + " is set " + (f.nanos() < 0 ? "back" : "forward") + " by "
                    + duration(Math.abs(f.nanos()));
        }
        return null;
    }

    private @Nullable String ofNetwork(Fault fault) {
        if (fault instanceof Fault.Partition f) {
            return "partition between " + f.sides().stream().map(this::side).collect(Collectors.joining(" and "))
                    + lasting(f.nanos());
        } else if (fault instanceof Fault.CutLink f) {
            return "messages from " + name(f.from()) + " to " + name(f.to()) + " are dropped" + lasting(f.nanos());
        } else if (fault instanceof Fault.Cut f) {
            return "messages " + links(f.links()) + " are dropped" + lasting(f.nanos());
        } else if (fault instanceof Fault.Clog f) {
            return "messages " + links(f.links()) + " are held back" + lasting(f.nanos());
        } else if (fault instanceof Fault.LateDelivery f) {
            return "one message from " + name(f.from()) + " to " + name(f.to()) + " arrives " + duration(f.nanos())
                    + " late";
        } else if (fault instanceof Fault.BlackHole f) {
            return "one connection from " + name(f.from()) + " to " + name(f.to())
                    + " is lost silently and permanently";
        } else if (fault instanceof Fault.StallConnection f) {
            return "one connection from " + name(f.from()) + " to " + name(f.to()) + " is silent" + lasting(f.nanos())
                    + ", and permanently if " + name(f.from()) + " keeps using it";
        } else if (fault instanceof Fault.Isolate f) {
            return "the current " + f.target() + " is isolated" + lasting(f.nanos());
        } else if (fault instanceof Fault.Hang f) {
            return "the connections of the current " + f.target() + " hang for up to " + duration(f.nanos());
        } else if (fault instanceof Fault.Reset f) {
            return "connections between " + name(f.one()) + " and " + name(f.other()) + " are reset";
        } else if (fault instanceof Fault.BadLink f) {
            return "bad link from " + name(f.from()) + " to " + name(f.to()) + lasting(f.nanos())
                    + quality(f.quality());
        } else if (fault instanceof Fault.Network f) {
            return "bad network" + lasting(f.nanos()) + quality(f.quality());
        }
        return null;
    }

    private @Nullable String ofDisk(Fault fault) {
        if (fault instanceof Fault.FailDisk f) {
            return disk(f.node()) + " fails " + calls(f.times(), f.call()) + within(f.nanos());
        } else if (fault instanceof Fault.ShortTransfers f) {
            return disk(f.node()) + " transfers only a part of " + calls(f.times(), f.call()) + within(f.nanos())
                    + (f.thrown() ? " and reports an error" : "");
        } else if (fault instanceof Fault.SlowDisk f) {
            return disk(f.node()) + " is " + f.factor() + " times slower" + lasting(f.nanos());
        } else if (fault instanceof Fault.StallDisk f) {
            return disk(f.node()) + " stalls" + lasting(f.nanos());
        } else if (fault instanceof Fault.FillDisk f) {
            return disk(f.node()) + " has only " + Quantities.count(f.roomBytes(), "byte") + " free"
                    + lasting(f.nanos());
        } else if (fault instanceof Fault.BitRot f) {
            return "bit rot in " + Quantities.count(f.sectors(), "sector") + " on " + name(f.node());
        } else if (fault instanceof Fault.MisdirectedWrite f) {
            return disk(f.node()) + " overwrites one sector with another";
        } else if (fault instanceof Fault.MisdirectedReads f) {
            return disk(f.node()) + " returns a wrong sector in " + calls(f.times(), DiskCall.READ) + within(f.nanos());
        } else if (fault instanceof Fault.Wipe f) {
            return name(f.node()) + " loses its whole disk" + restart(f.downNanos());
        }
        return null;
    }

    private String name(int node) {
        return names.apply(node);
    }

    private String crash(Crash kind, int node) {
        return (kind == Crash.POWER_FAILURE ? "power loss on " : "crash (kill -9) of ") + name(node);
    }

    private String disk(int node) {
        return "the disk of " + name(node);
    }

    private String side(List<Integer> nodes) {
        String all = nodes.stream().map(this::name).collect(Collectors.joining(", "));
        return nodes.size() == 1 ? all : "{" + all + "}";
    }

    private String links(List<Fault.Direction> links) {
        List<String> parts = new ArrayList<>();
        for (Fault.Direction link : links) {
            if (!links.contains(new Fault.Direction(link.to(), link.from()))) {
                parts.add("from " + name(link.from()) + " to " + name(link.to()));
            } else if (link.from() <= link.to()) {
                parts.add("between " + name(link.from()) + " and " + name(link.to()));
            }
        }
        return String.join(", ", parts);
    }

    private static String quality(LinkQuality quality) {
        List<String> parts = new ArrayList<>();
        parts.add("median latency " + duration(quality.latency().nanos(0.5)));
        if (quality.loss() > 0) {
            parts.add(percent(quality.loss()) + " lost");
        }
        if (quality.duplicate() > 0) {
            parts.add(percent(quality.duplicate()) + " duplicated");
        }
        if (quality.corrupt() > 0) {
            parts.add(percent(quality.corrupt()) + " corrupted");
        }
        if (quality.bytesPerSecond() > 0) {
            parts.add(Quantities.count(quality.bytesPerSecond(), "byte") + " per second");
        }
        return ": " + String.join(", ", parts);
    }

    private static String call(DiskCall call) {
        return call == DiskCall.META ? "metadata call" : call.name().toLowerCase(Locale.ROOT);
    }

    private static String calls(int times, DiskCall call) {
        return times == 1 ? "the next " + call(call) : "the next " + Quantities.count(times, call(call));
    }

    private static String percent(double share) {
        return Quantities.decimal(share * 100) + "%";
    }

    private static String restart(long nanos) {
        return ", restart after " + duration(nanos);
    }

    private static String lasting(long nanos) {
        return " for " + duration(nanos);
    }

    private static String within(long nanos) {
        return " within " + duration(nanos);
    }
}
