package conformance;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/** Runs the tests of a suite on the real JDK, with one JVM for each test class, and caches the verdicts in a file. */
final class RealRuns {
    /** Several JVMs can run in parallel, because most tests spend their time sleeping. */
    private static final int PARALLEL_JVMS = 8;

    private static final Duration CPU_LIMIT = Duration.ofSeconds(20);
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(90);
    private static final String TIMED_OUT = "timed out: ";

    private final Path directory;
    private final Path cache;
    private final Map<String, String> verdicts = new ConcurrentHashMap<>();

    RealRuns(Path directory, Suite suite) throws IOException {
        this.directory = Files.createDirectories(directory);
        cache = directory.resolve(suite + ".txt");
        if (Files.exists(cache)) {
            for (String line : Files.readAllLines(cache)) {
                String[] fields = line.split("\t", 2);
                verdicts.put(fields[0], fields[1]);
            }
        }
    }

    /** Returns the verdicts by test ID. A test that fails gets a second attempt, because some tests depend on timing. */
    Map<String, String> verdicts(List<TestCase> tests) throws Exception {
        List<TestCase> missing =
                tests.stream().filter(test -> !verdicts.containsKey(test.id())).toList();
        if (!missing.isEmpty()) {
            System.out.printf("Running %d tests on the real JDK%n", missing.size());
            runAll(missing);
            runAll(missing.stream()
                    .filter(test -> !verdicts.get(test.id()).equals(Launcher.PASSED))
                    .filter(test -> !verdicts.get(test.id()).startsWith(TIMED_OUT))
                    .toList());
        }
        return verdicts;
    }

    private void runAll(List<TestCase> tests) throws Exception {
        Map<String, List<TestCase>> byClass = new LinkedHashMap<>();
        tests.forEach(test -> byClass.computeIfAbsent(test.id().split("#")[0], key -> new ArrayList<>())
                .add(test));
        List<Callable<Void>> tasks = new ArrayList<>();
        byClass.values()
                .forEach(group -> tasks.add(() -> {
                    for (int done = 0; done < group.size(); ) {
                        done += run(group.subList(done, group.size()));
                    }
                    return null;
                }));
        ExecutorService pool = Executors.newFixedThreadPool(PARALLEL_JVMS);
        try {
            for (Future<Void> task : pool.invokeAll(tasks)) {
                task.get();
            }
        } finally {
            pool.shutdown();
        }
    }

    /** Runs tests of one class until the JVM ends or hangs, and returns how many of them got a verdict. */
    private int run(List<TestCase> group) throws IOException, InterruptedException {
        TestCase first = group.get(0);
        Path work = Files.createTempDirectory(directory, "work");
        List<String> arguments = new ArrayList<>(List.of(
                "-Djava.io.tmpdir=" + Files.createDirectory(work.resolve("tmp")),
                "-Duser.home=" + work,
                "-cp",
                String.join(File.pathSeparator, first.classPath())));
        first.properties().forEach((name, value) -> arguments.add("-D" + name + "=" + value));
        arguments.addAll(List.of(Launcher.class.getName(), first.kind(), first.className()));
        group.forEach(test -> arguments.addAll(test.arguments()));
        int done = 0;
        try (Jvm jvm = new Jvm(arguments, work.resolve("cwd"), directory.resolve("logs/" + first.fileName()))) {
            jvm.input().close();
            for (boolean alive = true; alive && done < group.size(); done++) {
                Optional<String> verdict = jvm.nextVerdict(CPU_LIMIT, IDLE_LIMIT);
                record(group.get(done), verdict.orElse("the JVM ended without a verdict"));
                alive = verdict.isPresent();
            }
        } catch (TimeoutException e) {
            record(group.get(done++), TIMED_OUT + e.getMessage());
        } finally {
            // Tests leave behind files without permissions and paths that are too long for Files.walk.
            new ProcessBuilder("sh", "-c", "chmod -R u+rwx \"$0\"; rm -rf \"$0\"", work.toString())
                    .start()
                    .waitFor();
        }
        return done;
    }

    private synchronized void record(TestCase test, String verdict) throws IOException {
        verdicts.put(test.id(), verdict);
        Files.writeString(
                cache, test.id() + "\t" + verdict + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
