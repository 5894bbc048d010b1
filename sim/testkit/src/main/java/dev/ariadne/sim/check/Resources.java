package dev.ariadne.sim.check;

import com.google.common.collect.Multimaps;
import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.hook.memory.CollectionFields;
import dev.ariadne.sim.hook.thread.ExecutorHooks;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.socket.Repetitions;
import dev.ariadne.sim.socket.SocketUsage;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.thread.SimThread;
import java.time.Duration;
import java.util.ArrayList;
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
        Multimaps.index(
                        processOf(machine)
                                .flatMap(process -> process.threads().stream())
                                .iterator(),
                        thread -> withoutNumbers(thread.name()))
                .asMap()
                .forEach((name, threads) -> all.add(ofThreads(machine, name, List.copyOf(threads))));
        List<String> peers = connectionsOf(machine)
                .filter(each -> each.isOutgoing() && !each.hasEnded())
                .map(SocketUsage.Connection::peer)
                .toList();
        all.add(new Usage(
                Usage.Kind.SOCKETS,
                "",
                peers.size(),
                machine.name() + " has " + peers.size() + " open connections to " + list(peers)));
        return all.stream();
    }

    /** A pool counts once, because it may grow to its limit during an outage. A name such as {@code loop-3-17} also identifies a pool. */
    @SuppressWarnings("ReferenceEquality") // a set would assign identity hashes, which the program could observe
    private static Usage ofThreads(Machine machine, String name, List<SimThread> threads) {
        List<Object> owners = new ArrayList<>();
        for (SimThread thread : threads) {
            Object pool = ExecutorHooks.poolOf(thread.thread());
            boolean namesPool = name.indexOf('#') < name.lastIndexOf('#');
            Object owner = pool != null ? pool : namesPool ? thread.name().replaceFirst("\\d+\\D*$", "") : thread;
            if (owners.stream().noneMatch(other -> owner instanceof String ? owner.equals(other) : owner == other)) {
                owners.add(owner);
            }
        }
        SimThread last = threads.get(threads.size() - 1);
        String text = machine.name() + " has "
                + Quantities.count(owners.size(), owners.get(0) instanceof SimThread ? "thread" : "thread pool")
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
        List<String> peers = connectionsOf(machine)
                .filter(each -> each.hasEnded() && each.unusedNanos() >= DEAD_SOCKET_TIME.toNanos())
                .map(SocketUsage.Connection::peer)
                .toList();
        if (!peers.isEmpty()) {
            List<String> others =
                    peers.stream().filter(peer -> !peer.equals(peers.get(0))).toList();
            String detail = machine.name() + " has not closed " + peers.size()
                    + " of its sockets, although it saw their connections end at least " + DEAD_SOCKET_TIME.toSeconds()
                    + " s ago. The first was connected to " + peers.get(0) + "."
                    + (others.isEmpty() ? "" : " Others were connected to " + list(others) + ".");
            ProgramChecks.of(machine)
                    .checks
                    .alarms()
                    .raise(GenericCheck.LEAK, evidenceOf(peers).attachTo(new Alarm(detail)));
        }
    }

    /** Identifies a leak by the paths of its files or the peers of its sockets. */
    public static Evidence evidenceOf(List<String> leaked) {
        return Evidence.ofAll(leaked.stream()
                .map(name -> Evidence.of(Evidence.Kind.RESOURCE, withoutNumbers(name)))
                .toList());
    }

    /** Groups the open files of a process by a hash of their path. The hash omits numbers, which differ between runs. */
    public static Map<String, List<String>> filesByKind(Machine machine) {
        return processOf(machine)
                .flatMap(process -> process.openFiles().stream())
                .collect(Collectors.groupingBy(
                        path -> Integer.toHexString(withoutNumbers(path).hashCode()),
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
