package dev.ariadne.scenarios.cli.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cli.Console;
import dev.ariadne.scenarios.cli.support.Batches;
import dev.ariadne.scenarios.run.Reproduction;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.scenarios.run.ScenarioRunner;
import dev.ariadne.sim.engine.batch.BatchSettings;
import dev.ariadne.sim.engine.batch.SeedBatch;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.nemesis.Effect;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Reseed;
import dev.ariadne.sim.world.Trace;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class FuzzAndReplayTest {
    private static final long MIDDLE = 3_000_000_000L;

    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();

    @Test
    @Tag("live")
    @Tag("rotated")
    void continuation_of_a_scenario_keeps_the_earlier_trace_and_has_other_faults() {
        Plan parent = Scenario.CRASHES.plan(1);
        Plan child = Scenario.CRASHES.continuation(RunSpec.continuing(parent, new Reseed(MIDDLE, 1)));
        assertThat(child.faults()).isNotEqualTo(parent.faults()).anyMatch(fault -> fault.at() > MIDDLE);
        List<String> before = trace(parent);
        List<String> after = trace(child);
        int common = 0;
        while (before.get(common).equals(after.get(common))) {
            common++;
        }
        // A job that began before the reseed writes its trace lines only when it ends.
        assertThat(Double.parseDouble(after.get(common).split(" ", 2)[0])).isBetween(2_990.0, 3_100.0);
    }

    private static List<String> trace(Plan plan) {
        List<String> lines = new ArrayList<>();
        assertThat(Run.of(plan, new Trace(lines::add)).violation()).isNull();
        return lines;
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void replay_keeps_only_the_selected_faults() {
        assertThat(ariadne("replay crashes --seed 1 --faults 2")).isZero();
        assertThat(out.toString()).containsOnlyOnce("FAULT ").contains("with 1 fault and");
        assertThat(ariadne("replay crashes --seed 1 --faults 999")).isEqualTo(2);
        assertThat(out.toString()).contains("--faults selects fault 999, but seed 1 has");
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void replay_shows_a_second_run_on_its_page() throws IOException {
        String page = folder.resolve("run.html").toString();
        assertThat(ariadne("replay crashes --seed 1 --faults 2 --html %s --without 1", page))
                .isZero();
        assertThat(decompressed(page)).containsPattern("Without [^\"]+: passed");
        assertThat(ariadne("replay calm --seed 1 --html %s --beside 2", page)).isZero();
        assertThat(decompressed(page)).contains("Seed 2: passed");
    }

    /** Returns a page, followed by the data that the page of a long run stores compressed. */
    private static String decompressed(String page) throws IOException {
        String html = Files.readString(Path.of(page));
        StringBuilder text = new StringBuilder(html);
        Matcher packed = Pattern.compile("<script type=\"application/gzip\"[^>]*>([^<]*)<")
                .matcher(html);
        while (packed.find()) {
            try (InputStream in = new GZIPInputStream(
                    new ByteArrayInputStream(Base64.getDecoder().decode(packed.group(1))))) {
                text.append(new String(in.readAllBytes(), UTF_8));
            }
        }
        return text.toString();
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void crash_at_every_disk_call_follows_a_run_without_faults_with_runs_of_one_crash() {
        CommandLine fuzz = new CommandLine(new FuzzCommand());
        fuzz.parseArgs("--crash-at-every-disk-call", "--jobs", "1");
        Batches batches = (Batches) fuzz.getMixins().get("batches");
        Runner runner = batches.runner(Scenario.CRASHES, List.of("crashes"));
        // The batch has thousands of runs, so this runner ends it after the third.
        List<Ended> runs = new ArrayList<>();
        Runner firstThree = new Runner(new OutputFolder("crashes"), Reproduction.of(List.of()), Options.UNLIMITED) {
            @Override
            protected Ended play(RunSpec spec, Trace trace) {
                if (runs.size() == 3) {
                    throw new CancellationException();
                }
                runs.add(((ScenarioRunner) runner).play(spec, trace));
                return runs.get(runs.size() - 1);
            }
        };
        assertThatThrownBy(new SeedBatch(firstThree, batches.options(), new BatchSettings(1, 1))::failures)
                .isInstanceOf(CancellationException.class);
        assertThat(runs).allMatch(run -> run.failure() == null);
        assertThat(runs)
                .extracting(run -> run.sim().nemesis().effects().values().stream()
                        .mapToLong(Effect::felt)
                        .sum())
                .containsExactly(0L, 1L, 1L);
    }

    @Test
    void bad_input_is_a_usage_error() {
        assertThat(ariadne("fuzz calm --time 5")).isEqualTo(2);
        assertThat(out.toString()).contains("--time must be a duration");
        assertThat(ariadne("replay calm --seed 1 --inevitable 3")).isEqualTo(2);
        assertThat(out.toString()).contains("--inevitable needs at least 12 runs");
        assertThat(ariadne("fuzz calm --jobs 0")).isEqualTo(2);
        assertThat(out.toString()).contains("--jobs must be a number from 1 to");
    }

    private int ariadne(String line, Object... values) {
        out.getBuffer().setLength(0);
        return Console.run(out, out, Console.words(line, values));
    }
}
