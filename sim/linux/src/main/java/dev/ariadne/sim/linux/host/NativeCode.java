package dev.ariadne.sim.linux.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Compiles C source files from the class path. The results are cached by content in {@code ~/.cache/ariadne}, which can be deleted. */
public final class NativeCode {
    private NativeCode() {}

    /**
     * Returns a compiled file in the cache. Each call verifies the file, so callers should keep the result. If the JVM runs as root, the user
     * "nobody" may be unable to reach the file.
     *
     * @param owner a class in the same package as the source file
     * @param compilerOptions follow the source file and the default {@code -O1} on the compiler's command line
     */
    public static Path program(Class<?> owner, String sourceName, String... compilerOptions) throws IOException {
        requireLinux();
        byte[] source;
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(sourceName), sourceName)) {
            source = in.readAllBytes();
        }
        List<String> options = List.of(compilerOptions);
        String identity = System.getProperty("os.arch") + options + new String(source, UTF_8);
        String name = sourceName.replaceAll(".*/|\\.c$", "") + "-" + UUID.nameUUIDFromBytes(identity.getBytes(UTF_8))
                + (options.contains("-shared") ? ".so" : "");
        return NativeCache.open().file(name, file -> compile(sourceName, source, options, file));
    }

    /** Throws on other operating systems. Callers check this before they look for a server, whose installation would not help. */
    public static void requireLinux() throws ServerException {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw ServerException.unavailable("Native servers need Linux, so run this test in WSL 2 on Windows, or open"
                    + " the project in the dev container (see docs/compatibility.md#tests-that-need-linux).");
        }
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

    private static void compile(String sourceName, byte[] source, List<String> options, Path result)
            throws IOException {
        Path compiler = findProgram("cc", "gcc", "clang")
                .orElseThrow(() -> ServerException.unavailable(
                        "Ariadne compiles a small native library to control real servers, so install a C compiler"
                                + " (apt-get install gcc libc6-dev)."));
        List<String> command =
                new ArrayList<>(List.of(compiler.toString(), "-O1", "-o", result.toString(), "-xc", "-"));
        command.addAll(options);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(source);
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (new Watchdog(() -> compiler + " did not finish").awaitExit(process) != 0) {
            String error = output.lines()
                    .filter(line -> line.contains("error"))
                    .findFirst()
                    .orElse(output.strip());
            throw ServerException.unavailable(compiler + " cannot compile Ariadne's " + sourceName + " (" + error
                    + "), so install the headers of the GNU C library (apt-get install libc6-dev).");
        }
    }
}
