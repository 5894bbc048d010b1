package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every code block and Maven command in the docs is either run by a test or marked on its page as not run.
 */
class DocumentedBlocksTest {
    private static final Path TOP = Path.of("..");

    /**
     * Matches a command in a sentence or a table. {@link DocumentedCommandsTest} covers the {@code ./ariadne} commands.
     */
    private static final Pattern INLINE = Pattern.compile("`((?:mvn|gradle|bash|sbatch|\\.ci/)[^`]*)`");

    private static final Pattern MAVEN_OPTION = Pattern.compile("(?<= )(-pl |-P ?|-Dtest='?\\*?)([\\w,/]+)");

    private static final String HEADING = "\n## ";
    private static final String NOT_RUN = "not run";

    /**
     * The reasons why no test runs a block: it is a diagram, its output differs in every real run, or its commands were
     * run manually to record their output.
     */
    private static final List<String> BY_HAND = List.of("drawing", "example", "by hand");

    /** Maps the name of each test class to its source file. */
    private static final Map<String, Path> SOURCES = sources();

    /**
     * The test or script that runs a block or verifies its output, or the reason that none does. A block is identified
     * by its page and its beginning.
     */
    private record Runner(String page, String prefix, String verifier) {
        boolean runs(DocumentedBlock block) {
            return block.page().equals(page) && block.text().startsWith(prefix);
        }
    }

