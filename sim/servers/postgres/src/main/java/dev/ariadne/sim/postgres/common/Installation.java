package dev.ariadne.sim.postgres.common;

import static dev.ariadne.sim.linux.host.ServerException.unavailable;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.host.NativeCode;
import dev.ariadne.sim.linux.host.ServerException;
import dev.ariadne.sim.option.SimOption;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An installed PostgreSQL server.
 *
 * @param bin the folder that contains {@code postgres} and {@code initdb}
 */
public record Installation(Path bin, int majorVersion) {
    static final String PROPERTY = SimOption.POSTGRES.property;

    private static final int VERSION_MIN = 15;
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d+)");
    private static final File DEBIAN_VERSIONS = new File("/usr/lib/postgresql");

    /** The installations that were found, by the value of the property. */
    private static final Map<String, Installation> found = new HashMap<>();

    /** Returns the installation that the system property names, or else the default one of this computer. */
    public static synchronized Installation find() throws IOException {
        NativeCode.requireLinux();
        String setting = SimOption.POSTGRES.value().orElse("");
        Installation installation = found.get(setting);
        if (installation == null) {
            installation = in(setting.isEmpty() ? defaultBin() : configuredBin(setting));
            found.put(setting, installation);
        }
        return installation;
    }

    public String program(String name) {
        return bin.resolve(name).toString();
    }

    private static Path configuredBin(String setting) throws ServerException {
        Path folder = Path.of(setting).toAbsolutePath();
        return Stream.of(folder, folder.resolve("bin"))
                .filter(Installation::hasServer)
                .findFirst()
                .orElseThrow(() -> unavailable("-D" + PROPERTY + "=" + setting
                        + " must name the folder that contains the programs postgres and initdb."));
    }

    /** A computer with only the client library has {@code pg_config} but no server. Debian's server package has a server but no {@code pg_config}. */
    private static Path defaultBin() throws IOException {
        List<Path> candidates = new ArrayList<>();
        Path config = NativeCode.findProgram("pg_config").orElse(null);
        if (config != null) {
            candidates.add(Path.of(output(config.toString(), "--bindir")));
        }
        NativeCode.findProgram("initdb").map(Path::getParent).ifPresent(candidates::add);
        String[] versions = DEBIAN_VERSIONS.list((folder, name) -> name.matches("\\d\\d"));
        Stream.of(versions == null ? new String[0] : versions)
                .sorted(Comparator.reverseOrder())
                .forEach(version -> candidates.add(DEBIAN_VERSIONS.toPath().resolve(version + "/bin")));
        return candidates.stream()
                .filter(Installation::hasServer)
                .findFirst()
                .orElseThrow(() -> unavailable("The PostgreSQL server was not found, so install it (apt-get install"
                        + " postgresql) or name its bin folder with -D" + PROPERTY + "."));
    }

    private static boolean hasServer(Path bin) {
        return Files.isExecutable(bin.resolve("postgres")) && Files.isExecutable(bin.resolve("initdb"));
    }

    private static Installation in(Path bin) throws IOException {
        String text = output(bin.resolve("postgres").toString(), "--version");
        Matcher version = VERSION.matcher(text);
        if (!version.find() || Integer.parseInt(version.group(1)) < VERSION_MIN) {
            throw unavailable(bin + " has \"" + text + "\", so install PostgreSQL " + VERSION_MIN
                    + " or later and name its bin folder with -D" + PROPERTY + ".");
        }
        return new Installation(bin, Integer.parseInt(version.group(1)));
    }

    private static String output(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    }
}
