package dev.ariadne.sim.engine.report;

import com.google.common.base.Suppliers;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.loading.CodeLocation;
import dev.ariadne.sim.loading.ProgramSource;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The class files that a test and the programs on its machines use. */
final class RunClasses {
    /** @param location the folder or the jar, unless it is not a plain file */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Compiled(byte[] bytes, Optional<Path> location) {}

    private final ClassLoader testLoader;
    private final List<ProgramSource> programs;

    /** The relative paths of the user's class files, by their file names. */
    private final Supplier<SetMultimap<String, Path>> inFolders = Suppliers.memoize(this::listFolders);

    RunClasses(ClassLoader testLoader, Collection<ProgramSource> programs) {
        this.testLoader = testLoader;
        this.programs = List.copyOf(programs);
    }

    /** Returns nothing if the class has several versions, because a stack frame does not say to which version it belongs. */
    Optional<Compiled> find(String className) throws IOException {
        List<Compiled> all = new ArrayList<>();
        programs.stream()
                .flatMap(program -> program.filesOf(className))
                .forEach(file -> all.add(new Compiled(
                        file.bytes(), pathOf(String.valueOf(file.location().url())))));
        String name = className.replace('.', '/') + ".class";
        URL ofTest = testLoader.getResource(name);
        if (ofTest != null) {
            all.add(new Compiled(Resources.toByteArray(ofTest), pathOf(CodeLocation.rootOf(ofTest, name))));
        }
        return all.stream()
                .findFirst()
                .filter(first -> all.stream().allMatch(other -> Arrays.equals(first.bytes, other.bytes)));
    }

    private static Optional<Path> pathOf(String url) {
        String file = url.replaceFirst("^jar:(.*)!/$", "$1");
        try {
            return file.startsWith("file:") ? Optional.of(Path.of(URI.create(file))) : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Returns whether the programs' class folders have several classes with the given simple name. */
    boolean hasInSeveralPackages(String simpleName) {
        return inFolders.get().get(simpleName + ".class").size() > 1;
    }

    private SetMultimap<String, Path> listFolders() {
        SetMultimap<String, Path> files = LinkedHashMultimap.create();
        List<Path> folders = programs.stream()
                .flatMap(program -> program.classPathEntries().stream())
                .distinct()
                .filter(Files::isDirectory)
                .toList();
        for (Path folder : folders) {
            for (Path file : MoreFiles.fileTraverser().depthFirstPreOrder(folder)) {
                Path relative = folder.relativize(file);
                if (!SharedClasses.contains(BuildTool.withSlashes(relative))) {
                    files.put(String.valueOf(file.getFileName()), relative);
                }
            }
        }
        return files;
    }
}
