package dev.ariadne.scenarios.lab.planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.cli.Console;
import dev.ariadne.scenarios.cli.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the report and the page of a failure name its cause, with the saved plans of ten kinds of planted bugs.
 */
@Tag("live")
@Tag("rotated")
class ExplainedBugsTest {
    private static final int EVENTS_MAX = 30;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        vote-not-persisted     | DurablePromise  | FOLLOWER in term 3; syncs wal; RequestVote term=3; vote=null
        lease-from-answer      | FreshRead       | is paused; LEADER in term 3; resumes
        last-entry-forgotten   | AckStays        | acknowledged 2/8, recovers 1/7; AppendEntries; loses power
        learners-keep-leader   | CheckQuorum     | LEADER in term 2; FAULT partition; cut off: Heartbeat
        pre-vote-adopts-term   | PreVote         | adopts the term; PRE_CANDIDATE; campaign=PRE_ELECTION
        quorum-index-unsorted  | DurableCommit   | durable on 3 of; operator; AppendEntriesResponse
        half-is-a-quorum       | PreVote         | would vote for it; operator change; RequestVoteResponse
        retry-applied-twice    | Answered        | client 1; KvRequest; AppendEntries
        segments-sorted-as-text | Recovery       | recovery would fail; syncs wal-9
        outdated-leader-ignored | Liveness       | the nodes still disagree; node 2: CANDIDATE; PROBE; all faults end
        hung-leader-stays      | Liveness        | timed out:; node 3: LEADER; disk hung; faults: stall-disk
        """)
    void a_failure_names_its_cause(String bug, String oracle, String causes) throws Exception {
        Path page = folder.resolve("page.html");
        String said;
        String needed;
        try (PlantedProgram planted = new PlantedProgram(bug)) {
            said = planted.run("replay", "--plan", planOf(bug), "--html", page.toString());
            needed = planted.run("needs", planOf(bug));
        }
        assertThat(said).contains("FAILED " + oracle);
        assertThat(needed).startsWith(NeedsCommand.ANSWER + oracle);
        assertThat(needed.lines().skip(1)).as("without each fault").allMatch(NeedsCommand.ANSWER::equals);
        List<String> screen = screen(said);
        assertThat(screen).hasSizeLessThan(45);
        assertThat(events(screen)).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        String unbroken = screen.stream().map(String::strip).collect(Collectors.joining(" "));
        assertThat(unbroken).contains(causes.split("; ", -1)).contains("BROKEN " + oracle);
        assertThat(events(screen)).hasSizeLessThanOrEqualTo(EVENTS_MAX);
        assertThat(Files.readString(page)).contains("<h1>Check &quot;" + oracle, "BROKEN " + oracle);
    }

    @Test
    void documented_output_matches_the_real_output() throws Exception {
        String said;
        try (PlantedProgram planted = new PlantedProgram("lease-from-answer")) {
            said = planted.run("replay", "--plan", planOf("lease-from-answer"));
        }
        String shown = screen(said).stream()
                .map(line -> line.isEmpty() ? "" : "    " + line)
                .collect(Collectors.joining("\n"));
        assertThat(Files.readString(Checkout.ofThisProgram().root().resolve("docs/store-simulation.md")))
                .contains(shown);
    }

    @Test
    void documented_moves_are_those_of_the_real_report() throws Exception {
        String said;
        try (PlantedProgram planted = new PlantedProgram("read-ticket-reused")) {
            said = planted.run("replay", "--plan", planOf("read-ticket-reused"));
        }
        String shown = screen(said).stream()
                .takeWhile(line -> !line.startsWith("Last events"))
                .map(line -> line.isEmpty() ? "" : "    " + line)
                .collect(Collectors.joining("\n"));
        assertThat(shown).contains("ReadQuorum", "time out");
        assertThat(Files.readString(Checkout.ofThisProgram().root().resolve("docs/store-simulation.md")))
                .contains(shown);
    }

    /** The benign change runs last, and would fail if a bug had remained in the JVM. */
    @Test
    void one_jvm_plants_and_removes_several_bugs() {
        Git.assumeInstalled();
        String arguments =
                "bugs commit-falls vote-not-persisted BN-01-peers-in-reverse --scenario steps --ranges 1 --seeds 8 --jobs 1 --results";
        Console bugs = Console.run(Stream.concat(Stream.of(arguments.split(" ", -1)), Stream.of(folder.toString()))
                .toArray(String[]::new));

        assertThat(bugs.out()).contains("2 of 2 bugs found, 1 of 1 benign changes passed");
    }

    @Test
    void documented_seed_finds_the_documented_bug() throws Exception {
        Matcher example = Pattern.compile(
                        "git apply scenarios/bugs/(.*)\\.patch\\s+./ariadne (replay \\S+ --seed \\d+) ")
                .matcher(Files.readString(Checkout.ofThisProgram().root().resolve("docs/store-simulation.md")));
        assertThat(example.find()).isTrue();
        try (PlantedProgram planted = new PlantedProgram(example.group(1))) {
            assertThat(planted.run(example.group(2).split(" "))).contains("FAILED ");
        }
    }

    @Test
    void batch_ends_with_its_first_failure_shrunk() throws Exception {
        String said;
        try (PlantedProgram planted = new PlantedProgram("reply-before-sync")) {
            said = planted.run("fuzz", "swarm", "--seeds", "2", "--jobs", "1", "--shrink-seconds", "60");
        }
        assertThat(said)
                .contains("2 of 2 seeds failed", "Check \"DurablePromise\" failed (seed 1, ")
                .contains("2 of 2 failed: 1, 2; ", "again: ./ariadne replay swarm --seed 1 ")
                .containsOnlyOnce("events that led to the failure") // both failures are of the same kind
                .containsPattern("does not need any of the \\d+ generated faults")
                .containsPattern("does not need any of the [\\d,]+ generated operations")
                .contains("Replay: ./ariadne replay --plan ", "swarm/1.html", "1.plan --stop-at ");
    }

    @Test
    void batch_accepts_its_findings_but_fails_if_they_end_every_seed() throws Exception {
        Path file = Path.of("ariadne-accepted.txt");
        try (PlantedProgram planted = new PlantedProgram("reply-before-sync")) {
            assertThat(planted.run("fuzz", "swarm", "--seeds", "1", "--accept")).contains("Added 1 finding");
            assertThat(planted.run("fuzz", "swarm", "--seeds", "1"))
                    .contains("Findings: accepted", "Every seed ended at an accepted finding")
                    .doesNotContain("FAILED");
        } finally {
            Files.deleteIfExists(file);
        }
    }

    @Test
    void passing_batch_is_quiet_by_default() {
        assertThat(fuzz("calm", "--seeds", "2")).hasSize(1).first().asString().endsWith("nothing found");
        assertThat(fuzz("calm", "--seeds", "2", "--stats")).anyMatch(line -> line.contains("per seed"));
    }

    private static List<String> fuzz(String... options) {
        List<String> arguments = new ArrayList<>(List.of("fuzz"));
        arguments.addAll(List.of(options));
        return Console.run(arguments.toArray(String[]::new)).out().lines().toList();
    }

    @Test
    void same_plan_renders_the_same_page() throws Exception {
        Path one = folder.resolve("one.html");
        Path other = folder.resolve("other.html");
        String plan = planOf("lease-from-answer"); // this plan passes without the bug, but its page is still rendered
        Main.commandLine().execute("replay", "--plan", plan, "--html", one.toString());
        Main.commandLine().execute("replay", "--plan", plan, "--html", other.toString());
        assertThat(one).hasSameBinaryContentAs(other);
        assertThat(Files.readString(one)).contains("The run passed", "leases, seed 7");
    }

    private static String planOf(String bug) {
        return Checkout.ofThisProgram().bugs().resolve(bug + ".plan").toString();
    }

    /** Returns the lines from the headline, which follows the trace, up to the line with FAILED. */
    private static List<String> screen(String said) {
        List<String> lines = said.lines().toList();
        int end = lines.size();
        while (!lines.get(--end).startsWith("FAILED ")) {}
        int begin = end;
        while (!lines.get(--begin).startsWith("Check ")) {}
        return lines.subList(begin, end - 1);
    }

    private static List<String> events(List<String> screen) {
        return screen.subList(screen.indexOf("Last events that led to the failure (times in ms):") + 1, screen.size());
    }
}
