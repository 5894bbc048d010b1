package dev.ariadne.sim.lockstep;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.host.NativeCode;
import dev.ariadne.sim.linux.host.ServerException;
import dev.ariadne.sim.option.SimOption;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A private temporary folder, and the processes that run in it. Closing it kills the processes and deletes the folder. If the JVM ends first,
 * the native program {@code keeper.c} does both. If the JVM runs as root, the folder and the processes belong to the user "nobody".
 */
public final class ServerFolder implements Closeable {
    /** The system property that overrides where the folders are created. */
    static final String PARENT_PROPERTY = SimOption.SERVERS_FOLDER.property;

    private static final Path MEMORY = Path.of("/dev/shm");

    /** A container often has only 64 MB of shared memory, which parallel seeds would exhaust. */
    private static final long MEMORY_BYTES_MIN = 1L << 30;

    /** The path of a Unix socket has at most 107 bytes, and the folders add about 45. */
    private static final int PARENT_LENGTH_MAX = 55;

    private static final AtomicInteger count = new AtomicInteger();

    /** The root folders of this JVM, keyed by their parent folders. The reference to each keeper process keeps that process's input open. */
    private static final Map<Path, Root> roots = new HashMap<>();

    private record Root(Path path, Path keeperProgram, Process keeper) {}

    private final Path keeper;
    private final Path path;
    private final List<ServerProcess> processes = new ArrayList<>();

    private ServerFolder(Path keeper, Path path) {
        this.keeper = keeper;
        this.path = path;
    }

    /** Creates an empty folder, in memory if possible. All folders that one JVM creates have paths of the same length. */
    public static ServerFolder create() throws IOException {
        Root root = root(parent());
        Path path = Files.createDirectory(root.path.resolve("%07x".formatted(count.incrementAndGet())));
        for (String owner : List.of("unix:uid", "unix:gid")) {
            Files.setAttribute(path, owner, Files.getAttribute(root.path, owner));
        }
        return new ServerFolder(root.keeperProgram, path);
    }

    private static Path parent() throws ServerException {
        boolean fitsInMemory = Files.isWritable(MEMORY) && MEMORY.toFile().getTotalSpace() >= MEMORY_BYTES_MIN;
        Path parent = configuredOr(fitsInMemory ? MEMORY.toString() : System.getProperty("java.io.tmpdir"));
        if (parent.toString().getBytes(UTF_8).length > PARENT_LENGTH_MAX) {
            throw ServerException.unavailable("The path " + parent
                    + " is too long for Unix sockets, so name a shorter one with -D" + PARENT_PROPERTY + ".");
        }
        return parent;
    }

    private static Path configuredOr(String otherwise) {
        return Path.of(SimOption.SERVERS_FOLDER.value().orElse(otherwise)).toAbsolutePath();
    }

    /**
     * Copies a library to a temporary folder, because the server's user may be unable to read the cache. The loader splits {@code LD_PRELOAD} at
     * spaces and colons, expands dollar signs, and ignores a library on a {@code noexec} mount.
     */
    static Path publishLibrary(Path library) throws IOException {
        Path preferred = configuredOr(System.getProperty("java.io.tmpdir"));
        List<Path> parents = List.of(preferred, Path.of("/tmp"), Path.of("/var/tmp"), MEMORY);
        for (Path parent : parents) {
            if (parent.toString().matches("[^ :$]*") && Files.isWritable(parent)) {
                Path copy = Files.copy(library, root(parent).path.resolve(library.getFileName()));
                Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("r-xr-xr-x"));
                if (Files.isExecutable(copy)) {
                    return copy;
                }
                Files.delete(copy);
            }
        }
        throw ServerException.unavailable("Servers cannot load a library from " + parents + ", so use -D"
                + PARENT_PROPERTY + " to name a writable folder that is not mounted with noexec and has no space,"
                + " colon or dollar sign in its path.");
    }

    private static synchronized Root root(Path parent) throws IOException {
        Root root = roots.get(parent);
        if (root == null) {
            Path program = NativeCode.program(ServerFolder.class, "keeper.c");
            Process keeper = new ProcessBuilder(program.toString(), "folder", parent.toString())
                    .redirectErrorStream(true)
                    .start();
            String line = new BufferedReader(new InputStreamReader(keeper.getInputStream(), UTF_8)).readLine();
            if (line == null || !line.startsWith("/")) {
                throw ServerException.unavailable("Ariadne " + line
                        + ". Name a folder that the server's user can write to with -D" + PARENT_PROPERTY + ".");
            }
            root = new Root(Path.of(line), program, keeper);
            roots.put(parent, root);
        }
        return root;
    }

    public Path path() {
        return path;
    }

    /**
     * Starts a program in this folder.
     *
     * @param name names the program in messages
     * @param environment the whole environment of the program
     */
    public ServerProcess start(String name, Map<String, String> environment, List<String> command) throws IOException {
        Path log = path.resolve("output-" + processes.size());
        List<String> words = new ArrayList<>(List.of(keeper.toString(), "run", log.toString()));
        environment.forEach((variable, value) -> words.add(variable + "=" + value));
        words.addAll(command);
        Process process = new ProcessBuilder(words)
                .directory(path.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        ServerProcess started = new ServerProcess(name, process, log);
        processes.add(started);
        return started;
    }

    /** Runs a program to its end, and returns its output. Throws unless it exits with status 0. */
    public String run(Map<String, String> environment, List<String> command) throws IOException {
        try (ServerProcess process = start(command.get(0), environment, command)) {
            process.awaitSuccess();
            return process.output();
        }
    }

    /** Copies a file or a tree into this folder, so that the copy belongs to the server's user. */
    public void copy(Path source, String name) throws IOException {
        String copier = NativeCode.findProgram("cp").map(Path::toString).orElse("cp");
        run(Map.of(), List.of(copier, "-R", source.toString(), name));
    }

    @Override
    public void close() throws IOException {
        for (ServerProcess process : processes) {
            process.close();
        }
        if (Files.exists(path)) {
            deleteTree(path);
        }
    }

    /** Deletes a folder and its contents, without following symbolic links. */
    private static void deleteTree(Path top) throws IOException {
        if (Files.isDirectory(top, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> children = Files.newDirectoryStream(top)) {
                for (Path child : children) {
                    deleteTree(child);
                }
            }
        }
        Files.delete(top);
    }
}
