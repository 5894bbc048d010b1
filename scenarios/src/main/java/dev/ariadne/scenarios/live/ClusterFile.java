package dev.ariadne.scenarios.live;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.raft.host.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The addresses and membership of a cluster and of its spare nodes. The file is stored next to the data, because a node
 * must keep the addresses that it first had.
 *
 * @param first the initial number of members, which have the IDs 1 to {@code first}
 * @param places the addresses and state of each node, in ID order
 */
public record ClusterFile(int first, List<Place> places) {
    /** A node's membership state. */
    enum State {
        /** An initial member that still has its original disk. */
        FIRST,
        /** A member that joined later. */
        JOINED,
        /** Not a member. */
        FREE
    }

    /** A node's peer address, client address and membership state. */
    public record Place(Address peers, Address clients, State state) {}

    /** The maximum initial size. This limit and {@link #SPARES} match those of the simulation. */
    static final int FIRST_MAX = 7;

    static final int SPARES = 4;

    static final String HOST = "127.0.0.1";

    private static final String NAME = "cluster";

    /** The prefix of the file's first line. */
    private static final String FIRST = "first ";

    /**
     * Ports are chosen below the ephemeral range (which starts at 32768 on Linux), so that an outgoing connection
     * cannot take the port of a node that is down.
     */
    private static final int PORT_MIN = 12_000;

    private static final int PORT_MAX = 32_000;

    public ClusterFile {
        places = List.copyOf(places);
    }

    /**
     * Reads the file in the directory, or creates it with free ports.
     *
     * @param named whether nodes address each other by host name, so that each node can resolve its peers differently
     * @throws IllegalArgumentException if the directory holds a cluster with a different initial size
     */
    public static ClusterFile readOrCreate(Path directory, int nodes, boolean named, RandomGenerator random)
            throws IOException {
        checkArgument(
                nodes >= 1 && nodes <= FIRST_MAX,
                "cannot create a cluster of %s nodes; the size must be between 1 and %s",
                nodes,
                FIRST_MAX);
        Path file = directory.resolve(NAME);
        if (Files.notExists(file)) {
            ClusterFile created = choose(nodes, named, random);
            created.write(directory);
            return created;
        }
        ClusterFile found = read(file);
        checkArgument(
                found.first == nodes,
                "%s holds a cluster that began with %s nodes, not %s",
                directory,
                found.first,
                nodes);
        return found;
    }

    private static ClusterFile read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file, UTF_8);
        checkArgument(
                !lines.isEmpty() && lines.get(0).matches(FIRST + "[1-9]"), "%s does not begin with '%sN'", file, FIRST);
        List<Place> places = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] words = line.split(" ", -1);
            checkArgument(words.length == 3, "%s: '%s' is not two addresses and a state", file, line);
            State state = State.valueOf(words[2].toUpperCase(Locale.ROOT));
            places.add(new Place(Address.parse(words[0]), Address.parse(words[1]), state));
        }
        return new ClusterFile(Integer.parseInt(lines.get(0).substring(FIRST.length())), places);
    }

    /** Returns a copy in which node {@code id} has the given state, and writes that copy to the directory. */
    ClusterFile with(int id, State state, Path directory) throws IOException {
        List<Place> changed = new ArrayList<>(places);
        Place place = places.get(id - 1);
        changed.set(id - 1, new Place(place.peers(), place.clients(), state));
        ClusterFile result = new ClusterFile(first, changed);
        result.write(directory);
        return result;
    }

    private void write(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(FIRST + first);
        for (Place place : places) {
            String state = place.state().name().toLowerCase(Locale.ROOT);
            lines.add(place.peers() + " " + place.clients() + " " + state);
        }
        Path temporary = directory.resolve(NAME + ".tmp");
        Files.write(temporary, lines, UTF_8);
        Files.move(temporary, directory.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
    }

    Place place(int id) {
        return places.get(id - 1);
    }

    /** Returns the IDs of the members, in ascending order. */
    List<Integer> members() {
        return IntStream.rangeClosed(1, places.size())
                .filter(id -> place(id).state() != State.FREE)
                .boxed()
                .toList();
    }

    /** Returns a node's host name, for clusters whose nodes address each other by name. */
    static String name(int id) {
        return "node-" + id;
    }

    private static ClusterFile choose(int nodes, boolean named, RandomGenerator random) throws IOException {
        List<Place> places = new ArrayList<>();
        int port = random.nextInt(PORT_MIN, PORT_MAX - 20 * (nodes + SPARES));
        while (places.size() < nodes + SPARES) {
            checkArgument(port + 1 < PORT_MAX, "no free ports below %s", PORT_MAX);
            if (isFree(port) && isFree(port + 1)) {
                int id = places.size() + 1;
                Address peers = new Address(named ? name(id) : HOST, port);
                places.add(new Place(peers, new Address(HOST, port + 1), id <= nodes ? State.FIRST : State.FREE));
            }
            port += 2;
        }
        return new ClusterFile(nodes, places);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
