package dev.ariadne.scenarios.machines.store;

import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the nodes of a cluster on machines, restarts a node that fails as a service manager would, and reads the nodes' logs. */
public final class NodeServers {
    public static final int CLIENT_PORT = 9121;

    public static final int PEER_PORT = 9021;

    /** The interval at which a run must call {@link #supervise}. */
    public static final Duration POLL = Duration.ofMillis(100);

    private static final Duration RESTART_DELAY = Duration.ofSeconds(1);
    private static final Pattern ELECTED = Pattern.compile("term=(\\d+) became leader");

    private final Sim sim;
    private final FaultTimeline faults;
    private final Counts counts;
    private final List<Server> servers = new ArrayList<>();

    /** The winner of the election of each term. */
    private final TreeMap<Long, Winner> leaders = new TreeMap<>();

    private Consumer<Server> membershipListener = node -> {};

    private record Winner(int node, int machine) {}

    /** The nodes must be the first machines of the run. */
    public NodeServers(Sim sim, FaultTimeline faults, Counts counts) {
        this.sim = sim;
        this.faults = faults;
        this.counts = counts;
    }

    /** Adds an idle machine. Its node is configured as a founder whose ID is that of the machine. */
    public Server add() {
        Server server = new Server(Simulator.of(sim).machine(host(servers.size() + 1)));
        servers.add(server);
        return server;
    }

    public static String host(int machine) {
        return "n" + machine;
    }

    public static String peerAddress(int machine) {
        return host(machine) + ":" + PEER_PORT;
    }

    public Server on(int machine) {
        return servers.get(machine - 1);
    }

    /** Returns the host of each node ID. */
    public Map<Integer, String> hostsById() {
        Map<Integer, String> hosts = new TreeMap<>();
        servers.forEach(server -> hosts.put(server.id, server.machine.name()));
        return hosts;
    }

    /** Returns the machine that won the latest election. */
    public OptionalInt leader() {
        return leaders.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(leaders.lastEntry().getValue().machine);
    }

    /** Returns the ID of the node that has logged its election in the given term. */
    public OptionalInt winnerOf(long term) {
        Winner winner = leaders.get(term);
        return winner == null ? OptionalInt.empty() : OptionalInt.of(winner.node);
    }

    /** Sets the listener that each call of {@link Server#become} notifies. */
    public void onMembership(Consumer<Server> listener) {
        membershipListener = listener;
    }

    /** Forgets the elections so far, because a new cluster counts its own terms. */
    public void forgetElections() {
        leaders.clear();
    }

    /** Notices the processes that have started or exited. The run calls this method periodically. */
    public void supervise() {
        servers.forEach(Server::supervise);
    }

    /** A node's relation to the cluster, as far as the operator knows it. */
    public enum Membership {
        VOTER,
        LEAVING,
        JOINING,
        /** The node has a wrong directory, so it may exit, and its elections are not those of the cluster. */
        IMPOSTOR,
        /** The operator has disabled the service, so a process that exits is not restarted. */
        DISABLED
    }

    /** One machine, and the node that currently runs on it. */
    public final class Server {
        private final Machine machine;
        private int id;
        private int directories;
        private int incarnation;
        private int exitedIncarnation;
        private int servingIncarnation;
        private long startedAt;
        private long interruptedAt;
        private long replacedAt;
        private Membership membership = Membership.VOTER;
        private boolean knowsRemoval;
        private String lastLine = "";
        private final ServerLog log = new ServerLog();

        private Server(Machine machine) {
            this.machine = machine;
            machine.onPrint(this::printed);
            configure(machine.id());
        }

        private void configure(int nodeId) {
            id = nodeId;
            directories++;
            machine.environment("ARIADNE_ID", Integer.toString(id))
                    .environment("ARIADNE_JOIN", Boolean.toString(directories > 1))
                    .environment("ARIADNE_DATA", directory());
        }

        /** Returns the node's ID, which differs from the machine's ID after some replacements. */
        public int id() {
            return id;
        }

        public Machine machine() {
            return machine;
        }

        public boolean isUp() {
            return machine.isUp();
        }

        /** Returns whether one process has run as a member since the given time. */
        public boolean runsSince(long time) {
            return interruptedAt < time;
        }

