package dev.ariadne.sim.engine.batch;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.loading.Checksums;
import dev.ariadne.sim.loading.ClassPath;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Computes the checksums of a test and of its programs. They ignore the locations and times of files, so a fresh build of the same code on another
 * computer has the same checksums.
 */
final class TestChecksums {
    private static final List<SimOption> OPTIONS = List.of(
            SimOption.STRICT,
            SimOption.HOLD_MILLIS,
            SimOption.FIELDS,
            SimOption.DATA_RACES,
            SimOption.LAG,
            SimOption.WAKE_UPS,
            SimOption.NATIVE,
            SimOption.POSTGRES,
            SimOption.REDIS,
            SimOption.LINUX_PATH);

    /** Matches the properties and variables that describe the computer or the job, and not the test. */
    private static final Pattern OF_JOB = Pattern.compile(
            "(java|jdk|sun|os|user|sim|surefire|org\\.gradle)\\..*|SIM_.*|basedir|test|HOME|HOSTNAME|PATH|PID|PWD|TMPDIR|USER|_");

    /** A short text in a constant pool begins with these two bytes. Its length follows. */
    private static final String CONSTANT = "\1\0";

    /** Covers the test's name, options and class path, and the JDK. */
    final String ofTest;

    private final Path output;
    private final Map<Path, String> checksums = new LinkedHashMap<>();

    /** The values of the system properties and environment variables, by their names as they appear in a constant pool. */
    private final Map<String, String> settings = new LinkedHashMap<>();

    TestChecksums(Runner runner, Options options) {
        output = runner.folder.folder().toAbsolutePath().resolve("..").normalize();
        System.getenv().forEach(this::addSetting);
        properties().forEach(this::addSetting);
        Class<?> test = runner.testClass().orElse(runner.getClass());
        Hasher all = Hashing.murmur3_128().newHasher();
        all.putUnencodedChars(runner.batchName() + " " + Runtime.version()).putBoolean(test.desiredAssertionStatus());
        OPTIONS.forEach(option -> all.putUnencodedChars(options.get(option).toString()));
        // ClassPath needs the agent, without which no test has machines or a sweep.
        for (Path entry : Agent.tryInstall() ? ClassPath.visibleEntries(test.getClassLoader()) : List.<Path>of()) {
            all.putUnencodedChars(of(entry));
        }
        ofTest = all.hash().toString();
    }

    private void addSetting(String name, String value) {
        if (!OF_JOB.matcher(name).matches()) {
            settings.merge(constantOf(name), value, String::concat);
        }
    }

    static String constantOf(String name) {
        return CONSTANT + (char) name.length() + name;
    }

    /** Returns the checksum of a jar or a folder of classes, and of the settings that those classes name. */
    String of(Path entry) {
        return checksums.computeIfAbsent(entry, this::checksumOf);
    }

    /** Returns all system properties that may concern the test, including those whose names a class computes. */
    static SortedMap<String, String> properties() {
        SortedMap<String, String> all = new TreeMap<>();
        for (String name : System.getProperties().stringPropertyNames()) {
            if (!OF_JOB.matcher(name).matches()) {
                all.put(name, System.getProperty(name, ""));
            }
        }
        return all;
    }

    boolean covers(Path entry) {
        return checksums.containsKey(entry);
    }

    private String checksumOf(Path entry) {
        Hasher hasher = Hashing.murmur3_128().newHasher();
        try {
            List<Path> files = Checksums.filesOf(entry).stream()
                    .filter(file -> !file.toString().endsWith(ProgressFile.SUFFIX))
                    .filter(file -> !(output.startsWith(entry) && file.startsWith(output)))
                    .toList();
            hasher.putUnencodedChars(Checksums.of(entry, files));
            for (Path file : files) {
                addSettings(file, entry.relativize(file).toString(), hasher);
            }
        } catch (IOException e) {
            Console.printError("warning: cannot read " + entry + ", so the results of earlier jobs do not count: " + e);
            hasher.putLong(System.nanoTime());
        }
        return hasher.hash().toString();
    }

    /** A setting counts if a class names it. Most other settings differ from job to job. */
    private void addSettings(Path file, String name, Hasher hasher) throws IOException {
        if (name.endsWith(".class") && !SharedClasses.contains(name)) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            hasher.putUnencodedChars(settingsIn(text, settings).toString());
        }
    }

    /** Scans a class file once, because a search for each setting would take seconds in a project with thousands of classes. */
    static SortedMap<String, String> settingsIn(String text, Map<String, String> settings) {
        SortedMap<String, String> named = new TreeMap<>();
        for (int start = text.indexOf(CONSTANT); start >= 0; start = text.indexOf(CONSTANT, start + 1)) {
            int lengthAt = start + CONSTANT.length();
            if (lengthAt < text.length()) {
                String constant = text.substring(start, Math.min(text.length(), lengthAt + 1 + text.charAt(lengthAt)));
                if (settings.containsKey(constant)) {
                    named.put(constant, settings.get(constant));
                }
            }
        }
        return named;
    }
}
