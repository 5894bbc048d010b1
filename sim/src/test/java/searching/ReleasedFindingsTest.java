package searching;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the accepted findings and the plans that version 0.6.0 has written. That version gave a lost and a doubled charge the same ID. */
@Tag("live")
class ReleasedFindingsTest {
    private static final Launches SAMPLE = new Launches(Charges.class);
    private static final Path RELEASED =
            Path.of("src/test/resources/searching/released").toAbsolutePath();
    private static final String OLD_ID = "b5aacc-2f15";

    @TempDir
    Path top;

    private Path file;

    @BeforeEach
    void copyAcceptedFindings() throws IOException {
        file = Files.copy(RELEASED.resolve("accepted.txt"), top.resolve(AcceptedFile.NAME));
    }

    @AfterEach
    void removeBugs() {
        System.clearProperty(Charges.BUGS);
    }

    private List<String> job(String bugs, String... options) {
        System.setProperty(Charges.BUGS, bugs);
        return SAMPLE.failures(
                "once", ObjectArrays.concat(new String[] {"shrink=0", "top=" + top}, options, String.class));
    }

    private List<String> entries() throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @Test
    void old_entry_fails_its_test_until_it_is_migrated() throws IOException {
        assertThat(job("lost"))
                .singleElement()
                .asString()
                .contains(" -Dsim.accept=migrate")
                .doesNotContain("stale ");

        assertThat(job("lost", "accept=migrate")).isEmpty();
        assertThat(entries()).singleElement().asString().doesNotContain(OLD_ID);
        assertThat(job("lost")).isEmpty();
        assertThat(SAMPLE.summary("once")).doesNotContain("migrate");
        assertThat(job("lost doubled")).singleElement().asString().containsPattern("failure .*but was: 2");
    }

    @Test
    void refined_entries_keep_the_comment_and_the_qualifiers_and_an_unseen_entry_stays() throws IOException {
        String unseen = "finding Charges.once 000000-0000 after-faults  # SHOP-3";
        Files.write(file, List.of(unseen, "finding Charges.once " + OLD_ID + " ends-every-run  # SHOP-7"));

        assertThat(job("lost doubled", "accept=true")).isEmpty();

        assertThat(entries()).hasSize(3).startsWith(unseen);
        assertThat(entries().subList(1, 3))
                .allMatch(line ->
                        line.matches("finding Charges.once b5aacc-\\w{4} ends-every-run in=\\S+:searching  # SHOP-7"));
    }

    @Test
    void migration_accepts_no_other_finding() throws IOException {
        assertThat(job("lost doubled stock", "accept=migrate")).isNotEmpty();

        assertThat(entries()).singleElement().asString().contains("but was: 0").doesNotContain(OLD_ID);
        assertThat(job("lost")).isEmpty();
        assertThat(job("doubled")).singleElement().asString().doesNotContain("migrate");
    }

    @Test
    void old_wildcard_accepts_any_evidence_and_is_not_refined() throws IOException {
        Files.writeString(file, "finding Charges.once b5aacc-*");

        assertThat(job("lost doubled", "accept=true")).isEmpty();
        assertThat(job("lost doubled")).isEmpty();
        assertThat(entries()).containsExactly("finding Charges.once b5aacc-*");
    }

    @Test
    void old_plan_does_not_continue_past_another_bug_with_the_wording_of_an_accepted_one() {
        String plan = "plan=" + RELEASED.resolve("stock-after-lost.plan");

        assertThat(job("stock", plan)).singleElement().asString().contains("[stock]");
        assertThat(job("doubled", plan)).singleElement().asString().contains("but was: 2");
        assertThat(job("", plan)).isEmpty();
    }

    @Test
    void old_plan_verifies_a_fix_even_if_its_entry_has_been_refined() {
        String verify = "verify=" + RELEASED.resolve("lost.plan");
        assertThat(job("lost", verify)).singleElement().asString().contains("fails the same check");

        assertThat(job("lost", "accept=true")).isEmpty();
        assertThat(job("lost", verify)).singleElement().asString().contains("fails the same check");
        assertThat(job("", verify)).isEmpty();
    }

    @Test
    void refined_entry_applies_only_to_its_own_module_and_package() throws IOException {
        assertThat(job("lost", "accept=true")).isEmpty();
        String refined = Files.readString(file);

        for (String other : List.of(refined.replace(" in=", " in=billing/"), refined.replace(":searching", ":cart"))) {
            Files.writeString(file, other);
            assertThat(job("lost"))
                    .singleElement()
                    .asString()
                    .contains("Findings: failure ")
                    .doesNotContain("stale  ");
            assertThat(job("lost", "accept=true")).isEmpty();
            assertThat(entries()).hasSize(2);
        }
    }
}
