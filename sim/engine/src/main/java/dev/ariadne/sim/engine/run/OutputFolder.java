package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The folder for the files of a test or scenario.
 *
 * @param test {@code CLASS.METHOD}, followed by the numbers of the invocations if the class or method is parameterized; or a scenario's name
 * @param base the folder in which the user started the command, to which reported paths are relative
 * @param scope separates the test from the project's other tests with its name, or is empty
 * @param inputs the plans that the user has named. The folder never overwrites them, and writes {@code 17-replayed.plan} in place of such a
 *     {@code 17.plan}.
 */
public record OutputFolder(String test, Path folder, Path base, String scope, List<Path> inputs) {
    public OutputFolder {
        Secrets.keepReadable(test);
        Secrets.keepReadable(folder.toString());
    }

    public OutputFolder(String test, Path folder, Path base) {
        this(test, folder, base, "", List.of());
    }

    /** Creates the folder of a test under {@code target/sim}. It holds the files of the last batch and of all replays since then. */
    public OutputFolder(String test) {
        this(
                test,
                BuildTool.module()
                        .resolve(SimOption.OUTPUT.value().orElse("target/sim"))
                        .resolve(test),
                BuildTool.top());
    }

    OutputFolder movedTo(Path other) {
        return new OutputFolder(test, other.toAbsolutePath().normalize(), base, scope, inputs);
    }

    /** Returns this folder for runs with the given options, whose plans it must not overwrite. */
    public OutputFolder withInputsOf(Options options) {
        return new OutputFolder(test, folder, base, scope, options.planFiles());
    }

    /**
     * Returns this folder for a test in the given package of the current module. Its scope is {@code MODULE:PACKAGE}, or only the package if the module
     * is the outermost project. Users keep the scope in their repositories, so its format must not change.
     *
     * @param top the folder of the outermost project
     */
    public OutputFolder inPackage(String name, Path top) {
        Path module = BuildTool.module();
        Path root = top.toAbsolutePath().normalize();
        String path = BuildTool.withSlashes(
                Objects.equals(root.getRoot(), module.getRoot()) ? root.relativize(module) : module);
        return new OutputFolder(test, folder, base, path.isEmpty() ? name : path + ":" + name, inputs);
    }

    /** Returns the common prefix of the names of a failure's files. */
    public static String stemOf(RunResult failed) {
        Plan plan = failed.given();
        return failed.seed()
                + (plan == null
                        ? ""
                        : "-"
                                + HexFormat.of().toHexDigits((short)
                                        PlanText.write(plan).hashCode()));
    }

    /** Deletes the files of earlier runs. */
    public void clear() {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public TraceFile trace(String name) throws IOException {
        Files.createDirectories(folder);
        return new TraceFile(folder.resolve(name));
    }

    /** Saves a plan under a name that depends on its contents, and returns the file's path. */
    public String save(Plan plan) {
        String text = PlanText.write(plan);
        String name = plan.scenario() + "-" + plan.seed() + "-" + HexFormat.of().toHexDigits(text.hashCode()) + ".plan";
        write(name, text);
        return pathOf(name);
    }

    /** Writes a file without its {@link Secrets}. A plan must stay intact, and the creator of HTML or JSON masks each text before it escapes that text. */
    public void write(String name, String text) {
        String free = nameBesideInputs(name);
        try {
            if (!free.equals(name) && Files.readString(folder.resolve(name)).equals(text)) {
                Files.deleteIfExists(
                        folder.resolve(free)); // Otherwise pathOf would name the plan of an earlier replay.
                return;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        write(folder.resolve(free), name.matches(".*\\.(plan|html|json)") ? text : Secrets.mask(text));
    }

    /** Returns the given name, or a similar one if that file is an input. */
    private String nameBesideInputs(String name) {
        return name.endsWith(".plan") && inputs.stream().anyMatch(input -> isSameFile(input, folder.resolve(name)))
                ? nameBesideInputs(name.replaceFirst("\\.plan$", "-replayed.plan"))
                : name;
    }

    private static boolean isSameFile(Path one, Path other) {
        try {
            return Files.exists(one) && Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }

    /** Writes a file that a run has created. Its format is unknown, so a page or JSON can already have escaped its secrets. */
    public void writeAttachment(String name, String text) {
        write(name, Secrets.maskLearned(text));
    }

    /** Writes data that must stay intact. The caller must have masked any free text in it. */
    public static void write(Path file, String text) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            // Unlike writeString, getBytes accepts unpaired surrogates.
            Files.write(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new BadSettingException("cannot write " + file + ": " + e);
        }
    }

    /** Replaces a file atomically, so that no reader sees a partly written file, even if this process is killed. The text is not masked. */
    public static void writeAtomically(Path file, String text) throws IOException {
        writeAtomically(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void writeAtomically(Path file, byte[] bytes) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Path unfinished = file.resolveSibling(
                file.getFileName() + "." + ProcessHandle.current().pid());
        Files.write(unfinished, bytes);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the paths of the files whose names have the given prefix and suffix, in the form of {@link #pathOf}. */
    public List<String> pathsOf(String prefix, String suffix) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(prefix) && name.endsWith(suffix))
                    .sorted()
                    .map(this::literalPathOf)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the path of a file, or of a pattern, for a report. It has forward slashes on every system, which Windows also accepts. */
    public String pathOf(String name) {
        String free = nameBesideInputs(name);
        return literalPathOf(!free.equals(name) && Files.exists(folder.resolve(free)) ? free : name);
    }

    private String literalPathOf(String name) {
        String path = BuildTool.withSlashes(folder.startsWith(base) ? base.relativize(folder) : folder);
        return path.isEmpty() ? name : path + "/" + name;
    }
}
