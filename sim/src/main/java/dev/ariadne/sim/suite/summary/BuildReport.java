package dev.ariadne.sim.suite.summary;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The report on the test JVMs of a build.
 *
 * @param text the lines for the console
 * @param lack the sentences that fail a build which has checked nothing, or an empty string
 */
public record BuildReport(String text, boolean hasFailures, String lack) {
    /**
     * Writes the summaries of the build and of its modules. A replay has no summary.
     *
     * @param top the folder of the outermost project
     * @param output the folder of the whole build's summary
     */
    public static BuildReport write(List<JvmResults> jvms, Path top, Path output, Options options) {
        Summary whole = new Summary(jvms);
        String text = "";
        if (!options.isReplay() && !jvms.isEmpty()) {
            jvms.stream()
                    .filter(jvm -> !jvm.module().isEmpty())
                    .collect(Collectors.groupingBy(JvmResults::module))
                    .forEach((module, own) ->
                            write(new Summary(own), top.resolve(module).resolve(top.relativize(output)), top));
            options.get(SimOption.RESULTS).ifPresent(folder -> write(whole, top.resolve(folder), top));
            text = Secrets.mask(whole.text(Summary.Limits.CONSOLE)) + "Page: " + write(whole, output, top);
        }
        return new BuildReport(text, !whole.findings.isEmpty(), whole.lack());
    }

    /** Writes a summary as text, as a page and as JSON, and returns the path of the page. */
    private static String write(Summary summary, Path folder, Path top) {
        OutputFolder output = new OutputFolder("", folder, top);
        output.write("summary.txt", summary.text(Summary.Limits.NONE));
        output.write("summary.html", SummaryPage.of(summary, folder));
        output.write("summary.json", SummaryJson.of(summary));
        return output.pathOf("summary.html");
    }

    /**
     * Deletes the summaries of the previous build, so that a build that is stopped does not seem to have its results.
     *
     * @param outputs the folders of the summaries of the build and of its modules
     */
    public static void begin(Path top, List<Path> outputs, Options options) throws IOException {
        List<Path> folders = new ArrayList<>(outputs);
        options.get(SimOption.RESULTS).ifPresent(folder -> folders.add(top.resolve(folder)));
        for (Path folder : options.isReplay() ? List.<Path>of() : folders) {
            for (String file : List.of("summary.txt", "summary.html", "summary.json")) {
                Files.deleteIfExists(folder.resolve(file));
            }
        }
    }

    /** Reports on a build whose test JVMs have saved their results in a temporary folder, and deletes that folder. */
    public static BuildReport finish(Path results, Path top, Path output, Options options) {
        List<JvmResults> jvms = JvmResults.allIn(results);
        try {
            MoreFiles.deleteRecursively(results, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            // No later build reads the folder.
        }
        return write(jvms, top, output, options);
    }
}
