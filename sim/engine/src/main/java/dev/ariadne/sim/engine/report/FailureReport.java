package dev.ariadne.sim.engine.report;

import com.google.common.base.Throwables;
import com.google.common.collect.Maps;
import dev.ariadne.sim.engine.cause.Conclusion;
import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Console;
import dev.ariadne.sim.text.Lines;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Renders the text report of a failure: the failure, the evidence, the cause, and the commands and files. Build tools print it twice, so it must be short. */
public final class FailureReport {
    private static final int NOTES_SHOWN = 5;
    private static final int WIDTH = 200;
    private static final int UNWRAPPED_MAX = 300;

    private final SeedFailure failure;

    /** The sentence about a race, which precedes the failure itself. */
    private final List<String> lead = new ArrayList<>();

    private final List<Section> sections = new ArrayList<>();
    private final Map<String, String> fields = new LinkedHashMap<>();
    private final List<String> remarks = new ArrayList<>();

    public FailureReport(SeedFailure failure) {
        this.failure = failure;
    }

    /** Returns a report with only the sections of a diagnosis. */
    public static FailureReport of(Diagnosis diagnosis) {
        FailureReport report = new FailureReport(diagnosis.failure());
        diagnosis.race().ifPresent(race -> report.lead.add(race.summary()));
        report.sections.addAll(diagnosis.evidence());
        report.addCause(diagnosis.conclusion());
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
        if (shown != null && replay != null && diagnosis.failed() instanceof Ended) {
            PageFiles.write(shown, diagnosis, runner.folder, replay);
            report.with("Debug", DebugCommands.publish(runner, shown, diagnosis, replay));
        }
        if (shown != null) {
            report.with(shown.files());
            if (diagnosis.failed() instanceof Ended ended) {
                report.details(ended.sim());
            }
        }
        return report.with(diagnosis.fields()).save(runner.folder, diagnosis);
    }

    /** Returns the beginning of a published report, for a finding that follows a more serious one. */
    public static SimFailure excerpt(Diagnosis diagnosis, OutputFolder folder) {
        FailureReport report = new FailureReport(diagnosis.failure());
        Optional.ofNullable(diagnosis.replay()).ifPresent(replay -> report.with("Replay", replay.text()));
        return new SimFailure(
                report.with(Maps.filterKeys(diagnosis.fields(), "Seeds"::equals))
                        .with("Report", folder.pathOf(diagnosis.stem() + ".txt"))
                        .lines(),
                null);
    }

    /** Prints a failure and its replay command at once, and writes its logs, because its report takes many more runs. */
    public static void announce(RunResult failed, Runner runner) {
        Console.println(notice(failed, runner.folder.test()));
        Optional<String> logs = failed instanceof Ended ended
                ? TracedRun.saveLogs(ended, runner.folder, OutputFolder.stemOf(failed))
                : Optional.empty();
        Console.println(logs.map(files -> "  Its logs: " + files).orElse("") + "  To replay it now: "
                + runner.command(failed, null));
    }

    /** Returns the line that announces a failure before its report is ready. */
    public static String notice(RunResult failed, String test) {
        String message = String.join(" ", Abbreviation.of(failed.violation().detail()))
                .strip()
                .replaceAll("\\s+", " ");
        return test + ": seed " + failed.seed() + " failed, and its report follows. " + failed.headline() + ": "
                + Abbreviation.start(message, WIDTH);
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

    private void addCause(Conclusion conclusion) {
        if (conclusion.cause().isPresent()) {
            sections.add(new Section(
                    Section.Kind.CAUSE,
                    "Likely cause:",
                    conclusion.cause().get().lines()));
        } else if (!conclusion.experiments().isEmpty()) {
            sections.add(Section.remark("No cause was confirmed."));
        }
    }

    /** Adds the run's settings and notes. */
    public FailureReport details(Sim sim) {
        TracedRun.settings(sim).ifPresent(text -> with("Setup", text));
        sim.warnings().stream()
                .limit(NOTES_SHOWN)
                .forEach(note ->
                        remarks.add("note: " + Abbreviation.middle(note.replaceAll("\\s*\\R\\s*", " "), 2 * WIDTH)));
        Simulator.of(sim).notes().stream()
                .skip(Math.max(0, Simulator.of(sim).notes().size() - NOTES_SHOWN))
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
        List<String> experiments = diagnosis.conclusion().experiments();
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
                : ", at " + Quantities.seconds(failure.violation().at());
        return FailureKind.headline(failure) + " (seed " + failure.seed() + time + ")";
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>(lead);
        lines.add(headline());
        String detail = failure.violation().detail();
        if (!detail.equals("null")) {
            for (String line : Abbreviation.of(detail)) {
                (line.length() > UNWRAPPED_MAX ? Lines.wrap(line, WIDTH) : List.of(line))
                        .forEach(part -> lines.add("  " + part));
            }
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
