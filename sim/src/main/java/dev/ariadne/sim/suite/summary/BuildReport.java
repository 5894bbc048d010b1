package dev.ariadne.sim.suite.summary;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Quantities;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The report on the test JVMs of a build. */
public final class BuildReport {
    public static final String NOTHING_SIMULATED =
            "Ariadne simulated no test, so this build has checked nothing in the simulator.";

    private final Path top;
    private final Summary summary;
    private String acceptance = "";

    /**
     * @param top the folder of the outermost project
     * @param isWholeBuild whether the build has run all tests of the project
     * @param accepts whether to write the acceptable results to the file of {@link AcceptedTests}
     */
    private BuildReport(List<JvmResults> jvms, Path top, boolean isWholeBuild, boolean accepts) {
        this.top = top;
        List<TestResult> results =
                jvms.stream().flatMap(jvm -> jvm.tests().stream()).toList();
        AcceptedTests accepted = new AcceptedTests(top);
        if (accepts) {
            int added = accepted.update(results);
            // The test JVMs save the findings of requests themselves, and the summary lists those findings.
            if (added > 0 || !new RequestSummary(jvms).hasAcceptedFindings()) {
                acceptance = "Added " + Quantities.count(added, "test") + " to " + AcceptedTests.FILE + ".\n";
            }
        } else if (results.stream()
                .anyMatch(result -> result.failsBuild() && result.outcome().canBeAccepted())) {
            acceptance =
                    "To accept the flaky tests and those without a verdict for now, run the build with -Dsim.accept (SIM_ACCEPT=true).\n";
        }
        summary = new Summary(jvms, accepted.stale(results, isWholeBuild));
    }

    /** Writes the summary as text, as a page and as JSON, and returns the text for the console. */
    private String writeTo(Path folder) {
        OutputFolder output = new OutputFolder("", folder, top);
        output.write("summary.txt", summary.text());
        output.write("summary.html", SummaryPage.of(summary, folder));
        output.write("summary.json", summary.json());
        return summary.text() + acceptance + "Page: " + output.pathOf("summary.html");
    }

    /**
     * Writes the summaries of the build and of its modules, and returns the text for the console.
     *
     * @param output the folder of the whole build's summary
     */
    public static String writeAll(List<JvmResults> jvms, Path top, Path output, boolean isWholeBuild, Options options) {
        BuildReport whole = new BuildReport(jvms, top, isWholeBuild, options.isOn(SimOption.ACCEPT, false));
        jvms.stream()
                .filter(jvm -> !jvm.module().isEmpty())
                .collect(Collectors.groupingBy(JvmResults::module))
                .forEach((module, own) -> new BuildReport(own, top, false, false)
                        .writeTo(top.resolve(module).resolve(top.relativize(output))));
        options.get(SimOption.RESULTS).ifPresent(folder -> whole.writeTo(top.resolve(folder)));
        return whole.writeTo(output);
    }

    /**
     * @param text the lines for the console
     * @param lack the sentence that fails a build which has checked nothing, or an empty string
     */
    public record Ending(String text, boolean hasSimulated, boolean hasFailures, String lack) {}

    /** Reports on a build whose test JVMs have saved their results in a temporary folder, and deletes that folder. */
    public static Ending finish(Path results, Path top, Path output, boolean isWholeBuild, Options options) {
        List<JvmResults> jvms = JvmResults.allIn(results);
        try {
            MoreFiles.deleteRecursively(results, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            // No later build reads the folder.
        }
        Summary summary = new Summary(jvms, List.of());
        String text =
                options.isReplay() || jvms.isEmpty() ? "" : writeAll(jvms, top, output, isWholeBuild, options) + "\n";
        return new Ending(text, summary.hasSimulated(), summary.failures() > 0, summary.lack());
    }
}
