package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.cache.EntryWriter;
import dev.ariadne.sim.cache.Fingerprint;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.file.FileAccess;
import dev.ariadne.sim.linux.host.NativeCode;
import dev.ariadne.sim.world.World;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Computes the key under which the {@link ImageCache} stores a recipe's result. The key is the same in all JVMs that would get the same result. */
final class RecipeKey {
    /** One class from each module that runs a recipe. */
    private static final List<Class<?>> SIMULATOR =
            List.of(Fingerprint.class, World.class, Sim.class, NativeCode.class, RecipeKey.class);

    /** The fingerprints of jars and of folders of classes. */
    private static final Map<Path, Long> knownCode = new ConcurrentHashMap<>();

    private RecipeKey() {}

    /** Returns nothing if an input cannot be identified outside this JVM. {@link Images#of} lists the supported inputs. */
    static OptionalLong of(List<?> inputs) {
        EntryWriter out = new EntryWriter();
        try {
            return add(List.of(inputs, SIMULATOR, platform()), out)
                    ? OptionalLong.of(Fingerprint.of(out.toBytes()))
                    : OptionalLong.empty();
        } catch (IOException | UncheckedIOException | URISyntaxException e) {
            return OptionalLong.empty();
        }
    }

    private static boolean add(Object input, EntryWriter out) throws IOException, URISyntaxException {
        if (input instanceof List<?> list) {
            out.string("list of " + list.size());
            for (Object element : list) {
                if (!add(element, out)) {
                    return false;
                }
            }
        } else if (input instanceof String || input instanceof Boolean || input instanceof Path) {
            out.string("text " + input);
        } else if (input instanceof FileAccess access) {
            out.string("file " + access.fingerprint());
        } else if (input instanceof Class<?> type) {
            out.string("code " + codeOf(type) + " " + type.getName());
        } else if (input instanceof MigrationProgram program) {
            Optional<?> key = program.launch().key();
            return key.isPresent() && add(List.of(key.get(), System.getProperty("java.home")), out);
        } else {
            return false;
        }
        return true;
    }

    /** Describes the JDK and the computer. Programs can observe the real processors, and the real kernel chooses their addresses. */
    private static List<Object> platform() throws IOException {
        return List.of(
                System.getProperty("java.vm.vendor") + " " + Runtime.version() + " " + System.getProperty("os.version"),
                new FileAccess(FileAccess.Kind.READ, Path.of(System.getProperty("java.home"), "lib/tzdb.dat")),
                Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                        .filter(line -> line.startsWith("model") || line.startsWith("flags"))
                        .toList());
    }

    private static long codeOf(Class<?> type) throws IOException, URISyntaxException {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL url = source == null ? null : source.getLocation();
        if (url == null || !url.getProtocol().equals("file")) {
            throw new IOException(type + " was not loaded from a file");
        }
        Path location = Path.of(url.toURI());
        Long known = knownCode.get(location);
        if (known == null) {
            EntryWriter contents = new EntryWriter();
            try (Stream<Path> files = Files.find(
                    location,
                    Integer.MAX_VALUE,
                    (file, attributes) -> attributes.isRegularFile(),
                    FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : files.sorted().toList()) {
                    try (InputStream in = new FileInputStream(file.toFile())) {
                        contents.number(Fingerprint.of(in.readAllBytes()));
                    }
                }
            }
            known = Fingerprint.of(contents.toBytes());
            knownCode.put(location, known);
        }
        return known;
    }
}
