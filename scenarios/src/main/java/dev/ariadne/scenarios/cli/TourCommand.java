package dev.ariadne.scenarios.cli;

import com.google.common.io.Resources;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.CommandLines;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.sim.agent.install.AgentMain;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Runs the test of the project template, which finds a bug in a small server. */
@Command(
        name = "tour",
        mixinStandardHelpOptions = true,
        description = {
            "Finds, shrinks and explains a bug in a small server. Start here.",
            "",
            "Copies the project template to a directory, compiles it, and runs its @SimTest with JUnit. The server is"
                    + " an ordinary Java program that acknowledges a write without syncing it. You can edit the copy"
                    + " and run the command again. The command needs a JDK, and downloads nothing.",
            "",
            "The report and its page go to target/sim in the current directory, and not to the copy.",
            "",
            "Exit codes: 0 the test ran, whether or not it found a bug; 2 usage error, or the test could not run.",
            ""
        })
final class TourCommand extends BaseCommand implements Callable<Integer> {
    private static final Path DEFAULT_DIRECTORY = Path.of("target", "tour");
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory into which the project template is copied. If it already holds a copy, that copy"
                    + " is reused (default: ${DEFAULT-VALUE}).")
    @FileUse(Role.WRITES_FOLDER)
    private Path directory = DEFAULT_DIRECTORY;

    @Option(
            names = "-D",
            paramLabel = "NAME=VALUE",
            mapFallbackValue = "true",
            description = "System property for the test, as with Maven. For example, -Dsim.seed=7 replays one seed,"
                    + " and -Dsim.seeds=500 runs more seeds.")
    private Map<String, String> properties = new LinkedHashMap<>();

    /** Runs the tour in the build of {@code scenarios/tour/pom.xml}, which has no other command. Takes the same arguments as the full command line. */
    public static void main(String[] args) {
        CommandLine parser = new CommandLine(CommandSpec.create().name("ariadne")).addSubcommand(new TourCommand());
        CommandLines.runAndExit(() -> CommandLines.configure(parser).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = out();
        TourProject project = TourProject.in(directory);
        out.println("Testing a small server under simulated faults.");
        out.println("  Server: " + project.server());
        out.println("  Test:   " + project.test());
        out.println();
        int status = runWithArchive(project.compile(), out);
        if (status != TourRunner.PASSED && status != TourRunner.FAILED) {
            throw new UsageException("the test in " + directory + " could not run; see the message above");
        }
        out.println("Next:");
        if (status == TourRunner.FAILED) {
            out.println("  - Open the page in a browser, or repeat the failure with the replay command.");
            out.println("  - Fix the bug (the comment in NoteServer.java shows how), and run: " + command());
        } else {
            out.println("  - To get the bug back, delete " + directory + " and run: " + command());
        }
        out.println("  - " + directory + " is a Maven and Gradle project. See docs/install.md to start from it.");
        out.println("  - Test the replicated key-value store: " + CommandLines.launcher() + " fuzz --seeds 50");
        return CommandLine.ExitCode.OK;
    }

    /** Runs the test with the {@link ClassArchive}, or creates the archive for later tours. The launcher names its folder. */
    private int runWithArchive(Path classes, PrintWriter out) throws IOException, InterruptedException {
        String libraries = System.getProperty("java.class.path");
        String classPath = classes + File.pathSeparator + TourProject.libraries();
        String archives = System.getProperty("ariadne.archives");
        if (archives == null) {
            return runTest(List.of("-cp", classPath), out);
        }
        ClassArchive archive = new ClassArchive(Path.of(archives), libraries);
        if (archive.isComplete()) {
            return runTest(archive.options(classes), out);
        }
        Path loaded = Files.createTempFile("ariadne-classes", ".list");
        int status = runTest(List.of("-XX:DumpLoadedClassList=" + loaded, "-cp", classPath), out);
        try {
            if (status == TourRunner.PASSED || status == TourRunner.FAILED) {
                archive.create(JAVA, loaded);
            }
        } catch (IOException e) {
            // The archive only saves time, and a read-only checkout must work too.
        } finally {
            Files.delete(loaded);
        }
        return status;
    }

    /** Runs the test in a new JVM, as a build tool would, and returns the exit status of {@link TourRunner}. */
    private int runTest(List<String> classOptions, PrintWriter out) throws IOException, InterruptedException {
        Path agent = agentJar();
        List<String> java = new ArrayList<>(List.of(
                JAVA.toString(),
                "-ea",
                "-XX:TieredStopAtLevel=1", // The run is too short for the optimizing compiler to pay off.
                "-XX:ReservedCodeCacheSize=240m",
                "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=256m",
                "-javaagent:" + agent,
                "-XX:-PrintWarnings", // Hides the JVM's note that the agent restricts class data sharing.
                "-Dsim.command=" + command()));
        if (properties.isEmpty()) {
            java.add("-XX:ActiveProcessorCount=1"); // In so short a search, a second thread would only repeat work.
        }
        properties.forEach((name, value) -> java.add("-D" + name + "=" + value));
        java.addAll(classOptions);
        java.addAll(List.of(TourRunner.class.getName(), TourProject.TEST_CLASS));
        Process process = new ProcessBuilder(java).redirectErrorStream(true).start();
        try (BufferedReader output = process.inputReader()) {
            output.lines().forEach(out::println);
            return process.waitFor();
        } finally {
            process.destroy();
            Files.delete(agent);
        }
    }

    /** Writes a jar for {@code -javaagent}, which saves the process that would attach the agent. The agent's classes are on the class path.
     * The jar also supplies {@link TourRunner}, whose folder is not among the {@linkplain TourProject#libraries libraries}. */
    private static Path agentJar() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", AgentMain.class.getName());
        manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
        Path jar = Files.createTempFile("ariadne-agent", ".jar");
        String runner = TourRunner.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new JarEntry(runner));
            Resources.copy(Resources.getResource(TourRunner.class, "/" + runner), out);
        }
        return jar;
    }

    /** Returns the shell command that runs the tour again on the same copy of the template. */
    private String command() {
        String quoted = "'" + directory.toString().replace("'", "'\\''") + "'";
        return CommandLines.launcher() + " tour" + (directory.equals(DEFAULT_DIRECTORY) ? "" : " --dir " + quoted);
    }
}
