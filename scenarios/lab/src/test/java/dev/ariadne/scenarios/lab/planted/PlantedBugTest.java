package dev.ariadne.scenarios.lab.planted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cli.Console;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.lab.planted.PlantedBug.Kind;
import dev.ariadne.scenarios.oracle.Promises;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class PlantedBugTest {
    private static final Path FILE = Path.of("bugs", "late-sync.patch");
    private static final String CHANGE = """
            --- a/raft/src/main/java/dev/ariadne/raft/storage/Wal.java
            +++ b/raft/src/main/java/dev/ariadne/raft/storage/Wal.java
            @@ -1,1 +1,1 @@
            -package dev.ariadne.raft.storage;
            +package dev.ariadne.raft.storage.other;
            """;
    private static final String HEAD = "summary: syncs too late\nexpect: DurablePromise, Recovery\n\n";

    @TempDir
    private Path folder;

    @Test
    void patch_header_has_a_summary_and_the_expected_oracles() {
        PlantedBug bug = PlantedBug.parse(FILE, "row: WD-02, WD-20\n" + HEAD + CHANGE);

        assertThat(bug.name()).isEqualTo("late-sync");
        assertThat(bug.kind()).isEqualTo(Kind.BUG);
        assertThat(bug.summary()).isEqualTo("syncs too late");
        assertThat(bug.rows()).containsExactly("WD-02", "WD-20");
        assertThat(bug.expected()).containsExactly("DurablePromise", "Recovery");
        assertThat(bug.scenario()).isEqualTo(Scenario.SWARM);
        assertThat(bug.test()).isEmpty();
        assertThat(bug.modules()).containsExactly("raft");
        assertThat(bug.plan()).isEqualTo(Path.of("bugs", "late-sync.plan"));
    }

    @Test
    void every_expected_oracle_has_a_description_of_its_guarantee() throws IOException {
        assertThat(PlantedBug.all(Checkout.ofThisProgram().bugs()))
                .flatExtracting(PlantedBug::expected)
                .allSatisfy(oracle -> assertThat(Promises.of(oracle)).as(oracle).isNotEmpty());
    }

    @Test
    void a_benign_change_expects_nothing() {
        PlantedBug change = PlantedBug.parse(FILE, "kind: benign\nsummary: x\n" + CHANGE);

        assertThat(change.kind()).isEqualTo(Kind.BENIGN);
        assertThat(change.expected()).isEmpty();
        refuses("kind: bad\n" + HEAD + CHANGE, "the kind must be bug, benign, leak or harness, not 'bad'");
    }

    @Test
    void bug_hash_depends_only_on_the_change() {
        PlantedBug bug = PlantedBug.parse(FILE, HEAD + CHANGE);

        assertThat(PlantedBug.parse(FILE, "row: WD-20\n" + HEAD + CHANGE).hash())
                .isEqualTo(bug.hash());
        assertThat(PlantedBug.parse(FILE, HEAD + CHANGE.replace("other", "another"))
                        .hash())
                .isNotEqualTo(bug.hash());
    }

    @Test
    void a_patch_may_name_a_scenario() {
        assertThat(PlantedBug.parse(FILE, "scenario: leases\n" + HEAD + CHANGE).scenario())
                .isEqualTo(Scenario.LEASES);
        refuses(
                "scenario: lease\n" + HEAD + CHANGE,
                "unknown scenario 'lease'; the scenarios are "
                        + "calm, lossy, partitions, crashes, members, leases, slow, operators, swarm, catastrophe, disk-and-crash, "
                        + "reconfiguration, long-partition, short-reigns, overload, unrestricted, rewrites, node, "
                        + "production, production-replica, zookeeper, etcd, etcd-serializable, steps, steps-replica");
    }

    @Test
    void a_patch_names_each_module_once() {
        String other = CHANGE.replace("raft/", "kvstore/");

        assertThat(PlantedBug.parse(FILE, HEAD + CHANGE + other + CHANGE).modules())
                .containsExactly("kvstore", "raft");
    }

    @Test
    void patch_without_a_header_is_rejected() {
        refuses("expect: Recovery\n" + CHANGE, "the line 'summary: …' is missing before the first change");
        refuses("summary: x\nexpect: \n" + CHANGE, "the line 'expect: …' is missing before the first change");
        refuses(
                "summary: x\n" + CHANGE + "expect: Recovery\n",
                "the line 'expect: …' is missing before the first change");
    }

    @Test
    void a_patch_changes_sources_and_nothing_else() {
        refuses(HEAD, "changes no file");
        refuses(
                HEAD + CHANGE.replace("src/main", "src/test"),
                "a patch may change only MODULE/src/main/java/….java, not"
                        + " 'raft/src/test/java/dev/ariadne/raft/storage/Wal.java'");
    }

    private static void refuses(String text, String why) {
        assertThatThrownBy(() -> PlantedBug.parse(FILE, text))
                .isInstanceOf(UsageException.class)
                .hasMessage(FILE + ": " + why);
    }

    @Test
    void every_patch_in_the_folder_applies() {
        Git.assumeInstalled();

        Console bugs = Console.run("bugs", "--check");

        assertThat(bugs.exitCode()).isZero();
        assertThat(bugs.out()).matches("all \\d{2,3} patches apply\\s+");
    }

    @Test
    void results_table_names_only_existing_bugs() throws IOException {
        Path bugs = Checkout.ofThisProgram().bugs();
        assertThat(Files.readAllLines(bugs.resolve("results.tsv")).stream()
                        .filter(line -> !line.startsWith("#"))
                        .skip(1)
                        .map(line -> line.substring(0, line.indexOf('\t'))))
                .hasSizeGreaterThan(100)
                .allSatisfy(bug -> assertThat(List.of(bugs, bugs.resolve("benign"), bugs.resolve("leaks")))
                        .anySatisfy(folder ->
                                assertThat(folder.resolve(bug + ".patch")).exists()));
    }

    @Test
    @Tag("sampled")
    void every_saved_plan_passes_without_its_bug() throws IOException {
        List<PlantedBug> bugs = PlantedBug.all(Checkout.ofThisProgram().bugs());
        int stride = "false".equals(System.getProperty("tests.full")) ? 15 : 1;
        for (int i = 0; i < bugs.size(); i += stride) {
            PlantedBug bug = bugs.get(i);
            // The sample omits the slow scenarios on machines.
            if (bug.hasPlan() && (stride == 1 || bug.scenario() instanceof Scenario)) {
                RunReport report = Run.of(Arguments.readPlan(bug.plan()), new Trace());
                assertThat(report.violation()).as(bug.name()).isNull();
            }
        }
    }

    @Test
    void patch_that_no_longer_applies_is_rejected() throws IOException {
        Git.assumeInstalled();
        Path file = folder.resolve("outdated.patch");
        Files.writeString(file, HEAD + CHANGE.replace("-package dev.ariadne.raft.storage;", "-package was.once;"));

        assertThatThrownBy(() -> Checkout.ofThisProgram().check(PlantedBug.parse(file, Files.readString(file))))
                .isInstanceOf(UsageException.class)
                .hasMessageStartingWith(file + " does not apply: error: patch failed: raft/src/main/java");
    }

    @Test
    void unknown_bug_is_a_usage_error() {
        Console bugs = Console.run("bugs", "--check", "nonsense");

        assertThat(bugs.exitCode()).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(bugs.err())
                .startsWith("ariadne: unknown bug 'nonsense'; the bugs are ")
                .hasLineCount(1);
    }
}
