package dev.ariadne.sim.engine.report;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.harness.Divergence;
import dev.ariadne.sim.harness.DivergenceFinder;
import dev.ariadne.sim.harness.Excerpt;
import dev.ariadne.sim.harness.Excerpt.Line;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Frames;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains why a run does not repeat: the first event that differs, its source line, and the usual remedies. */
public final class Nondeterminism {
    /** Each attempt costs two runs. */
    private static final int ATTEMPTS = 4;

    /** How many records before a difference are searched for a source line. */
    private static final int RECORDS_BEFORE = 16;

    private static final int FRAMES_SHOWN = 3;
    private static final int WIDTH = 160;

    /** A frame as text: an optional loader and module, the class, the method, and the source line. */
    private static final Pattern FRAME = Pattern.compile("(?:[^/(]*/)??(?:([^/(]*)/)?([^/(]+)\\.([^.(]+)\\(.*\\)");

    private final Function<Trace, RunResult> repeat;
    private final boolean hasMachines;

    public Nondeterminism(Runner runner, RunResult run) {
        repeat = trace -> runner.runTraced(run.seed(), run.given(), trace);
        hasMachines = Simulator.of(run.asEnded().sim()).hasMachines();
    }

    /** Fails the test if two runs of a seed differ. Both must have checkpoints. */
    public static void check(Runner runner, RunResult first, RunResult second) {
        if (first.fingerprint().equals(second.fingerprint())) {
            return;
        }
        List<String> lines = new Nondeterminism(runner, first)
                .explain(
                        "The test is not deterministic: two runs of seed " + first.seed() + " differ.",
                        first.fingerprint().firstRecordOfDifference(second.fingerprint()));
        lines.add("");
        lines.add(FailureReport.field(
                "Hashes", first.trace().hashText() + " and " + second.trace().hashText()));
        lines.add(FailureReport.field(
                "Replay",
                runner.replay
                        .with(SimOption.REPEAT, Long.toString(first.seed()))
                        .text()));
        throw new SimFailure(lines, null);
    }

