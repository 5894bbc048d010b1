package dev.ariadne.sim.machine;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.socket.SocketUsage;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Names the sockets and files that a process has not closed. */
@Internal
public final class Leaks {
    private static final Duration DEAD_SOCKET_TIME = Duration.ofSeconds(10);
    private static final int NAMES_MAX = 3;

    private Leaks() {}

    /** Warns about the sockets that a program has not closed although it has seen their connections end. This needs no workload and takes no time. */
    public static void checkSockets(Machine machine) {
        List<String> peers = RunningProcess.of(machine).stream()
                .filter(process -> !process.isInfrastructure())
                .flatMap(process -> process.sockets().connections().stream())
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
            machine.machines().alarms().raise(GenericCheck.LEAK, detail);
        }
    }

    /** Groups the open files of a process by a hash of their path. The hash omits numbers, which differ between runs. */
    public static Map<String, List<String>> filesByKind(RunningProcess process) {
        return process.openFiles().stream()
                .collect(Collectors.groupingBy(
                        path -> Integer.toHexString(
                                path.replaceAll("\\p{XDigit}{4,}|\\d+", "#").hashCode()),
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
