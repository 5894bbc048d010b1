package dev.ariadne.sim.agent.install;

import dev.ariadne.sim.agent.HookClasses;
import dev.ariadne.sim.agent.HostSystem;
import dev.ariadne.sim.cache.DiskCache;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/** Creates the jars that the JVM needs for an agent and for its boot class path. Their contents are copied from where these classes were loaded. */
final class AgentJars {
    private static final long HOOKS_KEY = 1;

    private AgentJars() {}

    /** Creates a jar that contains only the agent. */
    static Path agent() throws IOException {
        Manifest manifest = manifest();
        manifest.getMainAttributes().putValue("Agent-Class", AgentMain.class.getName());
        manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
        return temporary("ariadne-agent", jar(manifest, List.of(entry(AgentMain.class), entry(Attacher.class))));
    }

    /** Adds the hooks to the boot class path, because the instrumented classes of the JDK must be able to load them. */
    static void appendHooks(Instrumentation instrumentation, @Nullable DiskCache disk) throws IOException {
        File cached = disk == null ? null : disk.readFile(HOOKS_KEY);
        if (cached != null) {
            try {
                append(instrumentation, cached);
                return;
            } catch (IOException | IllegalArgumentException e) {
                // Another JVM has just trimmed the cache.
            }
        }
        byte[] content = jar(manifest(), HookClasses.files());
        if (disk != null) {
            disk.writeFile(HOOKS_KEY, content);
        }
        File own = temporary("ariadne-hooks", content).toFile();
        try {
            append(instrumentation, own);
        } finally {
            own.delete(); // the JVM keeps the jar open, so this fails on Windows
        }
    }

    private static void append(Instrumentation instrumentation, File file) throws IOException {
        try (JarFile jar = new JarFile(file)) {
            instrumentation.appendToBootstrapClassLoaderSearch(jar);
        }
    }

    private static Manifest manifest() {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        return manifest;
    }

    private static String entry(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    private static Path temporary(String name, byte[] content) throws IOException {
        Path jar = Files.createTempFile(name, ".jar");
        if (HostSystem.current() == HostSystem.WINDOWS) {
            deleteOldJars(jar.resolveSibling("."), name);
        }
        return Files.write(jar, content);
    }

    /** Equal classes give equal bytes, so JVMs that store the jar at the same time agree on its checksum. */
    private static byte[] jar(Manifest manifest, List<String> classes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZipOutputStream to = new ZipOutputStream(out)) {
            to.setLevel(Deflater.NO_COMPRESSION);
            to.putNextEntry(timeless(JarFile.MANIFEST_NAME));
            manifest.write(to);
            for (String entry : classes) {
                to.putNextEntry(timeless(entry));
                try (InputStream in = AgentJars.class.getResourceAsStream("/" + entry)) {
                    if (in == null) {
                        throw new IOException("there is no " + entry + " beside the agent");
                    }
                    in.transferTo(to);
                }
                to.closeEntry();
            }
        }
        return out.toByteArray();
    }

    private static ZipEntry timeless(String name) {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
        return entry;
    }

    /** Windows cannot delete an open jar, so each JVM leaves its jars behind. A recent jar may belong to a JVM that has not opened it yet. */
    private static void deleteOldJars(Path folder, String name) throws IOException {
        long limit = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, name + "[0-9]*.jar")) {
            for (Path jar : jars) {
                if (jar.toFile().lastModified() < limit) {
                    jar.toFile().delete(); // fails if a JVM still uses the jar
                }
            }
        }
    }
}
