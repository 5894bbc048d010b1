package dev.ariadne.scenarios.guest;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.sim.machine.ProgramFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * A third-party program from Maven, together with our test clients that are compiled against it. Both are cached under
 * the user's home directory, so they are downloaded and compiled only once and stay off all other class paths.
 *
 * @param name the cache directory's name, made of letters, digits, '.' and '-', such as {@code zookeeper-3.9.5}
 * @param title the name shown in messages
 * @param dependencies the artifacts to download, as the contents of a POM's {@code dependencies} element
 * @param sources the resources that hold the source code of our clients, each named after its class
 */
public record Guest(String name, String title, String dependencies, List<String> sources) {
    private static final String COPY = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies";

    /** The prefix of Maven's error lines. */
    private static final String ERROR = "[ERROR]";

    public Guest {
        sources = List.copyOf(sources);
    }

    /** Returns whether the third-party jars have been downloaded. */
    public boolean isHere() {
        return Files.isDirectory(jars());
    }

    private Path jars() {
        return Path.of(System.getProperty("user.home"), ".cache", "ariadne", name);
    }

    /** Returns a POM {@code dependency} element. */
    public static String dependency(String group, String artifact, String version, String more) {
        return "<dependency><groupId>" + group + "</groupId><artifactId>" + artifact + "</artifactId><version>"
                + version + "</version>" + more + "</dependency>";
    }

    /** Returns a POM {@code exclusions} element for transitive dependencies given as {@code group:artifact}. */
    public static String without(String... names) {
        return Stream.of(names)
                .map(name -> name.split(":", -1))
                .map(name -> "<exclusion><groupId>" + name[0] + "</groupId><artifactId>" + name[1]
                        + "</artifactId></exclusion>")
                .collect(Collectors.joining("", "<exclusions>", "</exclusions>"));
    }

    /**
     * Returns a class loader for the program and our clients, downloading and compiling them if necessary. Use the same
     * loader for all runs.
     *
     * @throws IOException with a one-line reason if the download or the compilation fails
     */
    public ClassLoader load() throws IOException {
        Path jars = jars();
        if (!isHere()) {
            createAtomically(jars, this::fetch);
        }
        List<Path> files = new ArrayList<>();
        try (Stream<Path> found = Files.list(jars)) {
            found.filter(file -> file.toString().endsWith(".jar")).sorted().forEach(files::add);
        }
        QuickCompiler.isEnoughFor(files);
        CRC32 sum = new CRC32();
        for (String source : sources) {
            sum.update(text(source));
        }
        Path own = jars.resolveSibling(name + "-clients-" + Long.toHexString(sum.getValue()));
        if (!Files.isDirectory(own)) {
            createAtomically(own, into -> compile(files, into));
        }
        files.add(own);
        return new ProgramFiles(files);
    }

    /** Fills a directory. */
    @FunctionalInterface
    private interface Filler {
        void fill(Path directory) throws IOException;
    }

    /** Creates and fills a directory atomically, so that it is never visible while incomplete. */
    private static void createAtomically(Path directory, Filler filler) throws IOException {
        Files.createDirectories(directory.getParent());
        Path unfinished = Files.createTempDirectory(directory.getParent(), "unfinished-");
        try {
            filler.fill(unfinished);
            Files.move(unfinished, directory, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            if (!Files.isDirectory(directory)) { // another process may have created it in the meantime
                throw e;
            }
        } finally {
            delete(unfinished);
        }
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private void fetch(Path into) throws IOException {
        Path pom = into.resolve("pom.xml");
        Files.writeString(
                pom,
                "<project><modelVersion>4.0.0</modelVersion><groupId>none</groupId><artifactId>none</artifactId>"
                        + "<version>1</version><dependencies>" + dependencies + "</dependencies></project>");
        List<String> said;
        int status;
        try {
            Process maven = new ProcessBuilder(
                            File.separatorChar == '/' ? "mvn" : "mvn.cmd",
                            "-q",
                            "-B",
                            "-Dstyle.color=never",
                            "-f",
                            pom.toString(),
                            COPY,
                            "-DoutputDirectory=" + into)
                    .redirectErrorStream(true)
                    .start();
            maven.getOutputStream().close();
            said = maven.inputReader().lines().toList();
            status = maven.waitFor();
        } catch (IOException e) {
            throw new IOException("cannot fetch " + title + ", because there is no Maven (mvn) on the path", e);
        } catch (InterruptedException e) {
            throw new InterruptedIOException("interrupted while fetching " + title);
        }
        if (status != 0) {
            String why = said.stream()
                    .filter(line -> line.contains(ERROR))
                    .map(line -> line.substring(line.indexOf(ERROR) + ERROR.length())
                            .replace("-> [Help 1]", "")
                            .strip())
                    .filter(line -> !line.isEmpty())
                    .findFirst()
                    .orElse("mvn failed");
            throw new IOException("cannot fetch " + title + ": " + why);
        }
    }

    private static byte[] text(String resource) throws IOException {
        try (InputStream in = Guest.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IOException("there is no " + resource + " on the class path");
            }
            return in.readAllBytes();
        }
    }

    private void compile(List<Path> jars, Path into) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IOException(
                    "cannot compile the test clients for " + title + ": this Java has no compiler; use a JDK");
        }
        String separator = System.getProperty("path.separator");
        String classPath = jars.stream().map(Path::toString).collect(Collectors.joining(separator))
                + separator
                + System.getProperty("java.class.path"); // for the classes that clients share with the simulation
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-nowarn", "--release", "17", "-cp", classPath, "-d", into.toString()));
        for (String source : sources) {
            Path file = into.resolve(source.substring(source.lastIndexOf('/') + 1));
            Files.write(file, text(source));
            arguments.add(file.toString());
        }
        if (compiler.run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new IOException("the test clients do not compile against " + title);
        }
    }
}