    /** @param guess see {@link DivergenceFinder#inRecords} */
    public List<String> explain(String headline, long guess) {
        List<String> lines = new ArrayList<>(List.of(headline));
        try {
            lines.addAll(difference(guess));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        lines.add("Usual remedies:");
        if (hasMachines) {
            lines.add(
                    "  - The test method runs outside the machines. Use sim.pick or sim.draws there, not real clocks or random numbers.");
            lines.add("  - Create threads, pools and clients on a machine, not in the test's set-up.");
            lines.add(
                    "  - Do not pass real state to a machine: system properties, files of this computer, results of native code.");
        } else {
            lines.add("  - Take time and random numbers from Host or Sim, not from System, Random or UUID.");
            lines.add("  - Iterate over lists, TreeMap or LinkedHashMap, not over HashMap, HashSet or Set.of.");
            lines.add("  - Do not start threads, and do not keep state in static fields, which all runs share.");
        }
        return lines;
    }

    private List<String> difference(long guess) throws IOException {
        DivergenceFinder.Runner again =
                stretch -> Excerpt.of(stretch, trace -> repeat.apply(trace).fingerprint());
        DivergenceFinder finder = new DivergenceFinder(again, again);
        Divergence records = finder.inRecords(guess, ATTEMPTS);
        if (records == null) {
            return List.of(
                    "  Further runs did not repeat the difference. It is rare, or depends on state that an earlier run left.");
        }
        Line different = records.either();
        if (different == null) {
            return List.of(
                    "  The simulated events are the same, but the results differ. Look at the test's own assertions.");
        }
        List<String> lines = new ArrayList<>(List.of("First event that differs:"));
        lines.add("  one run:   " + text(records.first()));
        lines.add("  other run: " + text(records.second()));
        boolean isOnlyData = text(records.first()).equals(text(records.second()));
        if (isOnlyData) {
            lines.add("  The two events differ in their data.");
        }
        List<String> frames = frames(records);
        if (frames.isEmpty() && hasMachines && isOnlyData) {
            frames = differentData();
        }
        if (frames.isEmpty()) {
            Divergence details = finder.inDetails(different.record());
            frames = details == null ? List.of() : frames(details);
            frames = frames.isEmpty() ? lastFrames((details == null ? records : details).common()) : frames;
        }
        lines.addAll(frames);
        return lines;
    }

    /**
     * Describes the first event of this run that another run did not have. The other run cannot be repeated, so only its {@linkplain
     * Trace#withRecordHashes record hashes} are known.
     *
     * @param guess see {@link Fingerprint#firstRecordOfDifference}
     */
    List<String> differenceFrom(Trace other, long guess) {
        byte[] hashes = other.recordHashes();
        Line different = excerpt(guess, guess + Fingerprint.EVERY, false).stream()
                .filter(line -> line.record() > other.records()
                        || (line.record() >= guess
                                && line.record() <= hashes.length
                                && hashes[(int) line.record() - 1] != (byte) line.hash()))
                .findFirst()
                .orElse(null);
        if (different == null) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(
                List.of("First event that differs, as the later runs have it:", "  " + text(different)));
        List<String> frames = prefixed("    at ", frames(different));
        if (frames.isEmpty()) {
            frames = lastFrames(excerpt(different.record() - RECORDS_BEFORE, different.record() + 1, true));
        }
        lines.addAll(frames);
        return lines;
    }

    private List<Line> excerpt(long from, long to, boolean isDetailed) {
        return Excerpt.of(
                        new Excerpt.Stretch(from, to, isDetailed),
                        trace -> repeat.apply(trace).fingerprint())
                .lines();
    }

    /** Finds the first call whose data differs. A file operation is recorded when it completes, so its record has no stack of the program. */
    private List<String> differentData() {
        List<Activity> one = activities();
        List<Activity> other = activities();
        for (int i = 0; i < Math.min(one.size(), other.size()); i++) {
            Activity first = one.get(i);
            Activity second = other.get(i);
            if (first.time() != second.time() || first.kind() != second.kind()) {
                break;
            } else if (!first.description().equals(second.description())) {
                List<String> lines = new ArrayList<>();
                lines.add("  one run:   " + Abbreviation.middle(first.description(), WIDTH));
                lines.add("  other run: " + Abbreviation.middle(second.description(), WIDTH));
                first.origin().frames().forEach(frame -> lines.add("    at " + frame));
                return lines;
            }
        }
        return List.of();
    }

    private List<Activity> activities() {
        Chronicle chronicle = new Chronicle();
        var unused = repeat.apply(new Trace(chronicle));
        return chronicle.activities();
    }

    private static String text(@Nullable Line line) {
        return line == null ? "(the run ends)" : Abbreviation.middle(line.text().replaceAll(" {2,}", "  "), WIDTH);
    }

    /** Returns the user's frames at which the runs differ. Frames that are the same in both runs are listed only once. */
    private static List<String> frames(Divergence divergence) {
        List<String> one = frames(divergence.first());
        List<String> other = frames(divergence.second());
        if (one.isEmpty() || other.isEmpty() || one.equals(other)) {
            return prefixed("    at ", one.isEmpty() ? other : one);
        }
        List<String> both = prefixed("    one run at ", one);
        both.addAll(prefixed("    other run at ", other));
        return both;
    }

    /** Returns the last of the user's frames before the runs differ. */
    private static List<String> lastFrames(List<Line> common) {
        for (int i = common.size() - 1; i >= 0; i--) {
            List<String> frames = frames(common.get(i));
            if (!frames.isEmpty()) {
                return List.of("    after " + frames.get(0));
            }
        }
        return List.of();
    }

    private static List<String> frames(@Nullable Line line) {
        return line == null
                ? List.of()
                : line.stack().stream()
                        .filter(Nondeterminism::isOfUser)
                        .limit(FRAMES_SHOWN)
                        .toList();
    }

    private static boolean isOfUser(String frame) {
        Matcher parts = FRAME.matcher(frame);
        return parts.matches()
                && Frames.isOfUser(
                        new StackTraceElement(null, parts.group(1), null, parts.group(2), parts.group(3), null, 0));
    }

    private static List<String> prefixed(String prefix, List<String> frames) {
        return frames.stream().map(frame -> prefix + frame).collect(Collectors.toCollection(ArrayList::new));
    }
}
