package conformance;

import conformance.Result.Outcome;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Runs tests twice on a machine in one {@link Worker} JVM, which it replaces after a crash or a hang. */
final class MachineRuns implements AutoCloseable {
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(20);
    private static final Duration STARTUP_CPU = Duration.ofSeconds(15);
    private static final Duration NOTABLE_CPU = Duration.ofSeconds(10);

    private final Options options;
    private final Path results;
    private Jvm jvm;
    private ObjectOutputStream requests;
    private Path log;

    MachineRuns(Options options, Path results) {
        this.options = options;
        this.results = results;
    }

    Result run(TestCase test) throws IOException, InterruptedException {
        Duration allowance = jvm == null ? STARTUP_CPU : Duration.ZERO;
        if (jvm == null) {
            start();
        }
        Duration before = jvm.cpuTime();
        List<String> responses = new ArrayList<>();
        try {
            for (int run = 1; run <= 2; run++) {
                send(new Worker.Request(test, results.resolve(test.fileName()) + "." + run, options.writesTraces()));
                Optional<String> response = jvm.nextVerdict(options.cpuLimit().plus(allowance), IDLE_LIMIT);
                if (response.isEmpty()) {
                    close();
                    return new Result(Outcome.CRASHED, "see " + log.getFileName());
                }
                responses.add(response.get());
            }
        } catch (TimeoutException e) {
            jvm.dumpThreads();
            close();
            return new Result(Outcome.HUNG, e.getMessage() + "; see " + log.getFileName());
        }
        Duration used = jvm.cpuTime().minus(before);
        if (used.compareTo(NOTABLE_CPU.plus(allowance)) > 0) {
            System.out.printf("slow: %s took %d s of CPU time%n", test.id(), used.toSeconds());
        }
        if (!responses.get(0).equals(responses.get(1))) {
            return new Result(Outcome.TWO_HASHES, "%.120s, then %.120s".formatted(responses.get(0), responses.get(1)));
        }
        String verdict = responses.get(0).split(" ", 2)[1];
        if (verdict.equals(Launcher.PASSED)) {
            return new Result(Outcome.PASSED, "");
        }
        return new Result(verdict.startsWith(Worker.REJECTED) ? Outcome.REJECTED : Outcome.FAILED, verdict);
    }

    private void start() throws IOException {
        log = Files.createTempFile(results, "worker", ".log");
        List<String> arguments = new ArrayList<>(options.jvmOptions());
        arguments.addAll(List.of("-cp", options.workerClassPath(), "conformance.Worker"));
        jvm = new Jvm(arguments, results, log);
        requests = new ObjectOutputStream(jvm.input());
    }

    private void send(Worker.Request request) {
        try {
            requests.writeObject(request);
            requests.flush();
        } catch (IOException e) {
            // The worker has exited. The caller detects that when it waits for the verdict.
        }
    }

    @Override
    public void close() {
        if (jvm != null) {
            jvm.close();
            jvm = null;
        }
    }
}