        /** Returns whether one process has run as a voter since the given time. */
        public boolean votesSince(long time) {
            return runsSince(time) && replacedAt < time;
        }

        /** Returns whether the current process has opened its client port. */
        public boolean isServing() {
            return isUp() && servingIncarnation == incarnation();
        }

        public ServerLog log() {
            return log;
        }

        public String lastLine() {
            return lastLine;
        }

        public void become(Membership next) {
            membership = next;
            membershipListener.accept(this);
        }

        public Membership membership() {
            return membership;
        }

        /** Returns whether the node has reported that it was removed from the cluster. */
        public boolean knowsRemoval() {
            return knowsRemoval;
        }

        /** Makes every later process a joining node with an empty directory, so that the removed node cannot return. */
        public void replaceDirectory(int nodeId) {
            configure(nodeId);
        }

        /** Returns the data directory of the next process. */
        public String directory() {
            return "/data" + directories;
        }

        /** Starts the node that replaces the removed one. */
        public void rejoin() {
            sim.supervisor().crash(machine.id(), Crash.PROCESS_KILL);
            knowsRemoval = false;
            membership = Membership.JOINING;
            machine.start();
        }

        /** Returns the number of processes that have started on the machine. */
        public int incarnation() {
            return sim.supervisor().process(machine.id()).incarnations();
        }

        private void printed(String line) {
            sim.always(
                    "NoCrash",
                    !line.startsWith("\tat "),
                    () -> machine + " printed a stack trace: " + lastLine + " " + line.strip());
            lastLine = line.replaceFirst("^\\S+Z (\\w+) ariadne - ", "$1 ");
            log.add(sim.world().now(), lastLine);
            Matcher elected = ELECTED.matcher(line);
            if (elected.find() && membership != Membership.IMPOSTOR) {
                Winner other = leaders.put(Long.valueOf(elected.group(1)), new Winner(id, machine.id()));
                sim.always(
                        "ElectionSafety",
                        other == null,
                        () -> "term " + elected.group(1) + " has a second leader, on " + machine);
                counts.add(Count.TERMS_WITH_LEADER, 1);
            } else if (line.contains("snapshot installed")) {
                counts.add(Count.SNAPSHOTS_INSTALLED, 1);
            } else if (line.contains("serves clients at")) {
                servingIncarnation = incarnation();
            } else if (line.contains("was removed from the cluster")) {
                knowsRemoval = true;
                sim.always(
                        "NoCrash",
                        membership != Membership.VOTER && membership != Membership.JOINING,
                        () -> machine + " stops although it is a member: " + line);
            }
        }

        private void supervise() {
            long now = sim.world().now();
            if (incarnation != incarnation() || !machine.isUp() || membership == Membership.LEAVING) {
                interruptedAt = now;
            }
            if (membership != Membership.VOTER) {
                replacedAt = now;
            }
            if (incarnation != incarnation()) {
                incarnation = incarnation();
                startedAt = now - POLL.toNanos();
            }
            int status = machine.exitStatus().orElse(0);
            boolean hasFailed = status > 0 && status < 128; // a higher status is that of a signal
            if (hasFailed && exitedIncarnation != incarnation && membership != Membership.DISABLED) {
                exitedIncarnation = incarnation;
                sim.always(
                        "NoCrash",
                        mayFail(),
                        () -> machine + " exited with status " + status + " without a disk error: " + lastLine);
                counts.add(Count.FAIL_STOPS, 1);
                sim.after(RESTART_DELAY, () -> {
                    if (membership != Membership.DISABLED) {
                        machine.start();
                    }
                });
            }
        }

        /** A node may exit after an I/O error. It may also fail to start if a full disk prevents its first start, or if it cannot join yet. */
        private boolean mayFail() {
            boolean isStarting = servingIncarnation != incarnation;
            return membership == Membership.IMPOSTOR
                    || (isStarting && membership != Membership.VOTER)
                    || faults.during(startedAt, sim.world().now())
                            .filter(outage -> outage.touches(machine.id()))
                            .map(FaultTimeline.Outage::fault)
                            .anyMatch(fault -> fault instanceof Fault.FailDisk
                                    || (fault instanceof Fault.ShortTransfers transfers && transfers.thrown())
                                    || (fault instanceof Fault.FillDisk && servingIncarnation == 0));
        }
    }
}
