package dev.ariadne.scenarios.lab.planted;

import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.sim.engine.run.ChildJvm;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * A second JVM that searches for one planted bug after another. Most bugs are found in less time than a new JVM needs to
 * load and compile the simulator, so this JVM only swaps the patched classes. It runs {@link WarmHuntCommand}.
 */
final class WarmJvm implements Closeable {

    private final Checkout checkout;

    /** Null while no JVM runs. */
    private @Nullable Process process;

    WarmJvm(Checkout checkout) {
        this.checkout = checkout;
    }

    /**
     * Runs {@link HuntCommand} or {@link CorpusHuntCommand} with a bug planted.
     *
     * @param onLine receives every line of output
     * @return the exit code, or nothing if the bug's classes cannot be swapped, so that the bug needs its own JVM
     */
    OptionalInt hunt(PlantedBug bug, List<String> arguments, Consumer<String> onLine) throws IOException {
        Optional<Path> classes = checkout.plantChangedFiles(bug);
        if (classes.isEmpty()) {
            return OptionalInt.empty();
        }
        Process running = process == null ? start() : process;
        process = running;
        Writer requests = running.outputWriter();
        requests.write(classes.get() + "\t" + String.join("\t", arguments) + "\n");
        requests.flush();
        boolean isSpoiled = false;
        BufferedReader output = running.inputReader();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.equals(WarmHuntCommand.CANNOT_SWAP)) {
                return OptionalInt.empty();
            } else if (line.equals(WarmHuntCommand.CANNOT_RESTORE)) {
                isSpoiled = true;
            } else if (line.startsWith(WarmHuntCommand.EXIT)) {
                if (isSpoiled) {
                    close();
                }
                return OptionalInt.of(Integer.parseInt(line.substring(WarmHuntCommand.EXIT.length())));
            }
            onLine.accept(line);
        }
        process = null;
        return OptionalInt.of(Checkout.exitOf(running));
    }

    private Process start() throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", WarmHuntCommand.class.getName());
        attributes.putValue("Can-Redefine-Classes", "true");
        Path agent = checkout.copies().resolve("agent.jar");
        new JarOutputStream(Files.newOutputStream(agent), manifest).close();
        List<String> options = List.of(
                "-javaagent:" + agent,
                // Each swap discards compiled code, so the optimizing compiler would not pay off.
                "-XX:TieredStopAtLevel=1",
                "-XX:ReservedCodeCacheSize=240m",
                "-Dariadne.terminal=" + Boolean.getBoolean("ariadne.terminal"));
        return Launcher.startJvm(
                ChildJvm.OWN_HOME, options, Launcher.CLASS_PATH, Launcher.MAIN_CLASS, List.of("warm-hunt"));
    }

    /** Ends the JVM. A later search starts another one. */
    @Override
    public void close() throws IOException {
        Process running = process;
        process = null;
        if (running != null) {
            running.outputWriter().close();
            Checkout.exitOf(running);
        }
    }
}
