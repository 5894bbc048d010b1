package dev.ariadne.sim.agent.install;

import dev.ariadne.sim.agent.HookClasses;
import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.cache.EntryWriter;
import dev.ariadne.sim.cache.FileFingerprints;
import dev.ariadne.sim.cache.Fingerprint;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;
import java.util.OptionalLong;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;

/** Identifies the inputs of rewriting that are the same for all classes in a JVM: the code of the agent and of ASM, and the JDK. */
final class RewriterVersion {
    private static final List<String> OWN_PACKAGES =
            List.of("dev/ariadne/sim/agent/", "dev/ariadne/sim/cache/", "dev/ariadne/sim/library/", HookClasses.FOLDER);

    private RewriterVersion() {}

    /** Returns the fingerprint of these inputs, or nothing if one of them cannot be identified. */
    static OptionalLong current(FileFingerprints files) {
        if (replacesJdkClasses(Jdwp.jvmOptions())) {
            return OptionalLong.empty();
        }
        EntryWriter inputs = new EntryWriter();
        try {
            addJdk(new File(System.getProperty("java.home")), files, inputs);
            inputs.strings(SharedClasses.configuration());
            addCode(locationOf(Agent.class), OWN_PACKAGES, inputs);
            String asm = ClassReader.class.getPackageName().replace('.', '/') + "/";
            addCode(locationOf(ClassReader.class), List.of(asm), inputs);
        } catch (IOException | URISyntaxException | IllegalArgumentException e) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Fingerprint.of(inputs.toBytes()));
    }

    static boolean replacesJdkClasses(List<String> jvmOptions) {
        for (String option : jvmOptions) {
            if (option.startsWith("--patch-module") || option.startsWith("--upgrade-module-path")) {
                return true;
            }
        }
        return false;
    }

    /** Adds the contents of all classes of the JDK. Unlike a timestamp, they stay the same when a CI job installs the JDK again. */
    static void addJdk(File home, FileFingerprints files, EntryWriter inputs) throws IOException {
        inputs.string(System.getProperty("java.vm.vendor") + " " + System.getProperty("java.runtime.version"));
        inputs.number(files.of(new File(home, "lib/modules")));
    }

    private static File locationOf(Class<?> type) throws IOException, URISyntaxException {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (source == null || source.getLocation() == null) {
            throw new IOException(type + " has no location");
        }
        return new File(source.getLocation().toURI());
    }

    /** Adds the contents of some packages and their subpackages in a jar or a directory. */
    static void addCode(File location, List<String> packages, EntryWriter inputs) throws IOException {
        if (location.isDirectory()) {
            for (String name : packages) {
                addDirectory(new File(location, name), inputs);
            }
            return;
        }
        try (ZipFile jar = new ZipFile(location)) {
            for (Enumeration<? extends ZipEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
                ZipEntry entry = entries.nextElement();
                String name = entry.getName();
                if (isIn(packages, name)) {
                    inputs.number(entry.getCrc());
                    inputs.number(entry.getSize());
                }
            }
        }
    }

    private static boolean isIn(List<String> packages, String file) {
        for (String name : packages) {
            if (file.startsWith(name)) {
                return true;
            }
        }
        return false;
    }

    private static void addDirectory(File directory, EntryWriter inputs) throws IOException {
        String[] names = directory.list();
        if (names == null) {
            throw new IOException("cannot list " + directory);
        }
        Arrays.sort(names);
        for (String name : names) {
            File file = new File(directory, name);
            if (name.endsWith(".class")) {
                try (InputStream in = new FileInputStream(file)) {
                    inputs.number(Fingerprint.of(in.readAllBytes()));
                }
            } else if (file.isDirectory()) {
                addDirectory(file, inputs);
            }
        }
    }
}
