package dev.ariadne.scenarios.zookeeper;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.thread.SimThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** ZooKeeper servers, each started as documented on its own machine. Their state is derived from their logs. */
final class Ensemble {
    private static final String MAIN = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

    /** The last log message of a server that fails to start. The server logs the reason just before this message. */
    private static final String GIVES_UP = "exiting abnormally";

    private final List<Machine> machines = new ArrayList<>();
    private final EnsembleSettings settings;
    private final ClassLoader programs;

    /** The role that each server last logged: LOOKING, FOLLOWING or LEADING. */
    private final String[] roles;

    /** The last log output of each server, excluding stack traces. */
    private final String[] said;

    /** The servers whose data was deleted, so that they had to restore it from the others. */
    private final Set<Integer> renewed = new TreeSet<>();

    private final BiPredicate<Integer, String> complaints;
    private final Sim sim;

    /**
     * Creates the servers without starting them.
     *
     * @param complaints called with each server that fails to start and the reason that the server logged; returns
     *     whether to delete that server's data
     */
    Ensemble(Sim sim, EnsembleSettings settings, ClassLoader programs, BiPredicate<Integer, String> complaints) {
        this.sim = sim;
        this.settings = settings;
        this.programs = programs;
        roles = new String[settings.servers() + 1];
        said = new String[settings.servers() + 1];
        this.complaints = complaints;
        Arrays.fill(roles, "DOWN");
        Arrays.fill(said, "nothing");
        for (int server = 1; server <= settings.servers(); server++) {
            int id = server;
            machines.add(Simulator.of(sim).machine("zk" + id, programs).onPrint(line -> heard(id, line)));
        }
    }

    void start() {
        for (Machine machine : machines) {
            machine.write("/data/myid", Integer.toString(machine.id()));
            machine.write("/zoo.cfg", configuration());
            machine.property("zookeeper.jmx.log4j.disable", "true");
            machine.property("org.slf4j.simpleLogger.defaultLogLevel", "warn");
            machine.property("org.slf4j.simpleLogger.log.org.apache.zookeeper.server.quorum", "info");
            machine.main(MAIN, "/zoo.cfg");
        }
    }

    private String configuration() {
        String servers = IntStream.rangeClosed(1, settings.servers())
                .mapToObj(server -> "server." + server + "=zk" + server + ":2888:3888\n")
                .collect(Collectors.joining());
        return "tickTime=" + settings.tickMillis()
                + "\n"
                + "initLimit=10\n"
                + "syncLimit=5\n"
                + "dataDir=/data\n"
                + "clientPort=2181\n"
                + "admin.enableServer=false\n"
                + "preAllocSize=64\n"
                + "snapCount="
                + settings.snapCount()
                + "\nforceSnapshotSync="
                + settings.sendsSnapshots()
                + "\n"
                + servers;
    }

    private void heard(int server, String line) {
        for (String role : List.of("LOOKING", "FOLLOWING", "LEADING")) {
            if (line.endsWith("QuorumPeer - " + role)) {
                roles[server] = role;
            }
        }
        if (line.endsWith(GIVES_UP)) {
            if (complaints.test(server, said[server])) {
                sim.after(Duration.ofMillis(1), () -> renew(server));
            }
        } else if (!line.startsWith("\t")) {
            said[server] = line;
        }
    }

    /** Returns the server that last reported being the leader, if it is up. */
    OptionalInt leader() {
        return machines.stream()
                .filter(machine -> machine.isUp() && roles[machine.id()].equals("LEADING"))
                .mapToInt(Machine::id)
                .findFirst();
    }

    /** Kills all servers at once. */
    void kill() {
        machines.forEach(Machine::kill);
    }

    /**
     * Deletes the data of a server that cannot load it, as an operator would. The server then syncs from the others.
     */
    private void renew(int server) {
        renewed.add(server);
        machines.get(server - 1).delete("/data/version-2");
    }

    /** Returns whether enough servers have had their data deleted that acknowledged writes may legitimately be lost. */
    boolean isLost() {
        return 2 * renewed.size() >= machines.size();
    }

    /**
     * Starts clients on a new machine. The objects that choose their calls live outside that machine.
     *
     * @param servers the connect string of each client
     */
    void startClients(
            String name, Class<?> program, List<String> servers, List<? extends UnaryOperator<List<Object>>> callers)
            throws ReflectiveOperationException {
        List<UnaryOperator<List<Object>>> outside = new ArrayList<>();
        callers.forEach(caller -> outside.add(answer -> SimThread.simulate(() -> caller.apply(answer))));
        Simulator.of(sim)
                .machine(name, programs)
                .property("org.slf4j.simpleLogger.defaultLogLevel", "warn")
                .run((Task) program.getConstructor(List.class, int.class, List.class)
                        .newInstance(servers, settings.sessionMillis(), outside));
    }

    /** Returns the connect string for a client that may use any server. */
    String addresses() {
        return machines.stream().map(Ensemble::address).collect(Collectors.joining(","));
    }

    static String address(Machine server) {
        return server.name() + ":2181";
    }

    List<Machine> machines() {
        return machines;
    }

    /** Returns the role that each server reports. */
    @Override
    public String toString() {
        return machines.stream()
                .map(machine -> machine.name() + " " + (machine.isUp() ? roles[machine.id()] : "DOWN"))
                .collect(Collectors.joining(", "));
    }
}
