package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.Fault.Direction;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.network.NetworkCounters;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.process.Booted;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.Supervisor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Injects network faults. */
final class NetworkNemesis {
    private final Agenda agenda;
    private final SimNetwork network;
    private final Supervisor supervisor;

    /** The actions that end the active late deliveries, each with the node that holds the messages. */
    private final Map<Runnable, Integer> deliveries = new LinkedHashMap<>();

    /** The quality to which links return after a fault. */
    private final Supplier<LinkQuality> usual;

    private Targets targets = word -> OptionalInt.empty();

    NetworkNemesis(Agenda agenda, SimNetwork network, Supervisor supervisor, Supplier<LinkQuality> usual) {
        this.agenda = agenda;
        this.network = network;
        this.supervisor = supervisor;
        this.usual = usual;
    }

    void resolveWith(Targets words) {
        targets = words;
    }

    /** If the fault is a network fault, begins it and returns true. Otherwise returns false. */
    boolean begin(FaultCase it) {
        Fault fault = it.fault;
        Runnable onEffect = () -> it.feel(true);
        if (fault instanceof Fault.Partition f) {
            cut(it, across(f.sides()), f.nanos());
        } else if (fault instanceof Fault.CutLink f) {
            cut(it, List.of(new Direction(f.from(), f.to())), f.nanos());
        } else if (fault instanceof Fault.Cut f) {
            cut(it, f.links(), f.nanos());
        } else if (fault instanceof Fault.Isolate f) {
            targets.node(f.target()).ifPresent(node -> cut(it, linksOf(node), f.nanos()));
        } else if (fault instanceof Fault.Hang f) {
            targets.node(f.target()).ifPresent(node -> hang(it, f, node));
        } else if (fault instanceof Fault.Clog f) {
            clog(it, f);
        } else if (fault instanceof Fault.LateDelivery f) {
            beginInStack(f.to(), OptionalLong.of(f.nanos()), stack -> stack.delayNextMessage(f.from(), onEffect));
        } else if (fault instanceof Fault.BlackHole f) {
            beginInStack(f.from(), OptionalLong.empty(), stack -> stack.loseNextConnection(f.to(), onEffect));
        } else if (fault instanceof Fault.StallConnection f) {
            beginInStack(
                    f.from(),
                    OptionalLong.of(f.nanos()),
                    stack -> stack.stallNextConnection(f.to(), f.nanos() / 3, onEffect));
        } else if (fault instanceof Fault.Reset f) {
            reset(it, f);
        } else if (fault instanceof Fault.Network f) {
            quality(it, f);
        } else if (fault instanceof Fault.BadLink f) {
            quality(it, f);
        } else {
            return false;
        }
        return true;
    }

    private void cut(FaultCase it, List<Direction> links, long nanos) {
        links.forEach(link -> network.cut(link.from(), link.to()));
        it.watch(grows(links, NetworkCounters::cutOff));
        agenda.endOutageAfter(nanos, endsOf(links), () -> {
            it.close();
            links.forEach(link -> network.mend(link.from(), link.to()));
        });
    }

    private static IntPredicate endsOf(List<Direction> links) {
        return node -> links.stream().anyMatch(link -> link.from() == node || link.to() == node);
    }

    private void hang(FaultCase it, Fault.Hang f, int node) {
        it.watch(grows(linksOf(node), NetworkCounters::held));
        new Hang(agenda, network, targets, it, f, node, peersOf(node)).begin();
    }

    private List<Integer> peersOf(int node) {
        return supervisor.exposed().stream().filter(other -> other != node).toList();
    }

    private List<Direction> linksOf(int node) {
        return across(List.of(List.of(node), peersOf(node)));
    }

    private void clog(FaultCase it, Fault.Clog f) {
        f.links().forEach(link -> network.clog(link.from(), link.to()));
        it.watch(grows(f.links(), NetworkCounters::held));
        agenda.endOutageAfter(f.nanos(), endsOf(f.links()), () -> {
            it.close();
            f.links().forEach(link -> network.unclog(link.from(), link.to()));
        });
    }

    /**
     * Begins a fault that a process's network stack implements.
     *
     * @param begin returns the action that ends the fault, which runs when all faults end or the optional duration is over
     */
    private void beginInStack(int node, OptionalLong nanos, Function<Booted, Runnable> begin) {
        SimProcess process = supervisor.process(node);
        Booted program = process.booted();
        if (program != null) {
            Runnable release = begin.apply(program);
            Runnable delivery = () -> {
                if (program.equals(process.booted())) { // a crash discards the held messages
                    release.run();
                }
            };
            deliveries.put(delivery, node);
            nanos.ifPresent(duration -> agenda.after(duration, () -> {
                deliveries.remove(delivery);
                delivery.run();
            }));
        }
    }

    /** Ends the late deliveries to all nodes except the given ones. */
    void deliverLateMessages(List<Integer> except) {
        deliveries.forEach((delivery, node) -> {
            if (!except.contains(node)) {
                delivery.run();
            }
        });
        deliveries.clear();
    }

    private void reset(FaultCase it, Fault.Reset f) {
        it.feel(network.isInUse(f.one(), f.other()));
        network.reset(f.one(), f.other());
    }

    private void quality(FaultCase it, Fault.Network f) {
        it.watch(grows(network::counters, changes(f.quality())));
        network.quality(f.quality());
        agenda.restoreAfter(f.nanos(), it, "network", () -> network.quality(usual.get()));
    }

    private void quality(FaultCase it, Fault.BadLink f) {
        it.watch(grows(() -> network.counters(f.from(), f.to()), changes(f.quality())));
        network.quality(f.from(), f.to(), f.quality());
        agenda.restoreAfter(
                f.nanos(), it, "link " + f.from() + ">" + f.to(), () -> network.commonQuality(f.from(), f.to()));
    }

    /** Returns a counter of the messages that the given quality treats differently than the usual quality does. */
    private ToLongFunction<NetworkCounters> changes(LinkQuality quality) {
        LinkQuality before = usual.get();
        boolean isSlower =
                !quality.latency().equals(before.latency()) || quality.bytesPerSecond() != before.bytesPerSecond();
        return counters -> isSlower
                ? counters.sent()
                : counters.lost() + counters.duplicated() + counters.corrupted() + counters.overflowed();
    }

    private BooleanSupplier grows(List<Direction> links, ToLongFunction<NetworkCounters> count) {
        ToLongFunction<Direction> one = link -> count.applyAsLong(network.counters(link.from(), link.to()));
        long before = links.stream().mapToLong(one).sum();
        return () -> links.stream().mapToLong(one).sum() > before;
    }

    private static BooleanSupplier grows(Supplier<NetworkCounters> counters, ToLongFunction<NetworkCounters> count) {
        long before = count.applyAsLong(counters.get());
        return () -> count.applyAsLong(counters.get()) > before;
    }

    private static List<Direction> across(List<List<Integer>> sides) {
        List<Direction> links = new ArrayList<>();
        for (List<Integer> side : sides) {
            for (List<Integer> other : sides) {
                if (side != other) {
                    side.forEach(from -> other.forEach(to -> links.add(new Direction(from, to))));
                }
            }
        }
        return links;
    }
}
