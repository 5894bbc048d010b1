package dev.ariadne.sim.loading;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.agent.SharedClasses;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The packages that a test has declared as its own code, with their subpackages. Their classes are the user's code even if they come from a jar. */
public record OwnPackages(List<String> names) {
    public static final OwnPackages NONE = new OwnPackages(List.of());

    /** The declared packages in which this JVM has found a class. A machine can have a class path that the test's loader does not see. */
    private static final Set<String> FOUND = ConcurrentHashMap.newKeySet();

    public OwnPackages {
        names = names.stream().distinct().sorted().toList();
        for (String name : names) {
            checkArgument(
                    name.matches("\\p{javaJavaIdentifierPart}+(\\.\\p{javaJavaIdentifierPart}+)*"),
                    "ownCode needs package names such as com.acme.pool, but got \"%s\".",
                    name);
        }
    }

    /** Returns whether a class, which must exist, belongs to one of the packages. */
    public boolean contain(String className) {
        boolean isOwn = false;
        for (String name : names) {
            if (className.startsWith(name) && className.startsWith(".", name.length())) {
                FOUND.add(name);
                isOwn = true;
            }
        }
        return isOwn;
    }

    /** Returns the packages that have no class on a loader's class path, and from which no program has loaded a class so far. */
    public List<String> withoutClasses(ClassLoader loader) {
        for (String name : names) {
            if (!FOUND.contains(name)
                    && ClassPath.visibleEntries(loader).stream().anyMatch(entry -> hasClass(entry, name))) {
                FOUND.add(name);
            }
        }
        return names.stream().filter(name -> !FOUND.contains(name)).toList();
    }

    private static boolean hasClass(Path entry, String packageName) {
        String folder = packageName.replace('.', '/') + "/";
        if (Files.isDirectory(entry.resolve(folder))) {
            try (Stream<Path> files = Files.walk(entry.resolve(folder))) {
                return files.anyMatch(
                        file -> isOfProgram(entry.relativize(file).toString().replace(File.separatorChar, '/')));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        try (ZipFile jar = new ZipFile(entry.toFile())) {
            return jar.stream().map(ZipEntry::getName).anyMatch(file -> file.startsWith(folder) && isOfProgram(file));
        } catch (IOException notAJar) {
            return false;
        }
    }

    private static boolean isOfProgram(String file) {
        return file.endsWith(".class") && !SharedClasses.contains(file);
    }
}
