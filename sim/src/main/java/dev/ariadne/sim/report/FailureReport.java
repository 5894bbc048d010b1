package dev.ariadne.sim.report;

import com.google.common.base.Throwables;
import com.google.common.collect.Iterables;
import dev.ariadne.sim.cause.ValueTrail;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.run.FailureKind;
import dev.ariadne.sim.run.OutputFolder;
import dev.ariadne.sim.story.Abbreviation;
import dev.ariadne.sim.story.Cause;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.story.SideBySide;
import dev.ariadne.sim.story.Warnings;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Composes the report of a failure, with the most important facts first. Build tools print it twice, so it must be short. */
public final class FailureReport {
    private static final int LOG_LINES_SHOWN = 5;
    private static final Pattern TIMEOUT_AS_DIFFERENCE = Pattern.compile("first difference: (at .+?) timed out ");
    private static final int NOTES_SHOWN = 5;
    private static final int WIDTH = 200;

    private final SeedFailure failure;

    /** The sentence about a race, which precedes the failure itself. */
    private final List<String> lead = new ArrayList<>();

    private final List<String> sections = new ArrayList<>();
    private final List<String> fields = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();

    /** The results of the experiments, which the saved report has in full. */
    private final List<String> experiments = new ArrayList<>();

    /** The episode that failed, or 0. */
    private int episode;

    public FailureReport(SeedFailure failure) {
        this.failure = failure;
    }

    public static String field(String label, String value) {
        return String.format(Locale.ROOT, "%-8s%s", label + ":", value);
    }

    /** Adds a paragraph between the failure and the fields. */
    public FailureReport section(List<String> lines) {
        sections.add("");
        sections.addAll(lines);
        return this;
    }

    public void section(String heading, Stream<String> lines) {
        section(Stream.concat(Stream.of(heading), lines.map(line -> "  " + line))
                .toList());
    }

    /** Adds lines made by {@link #field}. */
    public FailureReport fields(List<String> lines) {
        fields.addAll(lines);
        return this;
    }

    /** Adds the likely cause. If no cause is known, adds the results of the experiments or the last events. The violation of a scenario's oracle always gets the events. */
    public FailureReport cause(TracedRun run) {
        Chronicle chronicle = run.chronicle();
        List<Cause> causes = run.causes();
        boolean isOfOracle = failure.where() instanceof FailureKind.NoStack;
        if (!causes.isEmpty() && !isOfOracle) {
            run.race().ifPresent(race -> lead.add(race.summary()));
            section("Likely cause:", causes.get(0).lines().stream());
            causes.stream().skip(1).forEach(this::addOtherCause);
            addExperiments(run.facts(), causes.get(0));
            addTrail(run);
        } else if (isOfOracle || chronicle.activities().isEmpty()) {
            List<String> events = new Explanation(chronicle).eventLines();
            if (!events.isEmpty()) {
                section("Last events that led to the failure (times in ms):", events.stream());
            }
        } else if (run.facts().size() > 1) {
            section("No cause was confirmed. Experiments:", run.facts().stream());
            addTrail(run);
        } else {
            addLog(chronicle);
        }
        return this;
    }

    /** Adds the results that the cause does not already state. The saved report has all of them. */
    private void addExperiments(List<String> results, Cause cause) {
        experiments.addAll(results);
        List<String> others = new ArrayList<>(results);
        others.removeIf(line -> cause.details().contains(line.strip()) || repeatsException(line, results));
        // A fault needs no heading if nothing is left to say about it.
        IntPredicate isResult =
                index -> index < others.size() && others.get(index).startsWith(" ");
        List<String> shown = IntStream.range(0, others.size())
                .filter(index -> isResult.test(index) || isResult.test(index + 1))
                .mapToObj(others::get)
                .toList();
        boolean hasSeveralFaults =
                results.stream().filter(line -> !line.startsWith(" ")).count() > 1;
        if (!shown.isEmpty() && (hasSeveralFaults || !cause.kind().isOfExperiment())) {
            section("Experiments:", shown.stream());
        }
    }

