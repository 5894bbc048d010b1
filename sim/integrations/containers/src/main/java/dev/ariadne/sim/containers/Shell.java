package dev.ariadne.sim.containers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.server.ServerProgram;
import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.socket.Routing;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the scripts and commands of a container with the computer's own programs. A machine has only one program, so they run on a second machine,
 * which has the container's files and variables, and whose {@code localhost} leads to the server.
 */
final class Shell {
    private static final int NOT_FOUND = 127;
    private static final Duration TIME_MAX = Duration.ofMinutes(10);
    private static final String OUTPUT = "/tmp/.output";
    private static final String ERRORS = "/tmp/.errors";

    /** The variables that the image or its entry script would set. */
    final Map<String, String> environment = new TreeMap<>();

    /** The files that the machine gets before the next command. */
    final Map<String, ContainerFile> newFiles = new TreeMap<>();

    private final Configuration configuration;
    private final Sim sim;
    private final Machine server;
    private final Map<Integer, Integer> ports;
    private final List<Path> folders = new ArrayList<>();
    private String installation = "";
    private @Nullable Machine machine;

    /** @param ports the server's port for each port of the container */
    Shell(Configuration configuration, Sim sim, Machine server, Map<Integer, Integer> ports) {
        this.configuration = configuration;
        this.sim = sim;
        this.server = server;
        this.ports = ports;
        newFiles.putAll(configuration.spec.files());
    }

    /** Lets commands find the programs in a folder. */
    void addFolder(Path folder) {
        folders.add(folder);
    }

    /** Lets commands find a client, if it is installed. */
    void addClient(ServerProgram client) {
        client.find().map(Path::getParent).ifPresentOrElse(this::addFolder, () -> installation = client.installation());
    }

    /** Returns whether this computer can run a program of the server's own folders. */
    boolean canRun(String program) {
        return folders.stream().anyMatch(folder -> Files.isExecutable(folder.resolve(program)))
                && Host.whyNoShell().isEmpty();
    }

    /** Writes a file unless the test has supplied its own. */
    void addFile(String path, String text) {
        newFiles.putIfAbsent(path, new ContainerFile(text.getBytes(UTF_8), false));
    }

    /**
     * Runs a file of {@link Configuration#initScripts}.
     *
     * @param code Bash code that processes the file {@code $1}
     */
    void runScript(String path, String user, String code) {
        String text = path.endsWith(".sh") ? configuration.text(path) : "";
        Configuration.require(
                !text.matches("(?s).*(PGDATA|DATADIR|/var/lib/(postgresql|mysql)\\b).*"),
                "The script " + path
                        + " uses the server's data directory, which scripts cannot reach. Pass settings in the container's command.");
        configuration.readVariablesOf(text);
        Command.Result result = run(
                new Command(List.of("bash", "-eo", "pipefail", "-c", code, "entrypoint", path), Map.of(), user, "/"));
        Configuration.require(result.status() == 0, "The script " + path + " failed: " + result.lastErrors());
    }

    /** Returns the code that runs a shell script. As in the images, only a script that is not executable sees the entry script's functions. */
    static String codeFor(ContainerFile script, String functions) {
        return script.isExecutable ? "\"$1\"" : functions + "\n. \"$1\"";
    }

    /** Runs a command to its end. Only the driver may call this method. */
    Command.Result run(Command command) {
        Configuration.requireAvailable(
                Host.whyNoShell().map(reason -> "Scripts and commands run as Linux programs. " + reason));
        Machine own = machine();
        newFiles.forEach((path, file) -> file.writeTo(own, path));
        newFiles.clear();
        own.write("/etc/passwd", command.user() + ":x:1000:1000::/tmp:/bin/bash\n");
        own.write(OUTPUT, "");
        own.write(ERRORS, "");
        own.restartWith(program(command));
        sim.await(
                "the command '" + Texts.clip(command.line(), 200) + "' has ended",
                TIME_MAX,
                () -> own.exitStatus().isPresent());
        Command.Result result =
                new Command.Result(own.exitStatus().orElseThrow(), own.readBytes(OUTPUT), own.readBytes(ERRORS));
        Configuration.require(
                result.status() != NOT_FOUND,
                "A command needs a program that this computer lacks, so install it"
                        + (installation.isEmpty() ? "" : " (" + installation + ")") + ": " + result.lastErrors());
        return result;
    }

    private JavaProgram program(Command command) {
        Map<String, String> variables = new TreeMap<>(configuration.spec.environment());
        variables.putAll(environment);
        variables.putAll(command.environment());
        variables.put(
                "PATH",
                Stream.concat(folders.stream().map(Path::toString), Stream.of("/usr/bin:/bin"))
                        .collect(Collectors.joining(":")));
        List<String> words = new ArrayList<>(List.of(
                "-c", "exec >" + OUTPUT + " 2>" + ERRORS + " && cd \"$0\" && exec env \"$@\"", command.directory()));
        variables.forEach((name, value) -> words.add(name + "=" + value));
        words.addAll(command.words());
        Path[] installations = folders.stream()
                .map(Path::getParent)
                .filter(parent -> parent != null && parent.getNameCount() > 0 && !parent.startsWith("/usr"))
                .toArray(Path[]::new);
        return Linux.program("bash").withFiles(installations).withArguments(words.toArray(String[]::new));
    }

    private Machine machine() {
        if (machine == null) {
            machine = ServerHarness.of(sim).machine(server.name() + "-shell");
            sim.supervisor().spare(machine.id());
            Services.route(machine, new Routing() {
                @Override
                public @Nullable InetSocketAddress forwarded(int port) {
                    Integer target = ports.get(port);
                    return target == null ? null : new InetSocketAddress(server.address(), target);
                }
            });
        }
        return machine;
    }
}
