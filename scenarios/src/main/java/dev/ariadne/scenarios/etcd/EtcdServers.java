package dev.ariadne.scenarios.etcd;

import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.Machine;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Three etcd servers, each on its own machine. Their roles are derived from their logs. */
final class EtcdServers {
    static final String PROGRAM = "etcd";
    static final int CLIENT_PORT = 2379;

    /** The IDs of the machines. They must be the first machines of their run. */
    static final List<Integer> IDS = List.of(1, 2, 3);

    private static final int PEER_PORT = 2380;
    private static final Pattern ELECTED = Pattern.compile("became leader at term (\\d+)");

    /** The machine that won the election of each term. */
    private final TreeMap<Long, Machine> leaders = new TreeMap<>();

    /** Adds the servers, which start when simulated time next passes. */
    EtcdServers(Sim sim, EtcdSettings settings) {
        Cluster cluster = sim.cluster(PROGRAM, IDS.size(), Linux.program(PROGRAM), node -> arguments(node, settings));
        cluster.readyOnPort(CLIENT_PORT);
        cluster.machines().forEach(machine -> machine.onPrint(line -> logged(machine, line)));
    }

    private static List<String> arguments(Cluster.Node node, EtcdSettings settings) {
        return List.of(
                "--name=" + node.name(),
                "--data-dir=/data",
                "--listen-client-urls=" + url("0.0.0.0", CLIENT_PORT),
                "--advertise-client-urls=" + url(node.name(), CLIENT_PORT),
                "--listen-peer-urls=" + url("0.0.0.0", PEER_PORT),
                "--initial-advertise-peer-urls=" + url(node.name(), PEER_PORT),
                "--initial-cluster=" + node.cluster().join(peer -> peer.name() + "=" + url(peer.name(), PEER_PORT)),
                "--election-timeout=500",
                "--snapshot-count=" + settings.snapshotCount(),
                "--pre-vote=" + settings.preVote());
    }

    private static String url(String host, int port) {
        return "http://" + host + ":" + port;
    }

    private void logged(Machine machine, String line) {
        Matcher elected = ELECTED.matcher(line);
        if (elected.find()) {
            leaders.put(Long.valueOf(elected.group(1)), machine);
        }
    }

    /** Returns the winner of the latest election, if it is up. */
    OptionalInt leader() {
        Machine last = leaders.isEmpty() ? null : leaders.get(leaders.lastKey());
        return last != null && last.isUp() ? OptionalInt.of(last.id()) : OptionalInt.empty();
    }

    int termsWithLeader() {
        return leaders.size();
    }
}