    private static final List<Runner> RUNNERS = Stream.of("""
                    README.md | int count | .ci/checks/template
                    README.md | @SimTest | .ci/checks/template
                    README.md | Assertion failed | by hand
                    README.md | Wrong data | .ci/run
                    README.md | mvn test | .ci/run
                    README.md | mvn dev.ariadne | by hand
                    CONTRIBUTING.md | RunReport | ShownExamplesTest
                    CONTRIBUTING.md | mvn test -pl sim | NoteServerTest
                    CONTRIBUTING.md | summary: | PlantedBugTest
                    CONTRIBUTING.md | mvn spotless:apply | by hand
                    scenarios/README.md | mkdir -p ../shared | by hand
                    CONTRIBUTING.md | mvn -P mutation | by hand
                    CONTRIBUTING.md | mvn | .ci/run
                    CONTRIBUTING.md | bash .ci/run | .ci/run
                    CONTRIBUTING.md | .ci/nightly | by hand
                    CONTRIBUTING.md | .ci | .ci/run
                    architecture.md | raft, checker | drawing
                    benchmarks.md | mvn -q -pl raft -Pbench | by hand
                    benchmarks.md | mvn -f scenarios/jetcd.xml | by hand
                    benchmarks.md | .ci/measure/shipped-bugs | by hand
                    benchmarks.md | .ci/nightly | by hand
                    benchmarks.md | .ci/measure/availability | by hand
                    benchmarks.md | .ci/measure/services | by hand
                    benchmarks.md | .ci/measure/linux-speed | by hand
                    benchmarks.md | .ci/measure/message-speed | by hand
                    benchmarks.md | .ci/checks/conformance | by hand
                    store-simulation.md | git apply | ExplainedBugsTest
                    linearizability.md | @SimTest | RecordedHistoryTest
                    linearizability.md | Recorder | RecorderExamplesTest
                    linearizability.md | class Tickets | RecorderExamplesTest
                    linearizability.md | {:process | ShownExamplesTest
                    linearizability.md | $ ./ariadne check | ShownExamplesTest
                    linearizability.md | History | ShownExamplesTest
                    linearizability.md | (require | ShownExamplesTest
                    clusters.md |  | TemplateTest
                    compatibility.md | .ci/checks/platforms | .ci/checks/platforms
                    request-races.md | mvn dev.ariadne | by hand
                    request-races.md | Wrong data | .ci/run
                    existing-tests.md | mvn dev.ariadne | .ci/checks/existing-tests
                    existing-tests.md | mvn test -Dsim.all | ExistingTestsTest
                    database-service.md | mvn package | by hand
                    store-simulation.md | Check "FreshRead" | ExplainedBugsTest
                    store-simulation.md | Check "ReadQuorum" | ExplainedBugsTest
                    ci.md | mvn test -Dsim.seeds=10000 | SweepTest
                    ci.md | mvn test | by hand
                    plans.md | ariadne-plan | ShownExamplesTest
                    bugs-found.md | .ci/checks/findings | .ci/checks/findings
                    scenarios/systems/bugs.md | .ci/checks/findings | .ci/checks/findings
                    scenarios/systems/bugs.md | mvn test | MicroRaftStepsTest
                    http.md | try (AsyncKvClient | RaftexampleTest
                    install.md | git clone | by hand
                    install.md | gradle test | .ci/release/check
                    install.md | mvn package | .ci/release/archive
                    install.md | tar xzf | .ci/release/archive
                    guide.md | git clone | .ci/checks/clone
                    guide.md | <dependency> | MainTest
                    guide.md | cp -r | .ci/checks/template
                    guide.md | package notes | .ci/checks/template
                    guide.md | Race on count | .ci/checks/template
                    guide.md | mvn test | .ci/checks/template
                    guide.md | @SimTest(seeds = 50) | TemplateTest
                    guide.md | Assertion failed at NoteServerTest | by hand
                    guide.md | notes.getFD | .ci/checks/template
                    guide.md | var load | .ci/checks/template
                    guide.md | @SimTest(seeds = 200) | TutorialTest
                    guide.md | Assertion failed at RegisterTest | TutorialTest
                    guide.md | return query | .ci/checks/template
                    guide.md | mvn dev.ariadne | .ci/checks/builds
                    guide.md | Wrong data | TemplateTest
                    event-driven.md | HostRuntime | TutorialTest
                    event-driven.md | mvn -q | .ci/checks/template
                    event-driven.md | write: 42 | .ci/checks/template
                    operations.md | ./ariadne node --config | OperationsPageTest
                    operations.md | # /etc/systemd | OperationsPageTest
                    kvstore/README.md | # Containerfile | not run
                    kvstore/README.md | podman | not run
                    operations.md | A="Authorization | RaftexampleTest
                    operations.md | curl --cacert | KvNodeMembersTest
                    servers.md | @SimTest | .ci/checks/servers
                    containers.md |  | .ci/checks/existing-tests
                    scenarios/examples/orders/README.md | mvn test | .ci/checks/examples
                    linux.md | @SimTest | ServersTest
                    raft-core.md | cp -r | .ci/checks/raft-core
                    raft-core.md | mvn | .ci/checks/raft-core
                    raft-core.md | start 4 | .ci/checks/raft-core
                    raft-core.md |  | RaftPageTest
                    raft.md | var members | ShortExampleTest
                    raft.md | cp -r | .ci/checks/template
                    raft.md | mvn -q compile | by hand
                    raft.md |  | RaftPageTest
                    .ci/release/README.md | .ci/release/publish | .ci/release/check
                    .ci/release/README.md | .ci/site/pictures | by hand
                    .ci/release/README.md | .ci/ | .ci/nightly
                    security.md | Access access | RaftexampleTest
                    scenarios/README.md | .ci/measure/seed-coverage | by hand
                    store-simulation.md | mvn test | ScenarioTest
                    transactions.md | Recorder | RecorderExamplesTest
                    transactions.md | $ ./ariadne check | ShownExamplesTest
                    transactions.md | {:process | ShownExamplesTest
                    transactions.md | TransactionHistory | ShownExamplesTest
                    transactions.md | (require | ShownExamplesTest
                    database-service.md | @SimTest | .ci/run
                    database-service.md | Wrong data | by hand
                    effects.md |  | example
                    findings.md | finding ShopTest | by hand
                    http-scripts.md | class ShopTest | TemplateTest
                    """.split("\n"))
            .map(line -> line.split(" \\| ", -1))
            .map(row -> new Runner(row[0], row[1], row[2]))
            .toList();

    private static List<DocumentedBlock> blocks() throws IOException {
        List<DocumentedBlock> blocks = new ArrayList<>();
        for (Path page : DocumentedBlock.pages()) {
            blocks.addAll(DocumentedBlock.of(page));
            for (MatchResult found :
                    INLINE.matcher(Files.readString(page)).results().toList()) {
                blocks.add(new DocumentedBlock(DocumentedBlock.name(page), 0, "", List.of(), found.group(1)));
            }
        }
        return blocks;
    }

