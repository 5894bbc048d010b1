package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.agent.rewrite.CatchClauses;
import dev.ariadne.sim.agent.rewrite.CatchClauses.Clause;
import dev.ariadne.sim.agent.rewrite.References;
import dev.ariadne.sim.library.TestJars;
import dev.ariadne.sim.text.Console;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Reads the catch clauses of the user's code from its class files, so that the result does not depend on which classes this JVM has loaded. */
public final class OwnHandlers {
    /** Matches the folder of an application's own classes inside its jar. */
    private static final Pattern NESTED = Pattern.compile("^(BOOT|WEB)-INF/classes/");

    private static final Map<Root, List<Clause>> KNOWN = new ConcurrentHashMap<>();

    private record Root(Path path, List<String> ownPackages) {}

    private OwnHandlers() {}

    /** Returns the clauses of the given classes, and of the classes in folders to which they refer, directly or transitively. */
    public static List<Clause> reachableFrom(Collection<String> classes, Collection<Path> classPath) {
        List<Path> folders = classPath.stream().filter(Files::isDirectory).toList();
        Set<String> seen = new LinkedHashSet<>();
        classes.forEach(name -> seen.add(name.replace('.', '/')));
        ArrayDeque<String> left = new ArrayDeque<>(seen);
        List<Clause> found = new ArrayList<>();
        while (!left.isEmpty()) {
            String name = left.remove() + ".class";
            for (Path folder : isOfProgram(name) ? folders : List.<Path>of()) {
                try {
                    if (Files.exists(folder.resolve(name))) {
                        byte[] file = Files.readAllBytes(folder.resolve(name));
                        found.addAll(CatchClauses.of(file));
                        References.of(file).stream().filter(seen::add).forEach(left::add);
                    }
                } catch (IOException | RuntimeException e) {
                    // A machine could not load this file either.
                }
            }
        }
        return found;
    }

    /** Returns the clauses of all own classes except those of the tests, because most of those belong to other tests. */
    public static List<Clause> ofMainCode(Collection<Path> classPath, List<String> ownPackages) {
        return classPath.stream()
                .filter(path -> !TestJars.FOR_TESTS
                        .matcher(path.toString().replace(File.separatorChar, '/'))
                        .find())
                .flatMap(path -> KNOWN.computeIfAbsent(new Root(path, ownPackages), OwnHandlers::read).stream())
                .toList();
    }

    private static List<Clause> read(Root root) {
        List<Clause> found = new ArrayList<>();
        try {
            if (Files.isDirectory(root.path)) {
                readFolder(root.path, found);
            } else if (Files.exists(root.path)) {
                readJar(root, found);
            }
        } catch (ZipException e) {
            // The JVM also ignores an entry that is not a jar.
        } catch (IOException | UncheckedIOException e) {
            Console.printError(
                    "warning: cannot read " + root.path + ", so the coverage omits its error handlers: " + e);
        }
        return found;
    }

    private static void readFolder(Path folder, List<Clause> found) throws IOException {
        try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.toList()) {
                if (isOfProgram(folder.relativize(file).toString().replace(File.separatorChar, '/'))) {
                    found.addAll(clausesOf(Files.readAllBytes(file)));
                }
            }
        }
    }

    private static void readJar(Root root, List<Clause> found) throws IOException {
        boolean isOfProject = CodeLocation.isProjectJar(root.path.toUri().toString());
        List<String> folders = root.ownPackages.stream()
                .map(name -> name.replace('.', '/') + "/")
                .toList();
        try (ZipFile jar = new ZipFile(root.path.toFile())) {
            boolean isNested = jar.getEntry("BOOT-INF/classes/") != null || jar.getEntry("WEB-INF/classes/") != null;
            if (!isOfProject && !isNested && folders.isEmpty()) {
                return;
            }
            Predicate<String> isOwnFile = isOfProject ? withoutBundledLibraries(root.path) : name -> false;
            for (ZipEntry entry : jar.stream().toList()) {
                String name = entry.getName();
                boolean isOwn = isNested
                        ? NESTED.matcher(name).find()
                        : isOwnFile.test(name) || folders.stream().anyMatch(name::startsWith);
                if (isOwn && isOfProgram(name)) {
                    try (InputStream in = jar.getInputStream(entry)) {
                        found.addAll(clausesOf(in.readAllBytes()));
                    }
                }
            }
        }
    }

    /** Selects the files of a project's jar that share the first two parts of their package with a class that Maven has compiled next to the jar. */
    private static Predicate<String> withoutBundledLibraries(Path jar) throws IOException {
        Path compiled = jar.resolveSibling("classes");
        try (Stream<Path> files = Files.isDirectory(compiled) ? Files.walk(compiled) : Stream.empty()) {
            List<String> own = files.map(
                            file -> compiled.relativize(file).toString().replace(File.separatorChar, '/'))
                    .filter(OwnHandlers::isOfProgram)
                    .map(OwnHandlers::topPackage)
                    .distinct()
                    .toList();
            return name -> own.isEmpty() || own.contains(topPackage(name));
        }
    }

    private static String topPackage(String file) {
        int first = file.indexOf('/');
        return file.substring(0, 1 + Math.max(first, file.indexOf('/', first + 1)));
    }

    private static List<Clause> clausesOf(byte[] file) {
        try {
            return CatchClauses.of(file);
        } catch (RuntimeException malformed) {
            return List.of(); // a machine could not load this file either
        }
    }

    private static boolean isOfProgram(String file) {
        return file.endsWith(".class") && !SharedClasses.contains(file);
    }
}
