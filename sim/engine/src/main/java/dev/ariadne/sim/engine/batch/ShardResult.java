package dev.ariadne.sim.engine.batch;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.text.Secrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of one shard of a batch. It is saved as a file, from which {@code merge} builds the report for the whole
 * batch. The file has one line for each value, with tab-separated fields.
 *
 * @param runs the number of seeds that the shard has run; fewer than its share if it was stopped
 * @param hash a hash of the hashes of all its runs
 * @param failures the printed failures, in order of seeds
 * @param totals the lines of its {@code Statistics}
 */
public record ShardResult(
        BatchId batch,
        Shard shard,
        long runs,
        String hash,
        double seconds,
        List<String> failures,
        List<List<String>> totals) {
    private static final String HEAD = "ariadne-shard\t1";

    /**
     * Identifies a batch. It is the same for all its shards.
     *
     * @param test the name of a test, or of a scenario with its options
     * @param from the first seed
     * @param seeds the number of seeds in all shards together
     */
    public record BatchId(String commit, String test, long from, long seeds, int shards) {
        private static BatchId parse(List<String> fields) {
            return new BatchId(
                    fields.get(0),
                    fields.get(1),
                    Long.parseLong(fields.get(2)),
                    Long.parseLong(fields.get(3)),
                    Integer.parseInt(fields.get(4)));
        }

        /** Returns the values in the order of the file, with tabs between them. */
        public String text() {
            return Joiner.on('\t').join(commit, test, from, seeds, shards);
        }

        /** Returns the name of a shard's files without their extension. */
        String stem(Shard shard) {
            return test.replaceAll("[^\\w.-]", "-") + "-" + from + "+" + seeds + "-" + shard.index() + "-of-" + shards;
        }
    }

    /** @param hashes a line with the seed and the hash of each run */
    static String combine(List<String> hashes) {
        String all = String.join("\n", Lists.transform(hashes, line -> line.substring(line.indexOf(' ') + 1)));
        return Hashing.sha256()
                .hashString(all, StandardCharsets.UTF_8)
                .toString()
                .substring(0, 16);
    }

    /** Returns the number of the shard's seeds that were not run. */
    public long missing() {
        return Math.max(0, shard.share(batch.seeds()) - runs); // every shard also runs all regression seeds
    }

    /** Writes the file atomically, so that a shard that is killed leaves no partial file. */
    void write(Path folder) {
        List<String> lines = new ArrayList<>();
        lines.add(HEAD);
        lines.add("batch\t" + batch.text());
        lines.add("shard\t" + shard);
        lines.add("runs\t" + runs);
        lines.add("hash\t" + hash);
        lines.add("seconds\t" + seconds);
        failures.forEach(failure ->
                lines.add("failure\t" + Secrets.mask(failure).replace("\t", " ").replaceAll("\\R", "\t")));
        totals.forEach(total -> lines.add("total\t" + Secrets.mask(String.join("\t", total))));
        String name = batch.stem(shard) + ".tsv";
        try {
            OutputFolder.writeAtomically(folder.resolve(name), String.join("\n", lines) + "\n");
        } catch (IOException e) {
            throw new BadSettingException("cannot write the results to " + folder + ": " + e);
        }
    }

    /** @throws BadSettingException if the file is not a shard result */
    public static ShardResult read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        if (lines.isEmpty() || !lines.get(0).equals(HEAD)) {
            throw new BadSettingException(file + ": not a shard result, which must begin with '"
                    + HEAD.replace('\t', ' ') + "'; 'fuzz --shard I/N --results DIR' writes them");
        }
        try {
            return new ShardResult(
                    BatchId.parse(all("batch", lines).get(0)),
                    Shard.parse(one("shard", lines)),
                    Long.parseLong(one("runs", lines)),
                    one("hash", lines),
                    Double.parseDouble(one("seconds", lines)),
                    all("failure", lines).stream()
                            .map(failure -> String.join("\n", failure))
                            .toList(),
                    all("total", lines));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new BadSettingException(file + ": damaged (" + e.getMessage() + "); run the shard again");
        }
    }

    private static String one(String name, List<String> lines) {
        return all(name, lines).get(0).get(0);
    }

    private static List<List<String>> all(String name, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(name + "\t"))
                .map(line -> Splitter.on('\t').splitToList(line.substring(name.length() + 1)))
                .toList();
    }
}