    @Test
    void every_block_is_run_or_listed_as_not_run() throws IOException {
        Set<Runner> used = new LinkedHashSet<>();
        List<DocumentedBlock> unknown = new ArrayList<>();
        for (DocumentedBlock block : blocks()) {
            if (block.language().equals("console")) {
                assertThat(SOURCES.get("RaftexampleTest")).content().contains("\"../docs/" + block.page() + '"');
            } else if (!block.text().lines().allMatch(line -> line.startsWith("./ariadne "))) {
                RUNNERS.stream()
                        .filter(runner -> runner.runs(block))
                        .findFirst()
                        .ifPresentOrElse(used::add, () -> unknown.add(block));
            }
        }
        assertThat(unknown).as("blocks that are missing from RUNNERS").isEmpty();
        assertThat(RUNNERS).as("entries of RUNNERS that match no block").containsExactlyInAnyOrderElementsOf(used);
    }

    @Test
    void every_listed_runner_exists() throws IOException {
        for (Runner runner : RUNNERS) {
            if (runner.verifier().startsWith(".ci/")) {
                assertThat(TOP.resolve(runner.verifier())).isExecutable();
            } else if (runner.verifier().equals(NOT_RUN)) {
                assertThat(section(runner))
                        .as("the section of %s must say that it is not run", runner)
                        .contains(NOT_RUN);
            } else if (!BY_HAND.contains(runner.verifier())) {
                assertThat(SOURCES).containsKey(runner.verifier());
            }
        }
    }

    @Test
    void the_examples_for_native_programs_are_copies_of_their_tests() throws IOException {
        for (DocumentedBlock block : blocks()) {
            for (Runner runner : RUNNERS) {
                if (runner.runs(block)
                        && block.page().equals("linux.md")
                        && !runner.verifier().startsWith(".ci/")) {
                    assertThat(SOURCES.get(runner.verifier())).content().containsIgnoringWhitespaces(block.text());
                }
            }
        }
    }

    /** Returns the text of the section that contains a block. */
    private static String section(Runner runner) throws IOException {
        String page = Files.readString(DocumentedBlock.pages().stream()
                .filter(each -> DocumentedBlock.name(each).equals(runner.page()))
                .findFirst()
                .orElseThrow());
        int at = page.indexOf(runner.prefix());
        int end = page.indexOf(HEADING, at);
        return page.substring(page.lastIndexOf(HEADING, at), end < 0 ? page.length() : end);
    }

    @Test
    void maven_commands_name_existing_modules_profiles_and_tests() throws IOException {
        String poms = Files.readString(TOP.resolve("pom.xml")) + Files.readString(TOP.resolve("raft/pom.xml"));
        for (DocumentedBlock block : blocks()) {
            for (MatchResult option :
                    MAVEN_OPTION.matcher(block.text()).results().toList()) {
                String name = option.group(2);
                if (option.group(1).equals("-pl ")) {
                    assertThat(name.split(","))
                            .allSatisfy(
                                    module -> assertThat(TOP.resolve(module)).isDirectory());
                } else if (option.group(1).startsWith("-P")) {
                    assertThat(poms).contains("<id>" + name + "</id>");
                } else if (!isShownInFull(name)) {
                    assertThat(SOURCES.keySet()).as(block.toString()).anyMatch(test -> test.endsWith(name));
                }
            }
        }
    }

    private static boolean isShownInFull(String test) throws IOException {
        return blocks().stream().anyMatch(block -> block.text().contains("class " + test + " {"));
    }

    private static Map<String, Path> sources() {
        Map<String, Path> sources = new HashMap<>();
        for (String module : List.of(
                "raft",
                "kvstore",
                "sim",
                "sim/computer",
                "sim/testkit",
                "sim/engine",
                "sim/linux",
                "checker",
                "scenarios",
                "scenarios/lab",
                "scenarios/systems/jgroups-raft",
                "scenarios/systems/microraft",
                "scenarios/examples/workloads",
                "scenarios/examples/tutorial")) {
            Path tests = TOP.resolve(module).resolve("src/test/java");
            try (Stream<Path> files = Files.find(tests, 20, (file, attributes) -> attributes.isRegularFile())) {
                files.forEach(file -> sources.put(file.getFileName().toString().replace(".java", ""), file));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return sources;
    }
}
