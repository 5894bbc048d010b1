package dev.ariadne.sim.mongodb;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.server.Console;
import dev.ariadne.sim.linux.server.Images;
import dev.ariadne.sim.linux.server.ServerProgram;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.machine.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * One machine, or a replica set of machines, that runs the unmodified MongoDB server. Its threads, clocks, sockets and files are simulated, so
 * all faults apply to it.
 *
 * <pre>{@code
 * MongoDb db = MongoDb.replicaSet(sim, "mongo", 3, "{create: 'orders'}");
 * sim.clients(3, client -> client.retry(() -> order(db.url(), client.id())));
 * sim.run(Faults.of(CRASH, POWER_LOSS, PARTITION));
 * assertThat(db.find("orders", "{}")).hasSize(3);
 * }</pre>
 *
 * <p>Commands, filters and documents are Extended JSON. A client on another machine runs the test's commands, so simulated time passes, and only
 * the test method can call them.
 */
public final class MongoDb {
    public static final int PORT = 27017;

    /** The server's program. */
    @Internal
    public static final ServerProgram MONGOD =
            new ServerProgram("MongoDB", "mongod", "conda install -c conda-forge mongodb");

    /** The file has the older format of {@code name=value} lines, in which the names are those of the command line. */
    private static final String SETTINGS_FILE = "/etc/mongod.conf";

    private static final String DATABASE = "app";
    private static final String SET_NAME = "rs0";
    /** Matches the options that would be overridden by the command line, or would hide the server from the test. */
    private static final String FIXED_OPTIONS =
            "config|dbpath|port|bind_ip.*|logpath|fork|replSet|oplogSize|setParameter|networkMessageCompressors";

    private static final int MEMBERS_MAX = 7;

    private final Sim sim;
    private final List<Machine> machines;
    private final boolean isReplicaSet;
    private final CommandClient client;
    private final Map<String, String> settings = new LinkedHashMap<>();

    private MongoDb(Sim sim, List<String> hosts, boolean isReplicaSet) {
        this.sim = sim;
        this.isReplicaSet = isReplicaSet;
        List<String> arguments = new ArrayList<>(List.of(
                "--config=" + SETTINGS_FILE,
                "--dbpath=" + Images.DIRECTORY,
                "--bind_ip_all",
                "--nounixsocket",
                "--quiet",
                "--networkMessageCompressors=disabled", // lets the report show the commands
                "--setParameter=diagnosticDataCollectionEnabled=false"));
        if (isReplicaSet) {
            arguments.addAll(List.of(
                    "--replSet=" + SET_NAME,
                    "--oplogSize=100",
                    "--setParameter=shutdownTimeoutMillisForSignaledShutdown=0"));
        }
        machines = hosts.stream()
                .map(host -> sim.server(host, Linux.program(MONGOD.path().toString()), arguments.toArray(String[]::new))
                        .readyOnLog("Waiting for connections"))
                .toList();
        machines.forEach(ServerHarness.of(sim)::addDependency);
        machines.forEach(machine -> sim.world().trace().decode(machine.id(), PORT, CommandDecoder::new));
        client = new CommandClient(new Console(sim, hosts.get(0) + "-console"));
        setting("wiredTigerCacheSizeGB", 0.25);
    }

    /**
     * Adds a standalone server, which starts when simulated time next passes. Transactions and change streams need a {@link #replicaSet}.
     *
     * @param name the machine's host name
     * @param commands commands that create the contents of the database "app". Equal commands run only once in a JVM, and each run starts from
     *     a copy of the result.
     */
    public static MongoDb on(Sim sim, String name, String... commands) {
        return ServerHarness.of(sim).onDriver(() -> add(sim, List.of(name), false, List.of(commands)));
    }

    /**
     * Adds a replica set whose host names are {@code name} followed by 1, 2 and so on. Its election timeout is 2 s instead of MongoDB's 10 s,
     * so that ordinary faults cause elections.
     *
     * @param commands see {@link #on}
     */
    public static MongoDb replicaSet(Sim sim, String name, int members, String... commands) {
        if (members < 1 || members > MEMBERS_MAX) {
            throw new IllegalArgumentException(
                    "A replica set must have 1 to " + MEMBERS_MAX + " members, not " + members + ".");
        }
        List<String> hosts = IntStream.rangeClosed(1, members)
                .mapToObj(index -> name + index)
                .toList();
        return ServerHarness.of(sim).onDriver(() -> add(sim, hosts, true, List.of(commands)));
    }

    /** Returns a sentence that says what to install, or nothing if this computer can run MongoDB in a simulation. */
    public static Optional<String> whyUnavailable() {
        return MONGOD.whyUnavailable().or(MongoDb::whyLibraryIsMissing);
    }

    /** The test's own version of the library is used, because it must match that of the driver. */
    private static Optional<String> whyLibraryIsMissing() {
        return MongoDb.class.getResource("/org/bson/BsonDocument.class") != null
                ? Optional.empty()
                : Optional.of(
                        "MongoDB's BSON library is not on the class path. Add the test dependency org.mongodb:bson, or a MongoDB driver.");
    }

