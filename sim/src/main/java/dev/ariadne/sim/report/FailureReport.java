package dev.ariadne.sim.report;

import com.google.common.base.Throwables;
import dev.ariadne.sim.cause.Conclusion;
import dev.ariadne.sim.cause.ValueTrail;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.run.FailureKind;
import dev.ariadne.sim.run.OutputFolder;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.settings.ReplayLine;
import dev.ariadne.sim.story.Abbreviation;
import dev.ariadne.sim.story.Cause;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.story.Section;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.story.SideBySide;
import dev.ariadne.sim.story.Warnings;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders the text report of a failure: the failure, the evidence, the cause, and the commands and files. Build tools print it twice, so it must be short. */
public final class FailureReport {
    private static final int LOG_LINES_SHOWN = 5;
    private static final Pattern TIMEOUT_AS_DIFFERENCE = Pattern.compile("first difference: (at .+?) timed out ");
    private static final int NOTES_SHOWN = 5;
    private static final int WIDTH = 200;

    private final SeedFailure failure;

    /** The sentence about a race, which precedes the failure itself. */
    private final List<String> lead = new ArrayList<>();

    private final List<Section> sections = new ArrayList<>();
    private final Map<String, String> fields = new LinkedHashMap<>();
    private final List<String> remarks = new ArrayList<>();

    /** The episode that failed, or 0. */
    private int episode;

    public FailureReport(SeedFailure failure) {
        this.failure = failure;
    }

    /** Returns a report with only the sections of a diagnosis. */
    public static FailureReport of(Diagnosis diagnosis) {
        FailureReport report = new FailureReport(diagnosis.failure());
        diagnosis.race().ifPresent(race -> report.lead.add(race.summary()));
        report.sections.addAll(diagnosis.evidence());
        diagnosis.reproduced().ifPresent(run -> report.cause(run, diagnosis.conclusion()));
        report.sections.addAll(diagnosis.remarks());
        return report;
    }

    /** Writes the report, the page and the debugger's commands to the runner's folder, and returns the failure to throw. */
    public static SimFailure publish(Diagnosis diagnosis, Runner runner) {
        FailureReport report = of(diagnosis);
        ReplayLine replay = diagnosis.replay();
        TracedRun shown = diagnosis.shown();
        if (replay != null) {
            report.with("Replay", replay.text());
        }
        if (shown != null && replay != null && diagnosis.failed().sim() != null) {
            PageFiles.write(shown, diagnosis, runner.folder, replay);
            report.with("Debug", DebugCommands.publish(runner, shown, diagnosis, replay));
        }
        if (shown != null) {
            report.with(shown.files());
            Optional.ofNullable(diagnosis.failed().sim()).ifPresent(report::details);
        }
        return report.with(diagnosis.fields()).save(runner.folder, diagnosis);
    }

    /** Formats one of the lines at the end of a report. */
    public static String field(String label, String value) {
        return String.format(Locale.ROOT, "%-8s%s", label + ":", value);
    }

    public FailureReport with(String label, String value) {
        fields.put(label, value);
        return this;
    }

    /** Adds values by their labels. */
    public FailureReport with(Map<String, String> values) {
        fields.putAll(values);
        return this;
    }

    /** Adds the likely cause. If no cause is known, adds the results of the experiments or the last events. The violation of a scenario's oracle always gets the events. */
    private void cause(TracedRun run, Conclusion conclusion) {
        Chronicle chronicle = run.chronicle();
        List<Cause> causes = conclusion.causes();
        boolean isOfOracle = failure.where() instanceof FailureKind.NoStack;
        if (!causes.isEmpty() && !isOfOracle) {
            section("Likely cause:", causes.get(0).lines().stream());
            causes.stream().skip(1).forEach(this::addOtherCause);
            addExperiments(conclusion.facts(), causes.get(0));
            addTrail(run, conclusion);
        } else if (isOfOracle || chronicle.activities().isEmpty()) {
            List<String> events = new Explanation(chronicle).eventLines();
            if (!events.isEmpty()) {
                section("Last events that led to the failure (times in ms):", events.stream());
            }
        } else if (conclusion.facts().size() > 1) {
            section("No cause was confirmed. Experiments:", conclusion.facts().stream());
            addTrail(run, conclusion);
        } else {
            addLog(chronicle);
        }
    }

    /** Adds the results that the cause does not already state. The saved report has all of them. */
    private void addExperiments(List<String> results, Cause cause) {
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

    private void addTrail(TracedRun run, Conclusion conclusion) {
        if (!conclusion.facts().isEmpty()) {
            ValueTrail.of(run.chronicle(), conclusion.causes())
                    .ifPresent(trail -> section("History of \"" + trail.value() + "\":", trail.lines().stream()));
        }
    }

    private void addOtherCause(Cause cause) {
        SideBySide switches = cause.kind() == Cause.Kind.RACE ? cause.table() : null;
        if (switches == null) {
            sections.add(Section.remark("Also possible: " + cause.summary()));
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

    private void section(String heading, Stream<String> lines) {
        sections.add(new Section(Section.Kind.EVENTS, heading, lines.toList()));
    }

    private static <T> Stream<T> last(List<T> all, int count) {
        return all.stream().skip(Math.max(0, all.size() - count));
    }

    /** Adds the run's episode, settings, warnings and last notes. */
    public FailureReport details(Sim sim) {
        episode = Simulator.of(sim).episode();
        TracedRun.settings(sim).ifPresent(text -> with("Setup", text));
        remarks.addAll(Warnings.ofRun(sim.warnings()));
        sim.notes().stream()
                .skip(Math.max(0, sim.notes().size() - NOTES_SHOWN))
                .forEach(note -> remarks.add("note: " + Abbreviation.middle(note, WIDTH)));
        return this;
    }

    /** The file also has the results of all experiments, and the complete message and stack trace. */
    private SimFailure save(OutputFolder folder, Diagnosis diagnosis) {
        String name = diagnosis.stem() + ".txt";
        String detail = failure.violation().detail();
        if (Abbreviation.omitsSomething(detail)) {
            String pointer = " has the whole message";
            if (fields.computeIfPresent(TracedRun.LOGS, (label, logs) -> logs + " (" + name + pointer + ")") == null) {
                with("Values", folder.pathOf(name) + pointer);
            }
        }
        List<String> lines = lines();
        List<String> experiments = diagnosis.conclusion().facts();
        folder.write(
                name,
                String.join("\n", lines)
                        + (experiments.isEmpty() ? "" : "\n\nAll experiments:\n  " + String.join("\n  ", experiments))
                        + "\n\nWhole message:\n" + detail + "\n\nWhole stack:\n"
                        + Throwables.getStackTraceAsString(failure.where()));
        return new SimFailure(lines, failure.where());
    }

    /** Returns the line that names the failure, its seed and its time. */
    public String headline() {
        String time = failure.hash().isEmpty()
                ? ""
                : ", at " + Sentences.seconds(failure.violation().at());
        return FailureKind.headline(failure) + " (seed " + failure.seed() + (episode == 0 ? "" : ", episode " + episode)
                + time + ")";
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>(lead);
        lines.add(headline());
        String detail = failure.violation().detail();
        if (!detail.equals("null")) {
            Abbreviation.of(detail).forEach(line -> lines.add("  " + line));
        }
        for (Section section : sections) {
            lines.add("");
            lines.addAll(section.text());
        }
        lines.add("");
        fields.forEach((label, value) -> lines.add(field(label, value)));
        lines.addAll(remarks);
        return lines;
    }
}
