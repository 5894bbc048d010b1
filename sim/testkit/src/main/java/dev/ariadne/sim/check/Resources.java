package dev.ariadne.sim.check;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.hook.memory.CollectionFields;
import dev.ariadne.sim.hook.thread.ExecutorHooks;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.OpenResources;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.socket.Repetitions;
import dev.ariadne.sim.socket.SocketUsage;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Measures the resources of the user's programs. This does not affect the run. */
@Internal
public final class Resources {
    private static final Duration DEAD_SOCKET_TIME = Duration.ofSeconds(10);
    private static final int NAMES_MAX = 3;
    private static final Pattern NUMBER = Pattern.compile("\\p{XDigit}{4,}|\\d+");

    private Resources() {}

    /** The periodic tasks, the dead threads and the requests of one process, which are kept after the process has ended. */
    record Activities(PeriodicTasks tasks, DeadThreads threads, Repetitions requests) {}

    private static Stream<RunningProcess> processOf(Machine machine) {
        return RunningProcess.of(machine).filter(running -> !running.isInfrastructure()).stream();
    }

    private static Stream<SocketUsage.Connection> connectionsOf(Machine machine) {
        return processOf(machine).flatMap(process -> process.sockets().connections().stream());
    }

    /** Removes the parts of a name that can differ between two runs with one bug. */
    public static String withoutNumbers(String name) {
        return NUMBER.matcher(name).replaceAll("#");
    }

    /** Returns the threads and the outgoing connections of a machine's current process. */
    public static Stream<Usage> handles(Machine machine) {
        List<Usage> all = new ArrayList<>();
        threadsOf(machine).asMap().forEach((name, threads) -> all.add(ofThreads(machine, name, List.copyOf(threads))));
        List<String> peers = connectionsOf(machine)
                .filter(Resources::isOpenToServer)
                .map(SocketUsage.Connection::peer)
                .toList();
        all.add(new Usage(
                Usage.Kind.SOCKETS,
                "",
                peers.size(),
                machine.name() + " has " + peers.size() + " open connections to " + list(peers)));
        return all.stream();
    }

    private static boolean isOpenToServer(SocketUsage.Connection connection) {
        return connection.isOutgoing() && !connection.hasEnded();
    }

    private static ImmutableListMultimap<String, SimThread> threadsOf(Machine machine) {
        return Multimaps.index(
                processOf(machine)
                        .flatMap(process -> process.threads().stream())
                        .iterator(),
                thread -> withoutNumbers(thread.name()));
    }

    /** A pool counts once, because it may grow to its limit during an outage. A name such as {@code loop-3-17} also identifies a pool. */
    @SuppressWarnings("ReferenceEquality") // a set would assign identity hashes, which the program could observe
    private static List<SimThread> firstOfEachOwner(String name, List<SimThread> threads) {
        List<SimThread> first = new ArrayList<>();
        List<Object> owners = new ArrayList<>();
        for (SimThread thread : threads) {
            Object pool = ExecutorHooks.poolOf(thread.thread());
            Object owner = pool != null ? pool : namesPool(name) ? thread.name().replaceFirst("\\d+\\D*$", "") : thread;
            if (owners.stream().noneMatch(other -> owner instanceof String ? owner.equals(other) : owner == other)) {
                owners.add(owner);
                first.add(thread);
            }
        }
        return first;
    }

    private static boolean namesPool(String name) {
        return name.indexOf('#') < name.lastIndexOf('#');
    }

    private static Usage ofThreads(Machine machine, String name, List<SimThread> threads) {
        List<SimThread> owners = firstOfEachOwner(name, threads);
        boolean arePools = namesPool(name) || ExecutorHooks.poolOf(owners.get(0).thread()) != null;
        SimThread last = threads.get(threads.size() - 1);
        String text = machine.name() + " has "
                + Quantities.count(owners.size(), arePools ? "thread pool" : "thread")
                + " with names such as " + last.name();
        return new Usage(
                Usage.Kind.THREADS,
                name,
                owners.size(),
                text,
                last.startLine().stream().toArray(StackTraceElement[]::new));
    }

    /** Returns the collections in the fields of the user's code. Those of the test do not count, because a test may record each failure. */
    public static Stream<Usage> collections(Machine machine) {
        return collections(machine, field -> true);
    }

    /** Returns those {@link #collections} whose size the program does not seem to limit. */
    public static Stream<Usage> collectionsWithoutLimit(Machine machine) {
        return collections(machine, field -> !field.isWithinLimit());
    }

    private static Stream<Usage> collections(Machine machine, Predicate<CollectionFields.Field> isWanted) {
        return processOf(machine)
                .flatMap(process -> CollectionFields.of(process.statics()).stream()
                        .filter(isWanted)
                        .filter(field -> field.size() > 0
                                && !process.isTestCode(
                                        SourceLine.at(field.line).frame().getClassName()))
                        .map(field -> new Usage(
                                field.isBounded() ? Usage.Kind.BOUNDED_ELEMENTS : Usage.Kind.ELEMENTS,
                                field.name,
                                field.size(),
                                field.name + " on " + machine.name() + " has " + field.size() + " elements",
                                SourceLine.at(field.line).frame())));
    }

