package dev.ariadne.scenarios.lab.determinism;

import dev.ariadne.scenarios.lab.determinism.RunEnvironment.Seeds;
import dev.ariadne.sim.engine.run.ProgressLine;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.Parting;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Checks determinism by comparing runs of the same seeds. */
final class DeterminismCheck {
    private static final int SEEDS_EXPLAINED = 5;

    private final RunEnvironment here;
    private final Seeds seeds;
    private final int threads;
    private final ProgressLine progress;
    private final PrintWriter out;
    private List<Fingerprint> first = List.of();
    private boolean explained;
    private int differences;

    DeterminismCheck(RunEnvironment here, Seeds seeds, int threads, ProgressLine progress, PrintWriter out) {
        this.here = here;
        this.seeds = seeds;
        this.threads = threads;
        this.progress = progress;
        this.out = out;
    }

    /** Runs the seeds once to get the reference hashes, and returns a summary of those runs. */
    String begin() throws IOException {
        first = run(here, seeds, threads);
        long records = first.stream().mapToLong(Fingerprint::records).sum();
        return String.format(
                Locale.ROOT,
                "seeds %d to %d: %,d records, %d at a time, on Java %s",
                seeds.from(),
                seeds.from() + seeds.count() - 1,
                records,
                threads,
                Runtime.version());
    }

    /** Runs the seeds again, and reports where the first differing run diverges from the reference. */
    void compare(String how, RunEnvironment there, boolean reversed, int threadsThere) throws IOException {
        List<Fingerprint> second = run(there, new Seeds(seeds.from(), seeds.count(), reversed), threadsThere);
        List<Integer> different = new ArrayList<>();
        for (int i = 0; i < first.size(); i++) {
            if (!first.get(i).equals(second.get(i))) {
                different.add(i);
            }
        }
        if (different.isEmpty()) {
            say("  %-36s identical", how);
            return;
        }
        differences += different.size();
        say(
                "  %-36s %,d of %,d seeds DIFFER, first seed %d",
                how, different.size(), first.size(), first.get(different.get(0)).seed());
        for (int i = 0; i < Math.min(different.size(), SEEDS_EXPLAINED) && !explained; i++) {
            Fingerprint one = first.get(different.get(i));
            explained = explain(one.seed(), one.firstRecordOfDifference(second.get(different.get(i))), there);
        }
        if (!explained) {
            say("  none of them differed again: the run depends on earlier runs or on the real clock");
        }
    }

    private List<Fingerprint> run(RunEnvironment twin, Seeds which, int how) throws IOException {
        List<Fingerprint> all = twin.run(which, how, fingerprint -> progress.done(differences));
        progress.clear();
        return all;
    }

    /** Returns true if no run differed. */
    boolean end() {
        say("%s", differences == 0 ? "all runs are identical" : "NOT deterministic");
        return differences == 0;
    }

    /** Returns whether the difference was reproduced and printed. */
    private boolean explain(long seed, long guess, RunEnvironment there) throws IOException {
        List<String> found = Parting.find(
                seed, guess, stretch -> here.excerpt(seed, stretch), stretch -> there.excerpt(seed, stretch));
        if (found == null) {
            return false;
        }
        say("");
        found.forEach(line -> say("%s", line));
        say("");
        return true;
    }

    private void say(String format, Object... arguments) {
        out.printf(Locale.ROOT, format + "%n", arguments);
    }
}
