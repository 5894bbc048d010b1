package dev.ariadne.sim.engine.finding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.settings.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, a word such as {@code p/lost} is the ID with the place {@code p} and the evidence {@code lost}. */
class MigrationTest {
    @TempDir
    Path top;

    private static FindingId id(String word) {
        List<String> parts = Splitter.on('/').splitToList(word);
        return FindingId.of(parts.get(0), parts.get(1));
    }

    private static AcceptOption option(String value) {
        return AcceptOption.of(new Options(name -> name.equals("sim.accept") ? Optional.of(value) : Optional.empty()));
    }

    private static List<String> words(String text, char separator) {
        return Splitter.on(separator).trimResults().omitEmptyStrings().splitToList(text);
    }

    private static List<ShownFinding> shown(String text) {
        return words(text, ' ').stream()
                .map(word -> new ShownFinding("T.x", id(word), false, false, "Check at T.java:9: " + word))
                .toList();
    }

    private void write(String entries) throws IOException {
        Files.write(
                top.resolve(AcceptedFile.NAME),
                words(entries, ';').stream()
                        .map(entry -> "finding T.x " + id(words(entry, ' ').get(0)) + entry.replaceFirst("\\S+", ""))
                        .toList());
    }

    private AcceptedEntries entries(String value) {
        return new AcceptedEntries(top, "m", option(value));
    }

    private String entryOf(FindingId id) throws IOException {
        return Files.readAllLines(top.resolve(AcceptedFile.NAME)).stream()
                .filter(line -> line.startsWith("finding T.x " + id))
                .findFirst()
                .orElse("");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', emptyValue = "", textBlock = """
            unchanged ID                | p/a in=m                               | p/a     | p/a     | ''
            one successor               | p/old in=m # SHOP-7                    | p/a     | p/a     | ''
            entry without a scope       | p/a                                    | p/a     | p/a     | ''
            other place                 | q/old in=m                             | p/a     | ''      | q/old
            other module                | p/old in=n                             | p/a     | ''      | ''
            unrelated finding as well   | p/old in=m                             | p/a q/b | p/a     | ''
            entry is still needed       | p/a in=m                               | p/a p/b | p/a     | ''
            two findings for one entry  | p/old in=m # SHOP-7                    | p/a p/b | ''      | p/old
            two entries for one finding | p/old in=m; p/rare in=m                | p/a     | ''      | p/old p/rare
            comment selects the finding | p/old # Check at T.java:5: p/b         | p/a p/b | p/b     | ''
            comment selects the entry   | p/old # Check at T.java:5: p/a; p/rare | p/a     | p/a     | p/rare
            the rest has one choice     | p/one # Check at T.java:5: p/b; p/two  | p/a p/b | p/a p/b | ''
            comment names another bug   | p/old in=m # Check at T.java:5: p/lost | p/a     | ''      | p/old
            finding needs no fault      | p/old after-faults in=m                | p/a     | ''      | p/old
            flaky with a deadlock       | flaky/0a0b0c in=m # SHOP-7 | flaky/0a0b0c-0001 | flaky/0a0b0c-0001 | ''
            flaky at another statement  | flaky/old in=m                         | flaky/a | ''      | flaky/old
            """)
    void migration_accepts_only_certain_successors(
            String unusedName, String before, String findings, String accepted, String stale) throws IOException {
        write(before);
        List<ShownFinding> shown = shown(findings);
        AcceptedEntries migrating = entries("migrate");

        migrating.save(shown, shown);

        AcceptedEntries after = entries("false");
        assertThat(shown.stream().filter(each -> after.accepts(each, shown)))
                .containsExactlyElementsOf(shown(accepted))
                .allMatch(each -> migrating.accepts(each, shown));
        assertThat(shown.stream().filter(each -> migrating.accepts(each, shown)))
                .hasSameSizeAs(shown(accepted));
        List<FindingId> kept = words(stale, ' ').stream().map(MigrationTest::id).toList();
        assertThat(migrating.staleOf("T.x", shown).map(AcceptedFinding::id)).containsExactlyInAnyOrderElementsOf(kept);
        assertThat(new AcceptedFile(top).findings()).map(AcceptedFinding::id).containsAll(kept);
    }

    @Test
    void successor_inherits_the_comment_and_the_qualifiers() throws IOException {
        write("p/old after-faults ends-every-run in=m # SHOP-7 # \"urgent\"");
        List<ShownFinding> shown = List.of(new ShownFinding("T.x", id("p/a"), true, true, "Check: a"));
        assertThat(entries("false").tolerates("T.x", id("p/a"), true)).isFalse();
        assertThat(entries("false").needsMigration(shown.get(0), shown)).isTrue();

        entries("migrate").save(shown, shown);

        assertThat(entryOf(id("p/a"))).endsWith(" after-faults ends-every-run in=m  # SHOP-7 # \"urgent\"");
        assertThat(entryOf(id("p/old"))).isEmpty();
    }

    @Test
    void only_an_entry_of_version_0_7_0_passes_to_a_finding_with_an_unknown_message() throws IOException {
        Files.write(
                top.resolve(AcceptedFile.NAME),
                List.of(
                        "# Each line accepts one finding of a test. Any other finding still fails that test.",
                        "finding T.x " + id("p/old") + " in=m  # SHOP-7",
                        "# Version 0.7.0 wrote the entries above. One that accepts a wait also accepts a deadlock.",
                        "finding T.x " + id("q/fixed") + " in=m  # SHOP-8"));
        entries("true").save(shown("r/a"), shown("r/a")); // a rewrite must keep the age of each entry
        List<ShownFinding> shown = shown("p/a q/a");
        AcceptedEntries migrating = entries("migrate");
        assertThat(shown).filteredOn(each -> migrating.accepts(each, shown)).isEqualTo(shown("p/a"));
        assertThat(entries("false").needsMigration(shown.get(1), shown)).isFalse();
    }

    @Test
    void entry_with_facts_is_never_migrated() throws IOException {
        write("p/a in=m # SHOP-7");
        entries("migrate").save(shown("p/a"), shown("p/a"));
        List<ShownFinding> shown = shown("p/b");

        assertThat(entries("false").needsMigration(shown.get(0), shown)).isFalse();
        assertThat(entries("migrate").tolerates("T.x", id("p/b"), true)).isFalse();
    }

    @Test
    void accepting_everything_keeps_an_entry_that_may_belong_to_a_rare_bug() throws IOException {
        write("p/rare in=m # SHOP-3");

        entries("true").save(shown("p/a"), shown("p/a"));

        assertThat(entryOf(id("p/rare"))).endsWith("SHOP-3");
        assertThat(entryOf(id("p/a"))).endsWith("p/a");
    }

    @Test
    void id_selects_one_of_several_successors() throws IOException {
        write("p/old # SHOP-7");
        List<ShownFinding> shown = shown("p/a p/b");

        entries(id("p/b").toString()).save(shown, shown);

        assertThat(new AcceptedFile(top).findings()).hasSize(1);
        assertThat(entryOf(id("p/b"))).endsWith("SHOP-7");
    }

    @Test
    void other_values_of_the_option_are_rejected() {
        for (String value : List.of("yes", "3fa2c1-*", "3fa2c1-9b0e,")) {
            assertThatThrownBy(() -> option(value)).hasMessageContaining("must be true, false, migrate or the IDs");
        }
    }
}
