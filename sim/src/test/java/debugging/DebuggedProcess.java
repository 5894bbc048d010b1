package debugging;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import dev.ariadne.sim.harness.Sim;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import searching.Launches;

/** A JVM that replays seed 1 of one of the {@link Samples}, and prints the failures. */
final class DebuggedProcess implements AutoCloseable {
    private static final String JDWP = "transport=dt_socket,server=y,suspend=y,address=127.0.0.1:0";

    /** The two options with which IDEs and build tools load the debug agent. */
    static final String AGENTLIB = "-agentlib:jdwp=" + JDWP;

    static final String XRUN = "-Xrunjdwp:" + JDWP;

    private final Process process;
    private final Path output;

    DebuggedProcess(Path folder, String method, String... jvmOptions) throws IOException {
        List<String> command = new ArrayList<>(List.of(tool("java"), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of(jvmOptions));
        command.addAll(List.of(
                "-cp",
                System.getProperty("surefire.real.class.path", System.getProperty("java.class.path")),
                DebuggedProcess.class.getName(),
                method));
        output = Files.createTempFile(folder, method, ".txt");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    public static void main(String[] arguments) {
        // Reflection would prepare JUnit's copy of the class before the copy that machines run.
        var test = selectMethod(Samples.class, arguments[0], Sim.class.getName());
        Launches.execute(Launches.request(test, "seed=1")).forEach(result -> System.out.println(result.message()));
        System.exit(0);
    }

    static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /** Waits until the output matches a pattern, and returns the pattern's first group. */
    String await(String pattern) throws IOException, InterruptedException {
        while (true) {
            boolean isAlive = process.isAlive();
            Matcher matcher = Pattern.compile(pattern).matcher(Files.readString(output));
            if (matcher.find()) {
                return matcher.group(1);
            } else if (!isAlive) {
                throw new AssertionError("no match for " + pattern + " in " + Files.readString(output));
            }
            Thread.sleep(50);
        }
    }

    /** Waits until the debug agent listens or is about to, and returns its port. */
    String port() throws IOException, InterruptedException {
        return await("(?:at address: |jdb -attach 127.0.0.1:)(\\d+)\\D");
    }

    VirtualMachine attach() throws Exception {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(one -> one.name().equals("com.sun.jdi.SocketAttach"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        Objects.requireNonNull(arguments.get("hostname")).setValue("127.0.0.1");
        Objects.requireNonNull(arguments.get("port")).setValue(port());
        while (true) {
            try {
                return connector.attach(arguments);
            } catch (ConnectException notYet) {
                Thread.sleep(50);
            }
        }
    }

    /** Waits until the JVM has ended, and returns its output. */
    String finish() throws IOException, InterruptedException {
        process.waitFor();
        return Files.readString(output);
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