    private static MongoDb add(Sim sim, List<String> hosts, boolean isReplicaSet, List<String> commands) {
        whyLibraryIsMissing().ifPresent(reason -> {
            throw new IllegalStateException(reason);
        });
        List<DiskImage> images = Images.of(
                sim,
                List.of(MongoDb.class, BsonDocument.class, MONGOD.path(), hosts, isReplicaSet, commands),
                preparation -> new MongoDb(preparation, hosts, isReplicaSet).prepare(commands));
        MongoDb db = new MongoDb(sim, hosts, isReplicaSet);
        for (int index = 0; index < hosts.size(); index++) {
            images.get(index).installOn(db.machines.get(index));
        }
        return db;
    }

    private List<Machine> prepare(List<String> commands) {
        for (Machine machine : machines) {
            Images.inThePast(machine, 1).write(Images.DIRECTORY + "/.keep", "");
        }
        if (isReplicaSet) {
            String members = machines.stream()
                    .map(machine ->
                            "{_id: %d, host: '%s:%d'}".formatted(machines.indexOf(machine), machine.name(), PORT))
                    .collect(Collectors.joining(","));
            client.run(
                    machines.get(0),
                    "admin",
                    "{replSetInitiate: {_id: '" + SET_NAME + "', members: [" + members
                            + "], settings: {electionTimeoutMillis: 2000, heartbeatIntervalMillis: 500}}}");
        }
        commands.forEach(this::command);
        if (isReplicaSet) { // every member must have the data before it stops
            client.run(
                    primary(),
                    "admin",
                    "{appendOplogNote: 1, data: {note: 'prepared'}, writeConcern: {w: " + machines.size() + "}}");
        }
        sim.awaitReady();
        return machines;
    }

    /**
     * Sets an option of all servers, such as {@code notablescan} or {@code journalCommitInterval}. It takes effect at a server's next start, and does
     * not apply while the commands of {@link #on} run.
     *
     * @param name an option of the command line, without the dashes
     * @param value {@code true} for an option without a value
     */
    public MongoDb setting(String name, Object value) {
        if (!name.matches("[A-Za-z]\\w*") || value.toString().contains("\n")) {
            throw new IllegalArgumentException(
                    "'" + name
                            + "' must be the name of an option of mongod without dashes in front, and its value must be one line.");
        } else if (name.matches(FIXED_OPTIONS)) {
            throw new IllegalArgumentException(
                    "The option " + name + " of mongod cannot be changed. Run mongod with Linux.program instead.");
        }
        settings.put(name, name + "=" + value + "\n");
        machines.forEach(machine -> machine.write(SETTINGS_FILE, String.join("", settings.values())));
        return this;
    }

    /** Returns the connection string, such as {@code mongodb://mongo1,mongo2,mongo3/app?replicaSet=rs0}. */
    public String url() {
        return machines.stream().map(Machine::name).collect(Collectors.joining(",", "mongodb://", "/" + DATABASE))
                + (isReplicaSet ? "?replicaSet=" + SET_NAME : "");
    }

    /** Returns the machines, for example to restart one or to aim faults at them. */
    public List<Machine> machines() {
        return machines;
    }

    /** Waits until a member is the primary and a majority confirms that, and returns its machine. */
    public Machine primary() {
        return ServerHarness.of(sim).onDriver(() -> {
            long deadline = sim.world().now() + Console.TIME_MAX.toNanos();
            sim.awaitReady();
            do {
                for (Machine machine : machines) {
                    if (machine.isUp() && (!isReplicaSet || client.isConfirmedPrimary(machine))) {
                        return machine;
                    }
                }
                sim.runFor(Duration.ofMillis(250));
            } while (sim.world().now() < deadline);
            throw new IllegalStateException(machines + " had no primary for " + Console.TIME_MAX.toSeconds()
                    + " s. Start or reconnect a majority of them.");
        });
    }

    /**
     * Runs a command on the primary, in the database "app" unless the command has a field {@code $db}, and returns the reply.
     *
     * @throws IllegalStateException if the command or one of its writes fails
     */
    public String command(String command) {
        return ServerHarness.of(sim).onDriver(() -> client.run(primary(), DATABASE, command));
    }

    /** Returns the documents of a collection that match a filter, such as {@code {paid: true}}, in the order of their IDs. */
    public List<String> find(String collection, String filter) {
        return ServerHarness.of(sim).onDriver(() -> client.find(primary(), DATABASE, collection, filter));
    }

    /** Returns a top-level field of all documents of a collection, in the order of their IDs. A string has no quotes, and a missing field is null. */
    public List<@Nullable String> values(String collection, String field) {
        return ServerHarness.of(sim).onDriver(() -> client.values(primary(), DATABASE, collection, field));
    }
}
