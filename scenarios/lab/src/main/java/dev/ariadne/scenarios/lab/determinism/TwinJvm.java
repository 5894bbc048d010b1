package dev.ariadne.scenarios.lab.determinism;

import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.sim.harness.Excerpt;
import dev.ariadne.sim.harness.Excerpt.Stretch;
import dev.ariadne.sim.harness.Fingerprint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs seeds in a separate JVM. That JVM stays alive until it is closed, so that a difference that occurs only in that
 * JVM can be reproduced.
 */
final class TwinJvm implements RunEnvironment {
    /** Limits the search for another order of sets, because a JDK need not vary that order. */
    private static final int STARTS_MAX = 20;

    private final Process process;
    private final BufferedReader in;
    private final PrintWriter out;

    /**
     * Starts a JVM.
     *
     * @param home the JDK's home directory
     * @throws UsageException if there is no JVM
     */
    TwinJvm(Path home, List<String> scenario, List<String> options) throws IOException {
        Path java = home.resolve("bin/java");
        if (!Files.isExecutable(java)) {
            throw new UsageException("--jvm must be the home directory of a JDK, but there is no " + java);
        }
        List<String> arguments = new ArrayList<>(List.of("twin"));
        arguments.addAll(scenario);
        process = Launcher.startJvm(home, options, Launcher.CLASS_PATH, Launcher.MAIN_CLASS, arguments);
        in = process.inputReader();
        out = new PrintWriter(process.outputWriter(), true);
    }

    /**
     * Starts a JVM that iterates over {@code Set.of} and {@code Map.of} in the opposite direction to this JVM. Each JVM
     * chooses its order at random, so an arbitrary JVM can share this JVM's order for small sets.
     */
    static TwinJvm withOtherSetOrder(Path home, List<String> scenario, List<String> options) throws IOException {
        for (int starts = 1; ; starts++) {
            TwinJvm child = new TwinJvm(home, scenario, options);
            if (starts == STARTS_MAX || !child.setOrder().equals(TwinCommand.setOrder())) {
                return child;
            }
            child.close();
        }
    }

    String setOrder() throws IOException {
        out.println("order");
        return line();
    }

    @Override
    public List<Fingerprint> run(Seeds seeds, int threads, Consumer<Fingerprint> onEach) throws IOException {
        out.println("run " + seeds.from() + " " + seeds.count() + " " + seeds.reversed() + " " + threads);
        List<Fingerprint> all = new ArrayList<>();
        for (long i = 0; i < seeds.count(); i++) {
            Fingerprint next = Fingerprint.parse(line());
            onEach.accept(next);
            all.add(next);
        }
        all.sort(Comparator.comparingLong(Fingerprint::seed));
        return all;
    }

    @Override
    public Excerpt excerpt(long seed, Stretch stretch) throws IOException {
        out.println("excerpt " + seed + " " + stretch.from() + " " + stretch.to() + " " + stretch.isDetailed());
        Fingerprint whole = Fingerprint.parse(line());
        List<Excerpt.Line> lines = new ArrayList<>();
        for (int left = Integer.parseInt(line()); left > 0; left--) {
            String[] words = line().split(" ", 4);
            List<String> stack = new ArrayList<>();
            for (int frames = Integer.parseInt(words[2]); frames > 0; frames--) {
                stack.add(line());
            }
            long hash = HexFormat.fromHexDigitsToLong(words[1]);
            lines.add(new Excerpt.Line(Long.parseLong(words[0]), hash, words[3], stack));
        }
        return new Excerpt(whole, lines);
    }

    private String line() throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new IOException("the other JVM has ended");
        }
        return line;
    }

    @Override
    public void close() {
        process.destroy();
    }
}