    /** Returns whether the line describes a timeout whose exception another line already shows. */
    private static boolean repeatsException(String line, List<String> lines) {
        Matcher timeout = TIMEOUT_AS_DIFFERENCE.matcher(line.strip());
        return timeout.lookingAt()
                && lines.stream().anyMatch(other -> other.strip().startsWith(timeout.group(1) + " got "));
    }

    private void addTrail(TracedRun run) {
        if (!run.facts().isEmpty()) {
            ValueTrail.of(run.chronicle(), run.causes())
                    .ifPresent(trail -> section("History of \"" + trail.value() + "\":", trail.lines().stream()));
        }
    }

    private void addOtherCause(Cause cause) {
        SideBySide switches = cause.kind() == Cause.Kind.RACE ? cause.table() : null;
        if (switches == null) {
            sections.add("Also possible: " + cause.summary());
        } else {
            section("Thread switches that led to it:", switches.lines().stream());
        }
    }

    private void addLog(Chronicle chronicle) {
        List<Activity> log = chronicle.activities().stream()
                .filter(activity -> activity.kind() == Activity.Kind.LOG)
                .toList();
        List<String> lines = last(log, LOG_LINES_SHOWN)
                .filter(line -> !failure.violation().detail().contains(line.text()))
                .map(line -> Explanation.timed(line.time(), chronicle.nameOf(line.machine()) + ": " + line.text()))
                .toList();
        if (!lines.isEmpty()) {
            section("Last log lines:", lines.stream());
        }
    }

    /** Adds the run's episode, settings, warnings and last notes. */
    public FailureReport details(Sim sim) {
        episode = Simulator.of(sim).episode();
        TracedRun.settings(sim).ifPresent(text -> fields.add(field("Setup", text)));
        remarks.addAll(Warnings.ofRun(sim.warnings()));
        last(sim.notes(), NOTES_SHOWN).forEach(note -> remarks.add("note: " + Abbreviation.middle(note, WIDTH)));
        return this;
    }

    /** Returns the failure to throw. Also writes the report to a file, together with the complete message and stack trace. */
    public SimFailure save(OutputFolder folder, String stem) {
        String name = stem + ".txt";
        String detail = failure.violation().detail();
        if (Abbreviation.omitsSomething(detail)) {
            String pointer = " has the whole message";
            int logs = Iterables.indexOf(fields, field -> field.startsWith("Logs:"));
            if (logs < 0) {
                fields.add(field("Values", folder.pathOf(name) + pointer));
            } else {
                fields.set(logs, fields.get(logs) + " (" + name + pointer + ")");
            }
        }
        List<String> lines = lines();
        folder.write(
                name,
                String.join("\n", lines)
                        + (experiments.isEmpty() ? "" : "\n\nAll experiments:\n  " + String.join("\n  ", experiments))
                        + "\n\nWhole message:\n" + detail + "\n\nWhole stack:\n"
                        + Throwables.getStackTraceAsString(failure.where()));
        return new SimFailure(lines, failure.where());
    }

    public List<String> lines() {
        Violation violation = failure.violation();
        String time = failure.hash().isEmpty() ? "" : ", at " + Sentences.seconds(violation.at());
        List<String> lines = new ArrayList<>(lead);
        lines.add(FailureKind.headline(failure) + " (seed " + failure.seed()
                + (episode == 0 ? "" : ", episode " + episode) + time + ")");
        if (!violation.detail().equals("null")) {
            Abbreviation.of(violation.detail()).forEach(line -> lines.add("  " + line));
        }
        lines.addAll(sections);
        lines.add("");
        lines.addAll(fields);
        lines.addAll(remarks);
        return lines;
    }

    private static <T> Stream<T> last(List<T> all, int count) {
        return all.stream().skip(Math.max(0, all.size() - count));
    }
}
