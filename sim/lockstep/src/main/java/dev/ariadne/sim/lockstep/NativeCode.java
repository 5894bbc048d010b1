package dev.ariadne.sim.lockstep;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Compiles C source files from the class path. The results are cached by content in {@code ~/.cache/ariadne}, which can be deleted. */
public final class NativeCode {
    /** The system property that overrides the folder of the cache. */
    static final String CACHE_PROPERTY = "sim.servers.cache";

    private static final Map<String, Path> libraries = new HashMap<>();

    private NativeCode() {}

    /**
     * Returns a shared library that server processes can preload.
     *
     * @param owner a class in the same package as the source file
     */
    public static synchronized Path library(Class<?> owner, String sourceName) throws IOException {
        String key = owner.getName() + "/" + sourceName;
        Path library = libraries.get(key);
        if (library == null) {
            Path cached = build(owner, sourceName, ".so", List.of("-shared", "-fPIC", "-ldl"));
            // The server's user may be unable to read the cache.
            library = Files.copy(cached, ServerFolder.rootForLibraries().resolve(cached.getFileName()));
            Files.setPosixFilePermissions(library, PosixFilePermissions.fromString("r-xr-xr-x"));
            libraries.put(key, library);
        }
        return library;
    }

    static Path keeper() throws IOException {
        return build(NativeCode.class, "keeper.c", "", List.of());
    }

    /** Returns the first of the given programs that is in a folder of the {@code PATH}. */
    public static Optional<Path> findProgram(String... names) {
        String[] folders = Objects.requireNonNullElse(System.getenv("PATH"), "").split(File.pathSeparator, -1);
        return Stream.of(names)
                .flatMap(name ->
                        Stream.of(folders).filter(folder -> !folder.isEmpty()).map(folder -> Path.of(folder, name)))
                .filter(program -> Files.isRegularFile(program) && Files.isExecutable(program))
                .findFirst();
    }

    private static Path build(Class<?> owner, String sourceName, String suffix, List<String> options)
            throws IOException {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw ServerException.unavailable("Real servers run only on Linux, so run this test in a Linux container.");
        }
        byte[] source;
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(sourceName), sourceName)) {
            source = in.readAllBytes();
        }
        String identity = System.getProperty("os.arch") + options + new String(source, UTF_8);
        String name = sourceName.replace(".c", "-") + UUID.nameUUIDFromBytes(identity.getBytes(UTF_8)) + suffix;
        Path result = cache().resolve(name);
        if (!Files.exists(result)) {
            createCache();
            compile(sourceName, source, options, result);
        }
        return result;
    }

    private static Path cache() {
        String common = Objects.requireNonNullElse(
                System.getenv("XDG_CACHE_HOME"), System.getProperty("user.home") + "/.cache");
        return Path.of(System.getProperty(CACHE_PROPERTY, common + "/ariadne")).toAbsolutePath();
    }

    private static void createCache() throws ServerException {
        Path folder = cache();
        if (!folder.toFile().mkdirs() && !(Files.isDirectory(folder) && Files.isWritable(folder))) {
            throw ServerException.unavailable("Ariadne cannot write its native code to " + folder
                    + ", so name a writable folder with -D" + CACHE_PROPERTY + ".");
        }
    }

    private static void compile(String sourceName, byte[] source, List<String> options, Path result)
            throws IOException {
        Path compiler = findProgram("cc", "gcc", "clang")
                .orElseThrow(() -> ServerException.unavailable(
                        "Ariadne compiles a small native library to control real servers, so install a C compiler"
                                + " (apt-get install gcc libc6-dev)."));
        // Another JVM may compile the same file at the same time.
        Path partial = result.resolveSibling(
                result.getFileName() + "." + ProcessHandle.current().pid());
        List<String> command =
                new ArrayList<>(List.of(compiler.toString(), "-O1", "-o", partial.toString(), "-xc", "-"));
        command.addAll(options);
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(source);
            }
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (ServerProcess.exitStatus(process, new Watchdog(() -> compiler + " did not finish")) != 0) {
                String error = output.lines()
                        .filter(line -> line.contains("error"))
                        .findFirst()
                        .orElse(output.strip());
                throw ServerException.unavailable(compiler + " cannot compile Ariadne's " + sourceName + " (" + error
                        + "), so install the headers of the GNU C library (apt-get install libc6-dev).");
            }
            Files.move(partial, result, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
