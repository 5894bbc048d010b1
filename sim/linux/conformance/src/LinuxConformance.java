import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Runs a suite on the real kernel and on a machine, and compares the results with the known differences. .ci/checks/linux-conformance starts it. */
public final class LinuxConformance {
    private static final int PRINTED_CHARACTERS_MAX = 400;

    /** The tests that match a pattern may differ if their outcome contains the symptom. */
    private record Known(Pattern tests, String symptom) {}

    private final Suite suite;
    private final Path list;
    private final Path scratch;
    private final List<Known> known = new ArrayList<>();
    private int passOnLinux;
    private int passOnMachine;
    private int problems;

    private LinuxConformance(Suite suite, Path list, Path scratch) throws IOException {
        this.suite = suite;
        this.list = list;
        this.scratch = scratch;
        for (String line : Files.readAllLines(list)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] fields = line.split(" +\\| +", 2);
                known.add(new Known(Pattern.compile(fields[0]), fields[1]));
            }
        }
    }

    /** The arguments are the suite's name, the folder sim/linux/conformance, a scratch folder and the modules. */
    public static void main(String[] arguments) throws Exception {
        Linux.whyUnavailable("env").ifPresent(problem -> {
            System.err.println(problem);
            System.exit(2);
        });
        String name = arguments[0];
        Path folder = Path.of(arguments[1]);
        Path scratch = Path.of(arguments[2]);
        Suite suite = switch (name) {
            case "go" -> new GoSuite(scratch, Path.of(System.getenv("GO_SOURCES")));
            case "probes" -> new ProbeSuite(scratch.resolve("probes"));
            default -> new PythonSuite(folder.resolve("run_tests.py"));
        };
        LinuxConformance check = new LinuxConformance(suite, folder.resolve("known-" + name + ".txt"), scratch);
        for (String module : List.of(arguments).subList(3, arguments.length)) {
            check.compare(module);
        }
        System.out.printf(
                "%s: of %d tests that pass on Linux, %d (%.1f %%) pass on a machine. Unexplained results: %d.%n",
                name,
                check.passOnLinux,
                check.passOnMachine,
                100.0 * check.passOnMachine / check.passOnLinux,
                check.problems);
        System.exit(check.problems == 0 ? 0 : 1);
    }

    private void compare(String module) throws IOException, InterruptedException {
        Map<String, String> expected = onLinux(module);
        List<String> tests = List.copyOf(expected.keySet());
        Map<String, String> outcomes = onMachine(module, tests);
        int passed = 0;
        for (String test : tests) {
            String outcome = outcomes.getOrDefault(test, "did not run");
            List<Known> entries = known.stream().filter(entry -> entry.tests.matcher(test).find()).toList();
            String onLinux = expected.get(test);
            if (outcome.equals(onLinux)) {
                passed++;
                if (!entries.isEmpty()) {
                    problem(test + " passes, so remove it from " + list.getFileName());
                }
            } else if (entries.stream().noneMatch(entry -> outcome.contains(entry.symptom))) {
                problem(test + " " + outcome + (onLinux.equals(Suite.PASS) ? "" : ", but on Linux " + onLinux));
            }
        }
        if (tests.isEmpty()) {
            problem("No test of " + module + " passes on Linux. See " + log(module, "linux") + ".");
        }
        System.out.println(module + ": " + passed + " of " + tests.size());
        passOnLinux += tests.size();
        passOnMachine += passed;
    }

    private void problem(String text) {
        System.out.println("  " + text.substring(0, Math.min(text.length(), PRINTED_CHARACTERS_MAX)));
        problems++;
    }

    private Path log(String module, String system) {
        return scratch.resolve(module.replace('/', '_') + "." + system + ".log");
    }

    /** Returns the outcomes that a machine must reproduce. Reuses the log of an earlier complete run. */
    private Map<String, String> onLinux(String module) throws IOException, InterruptedException {
        Path log = log(module, "linux");
        if (!Files.exists(log) || !suite.isComplete(read(log))) {
            ProcessBuilder builder = suite.onLinux(module);
            builder.environment().clear();
            builder.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "LANG", "C.UTF-8", "HOME", "/"));
            builder.environment().put("TMPDIR", Files.createDirectories(scratch.resolve("tmp")).toString());
            Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
            process.getOutputStream().close();
            if (!process.waitFor(10, TimeUnit.MINUTES) || !suite.isComplete(read(log))) {
                process.destroyForcibly();
                problem(module + " did not finish on Linux. See " + log + ".");
            }
        }
        Map<String, String> outcomes = suite.outcomes(module, read(log), "did not finish");
        outcomes.values().removeIf(outcome -> !suite.isReference(outcome));
        return outcomes;
    }

    private static List<String> read(Path log) throws IOException {
        return Files.readAllLines(log, StandardCharsets.ISO_8859_1);
    }

    /** If a test ends the run, another run continues with the remaining tests. */
    private Map<String, String> onMachine(String module, List<String> tests) throws IOException {
        Map<String, String> outcomes = new LinkedHashMap<>();
        List<String> left = new ArrayList<>(tests);
        List<String> log = new ArrayList<>();
        while (!left.isEmpty()) {
            List<String> lines = new ArrayList<>();
            Sim run = Sim.play(
                    sim -> {
                        Machine box = suite.onMachine(sim, module, left);
                        box.onPrint(lines::add);
                        sim.await("the end of the tests", Duration.ofMinutes(30), () -> box.exitStatus().isPresent());
                    },
                    1,
                    Budget.USUAL,
                    new Trace());
            String end = run.violation() == null
                    ? "ends the process"
                    : "ends the run: " + run.violation().detail().lines().findFirst().orElse("");
            String warnings = run.warnings().isEmpty() ? "" : " " + run.warnings();
            suite.outcomes(module, lines, end)
                    .forEach((test, outcome) -> outcomes.put(test, suite.isReference(outcome) ? outcome : outcome + warnings));
            log.addAll(lines);
            log.add(end);
            if (!left.removeAll(outcomes.keySet()) || suite.isComplete(lines)) {
                break;
            }
        }
        Files.write(log(module, "machine"), log);
        return outcomes;
    }
}
