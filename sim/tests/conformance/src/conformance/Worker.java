package conformance;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.ProgramFiles;
import dev.ariadne.sim.world.Trace;
import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The main class of a JVM that reads requests from its standard input, runs each on a machine, and prints the hash and the verdict. */
public final class Worker {
    static final String REJECTED = "the run ended: ";

    private static final Duration SIMULATED_LIMIT = Duration.ofMinutes(30);
    private static final int LOGGED_LINES = 300;

    /** @param files the path, without an extension, of the log of a failed run and of the trace */
    record Request(TestCase test, String files, boolean writesTrace) implements Serializable {}

    private final ArrayDeque<String> output = new ArrayDeque<>();
    private String verdict = "";

    private Worker() {}

    @SuppressWarnings("removal")
    public static void main(String[] arguments) throws Exception {
        PrintStream out = System.out;
        List<String> classPath = List.of();
        ClassLoader programs = new ProgramFiles(List.of());
        try (ObjectInputStream requests = new ObjectInputStream(System.in)) {
            while (true) {
                Request request = (Request) requests.readObject();
                if (!request.test().classPath().equals(classPath)) {
                    classPath = request.test().classPath();
                    programs = new ProgramFiles(classPath.stream().map(Path::of).toList());
                }
                String response = new Worker().run(request, programs);
                if (System.getSecurityManager() != null) {
                    throw new IllegalStateException("The test installed a security manager in the real JVM");
                }
                out.println("\n" + Launcher.VERDICT + response.replaceAll("[\\s\\p{Cntrl}]+", " "));
            }
        } catch (EOFException e) {
            Runtime.getRuntime().halt(0);
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private String run(Request request, ClassLoader programs) throws IOException {
        TestCase test = request.test();
        List<String> lines = new ArrayList<>();
        Trace trace = request.writesTrace() ? new Trace(lines::add) : new Trace();
        Sim ended = Sim.play(
                sim -> {
                    Machine machine = Simulator.of(sim).machine("box", programs).onPrint(this::printed);
                    test.properties().forEach(machine::property);
                    machine.main(
                            "conformance.Launcher", test.launcherArguments().toArray(String[]::new));
                    Simulator.of(sim).runUntil(() -> !verdict.isEmpty() || !machine.isUp(), SIMULATED_LIMIT);
                },
                1,
                Budget.USUAL,
                trace);
        var violation = ended.violation();
        if (violation != null && (verdict.isEmpty() || verdict.equals(Launcher.PASSED))) {
            verdict = REJECTED + violation.check() + ": " + violation.detail();
            StringWriter stack = new StringWriter();
            Throwable cause = Simulator.of(ended).checks().where();
            if (cause != null) {
                cause.printStackTrace(new PrintWriter(stack));
            }
            output.add(verdict + "\n" + stack);
        } else if (verdict.isEmpty()) {
            verdict =
                    "no verdict: the process exited, or ran for " + SIMULATED_LIMIT.toMinutes() + " simulated minutes";
        }
        if (!verdict.equals(Launcher.PASSED)) {
            write(request.files() + ".log", output);
        }
        if (request.writesTrace()) {
            write(request.files() + ".trace", lines);
        }
        return trace.hashText() + " " + verdict;
    }

    private void printed(String line) {
        if (line.startsWith(Launcher.VERDICT)) {
            verdict = line.substring(Launcher.VERDICT.length());
        }
        output.add(line);
        if (output.size() > LOGGED_LINES) {
            output.remove();
        }
    }

    /** Unlike {@link Files#writeString}, this method accepts the unpaired surrogates that some tests print. */
    private static void write(String file, Iterable<String> lines) throws IOException {
        Files.write(Path.of(file), (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