    /** Returns the retries and the ended periodic tasks of all processes that a machine has had. The test must have ended. */
    public static Stream<Usage> activities(Machine machine, long tasksEndedSince) {
        return ProgramChecks.of(machine).activities.get(machine.id()).stream()
                .flatMap(each -> Stream.concat(
                        each.tasks.usage(tasksEndedSince),
                        each.requests.longest().stream().map(storm -> ofRetries(machine, storm))));
    }

    /** Returns the dead threads of all processes that a machine has had. */
    public static Stream<DeadThreads.Death> deadThreads(Machine machine) {
        return ProgramChecks.of(machine).activities.get(machine.id()).stream().flatMap(each -> each.threads.deaths());
    }

    private static Usage ofRetries(Machine machine, Repetitions.Storm storm) {
        return new Usage(
                Usage.Kind.RETRIES,
                withoutNumbers(machine.name()),
                storm.target(),
                storm.attempts(),
                machine.name() + " repeated a request, and got " + storm.attempts()
                        + " equal responses within one second",
                storm.stack(),
                null,
                false);
    }

    /** Reports the sockets that a program has not closed although it has seen their connections end. This needs no workload and takes no time. */
    public static void checkSockets(Machine machine) {
        List<Handle> dead =
                socketsOf(machine, each -> each.hasEnded() && each.unusedNanos() >= DEAD_SOCKET_TIME.toNanos());
        for (List<Handle> leaked : byOrigin(dead)) {
            List<String> peers = Lists.transform(leaked, Handle::name);
            List<String> others =
                    peers.stream().filter(peer -> !peer.equals(peers.get(0))).toList();
            String detail = machine.name() + " has not closed " + peers.size()
                    + " of its sockets, although it saw their connections end at least " + DEAD_SOCKET_TIME.toSeconds()
                    + " s ago. The first was connected to " + peers.get(0) + "."
                    + (others.isEmpty() ? "" : " Others were connected to " + list(others) + ".");
            ProgramChecks.of(machine).checks.alarms().raise(GenericCheck.LEAK, leakOf(leaked, detail));
        }
    }

    /**
     * An open file or socket.
     *
     * @param name the path or the peer
     * @param origin the innermost lines of the code that has opened it
     */
    public record Handle(String name, List<StackTraceElement> origin) {}

    private static List<Handle> socketsOf(Machine machine, Predicate<SocketUsage.Connection> isWanted) {
        return processOf(machine)
                .flatMap(process -> process.sockets().connections().stream()
                        .filter(isWanted)
                        .map(each -> new Handle(each.peer(), OpenResources.linesOf(process, each.opening()))))
                .toList();
    }

    /** Groups handles by the code that has opened them, because each such place is a bug of its own. */
    public static Collection<List<Handle>> byOrigin(List<Handle> handles) {
        return Multimaps.asMap(Multimaps.index(handles, Handle::origin)).values();
    }

    /** Identifies a leak by the paths of its files or the peers of its sockets, and by their common origin. */
    public static Alarm leakOf(List<Handle> leaked, String detail) {
        List<List<StackTraceElement>> origin = List.of(leaked.get(0).origin);
        return Evidence.ofAll(leaked.stream()
                        .map(handle -> Evidence.of(Evidence.Kind.RESOURCE, withoutNumbers(handle.name)))
                        .toList())
                .attachTo(new Alarm(detail + describe(origin)).openedAt(origin));
    }

    /** Returns a sentence for each origin that has lines, with a leading space. */
    public static String describe(List<List<StackTraceElement>> origins) {
        return origins.stream()
                .filter(lines -> !lines.isEmpty())
                .map(lines -> " Opened at " + String.join(" < ", Lists.transform(lines, Origin::line)) + ".")
                .collect(Collectors.joining());
    }

    /**
     * Returns the places that have each opened at least the given number of the sockets or threads of a usage. The stack of a usage of threads
     * already has one such place, so the result omits it.
     */
    public static List<List<StackTraceElement>> originsOf(Machine machine, Usage usage, int least) {
        Stream<List<StackTraceElement>> origins = switch (usage.kind()) {
            case SOCKETS ->
                socketsOf(machine, Resources::isOpenToServer).stream().map(Handle::origin);
            case THREADS ->
                firstOfEachOwner(usage.name(), threadsOf(machine).get(usage.name())).stream()
                        .map(thread -> thread.startLine().stream().toList());
            default -> Stream.empty();
        };
        return origins.collect(ImmutableMultiset.toImmutableMultiset()).entrySet().stream()
                .filter(origin -> origin.getCount() >= least && !usage.stack().equals(origin.getElement()))
                .map(Multiset.Entry::getElement)
                .toList();
    }

    /** Groups the open files of a process by a hash of their path. The hash omits numbers, which differ between runs. */
    public static Map<String, List<Handle>> filesByKind(Machine machine) {
        return processOf(machine)
                .flatMap(process -> OpenResources.filesOf(process).stream()
                        .map(file -> new Handle(file.path(), OpenResources.linesOf(process, file.stack()))))
                .collect(Collectors.groupingBy(
                        file -> Integer.toHexString(withoutNumbers(file.name).hashCode()),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    /** Lists the first distinct names. */
    public static String list(List<String> names) {
        List<String> distinct = names.stream().distinct().toList();
        return distinct.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + (distinct.size() > NAMES_MAX ? " and " + (distinct.size() - NAMES_MAX) + " more" : "");
    }
}
