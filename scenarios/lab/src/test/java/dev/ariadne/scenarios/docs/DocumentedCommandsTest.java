package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.ariadne.raft.Jvms;
import dev.ariadne.scenarios.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Checks that the program accepts every command in the docs, and runs each command unless this class lists it as an
 * exception.
 */
class DocumentedCommandsTest {
    /** Matches a command up to a shell operator or a comment. */
    private static final Pattern COMMAND = Pattern.compile("\\./ariadne ([a-z][^`\\n|>#;]*)");

    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

    /** Pages whose commands are all run by a dedicated test. */
    private static final List<String> RUN_ELSEWHERE = List.of("http.md", "security.md");

    /** The commands that are not run, with the reasons. */
    private static final Map<String, String> NOT_RUN = notRun();

    private static Map<String, String> notRun() {
        Map<String, String> reasons = new LinkedHashMap<>();
        reasons.put(
                "(campaign|bench|torture|prove|bugs|corpus|power-loss)\\b.*",
                "takes minutes; its own tests run a smaller version");
        reasons.put("fuzz( .*)?", "takes minutes; ScenarioTest runs seeds of all scenarios");
        reasons.put("demo.*", "runs until it is stopped; DemoPageTest clicks through its page");
        reasons.put(
                "(node|backup|restore|snapshot|wal)\\b.*",
                "needs several hosts; the tests of http.md and security.md run equivalent commands");
        reasons.put("\\w+", "is only a command name in a sentence");
        reasons.put(".* --shrink .*", "needs a seed that fails; ExplainedBugsTest shrinks one");
        reasons.put(".*--stop-at.*", "waits for a debugger");
        reasons.put(".*(…|\\b[A-Z]{3,}\\b).*", "contains placeholders");
        reasons.put("(merge|check|convert)\\b.*", "needs the reader's files; its own tests supply examples");
        reasons.put("replay zookeeper .*", "needs jars from Maven Central");
        reasons.put("replay etcd.*", "needs etcd; EtcdTest runs plans of this scenario");
        reasons.put("replay --plan .*", "needs a plan; ExplainedBugsTest replays ten");
        return reasons;
    }

    private record Documented(String page, String command) {
        List<String> words() {
            List<String> words = new ArrayList<>();
            for (Matcher word = WORD.matcher(command); word.find(); ) {
                words.add(Stream.of(1, 2, 3)
                        .map(word::group)
                        .filter(text -> text != null)
                        .findFirst()
                        .orElseThrow());
            }
            return words;
        }
    }

    private static List<Documented> documented() throws IOException {
        List<Documented> all = new ArrayList<>();
        for (Path page : DocumentedBlock.pages()) {
            for (Matcher found = COMMAND.matcher(Files.readString(page)); found.find(); ) {
                String command = found.group(1)
                        .replaceFirst("\\s2$", "")
                        .replace("$n", "1")
                        .strip();
                all.add(new Documented(page.getFileName().toString(), command));
            }
        }
        assertThat(all).hasSizeGreaterThan(50);
        return all;
    }

    /** Kubernetes applies a failure policy only to pods that it does not restart in place. */
    @Test
    void kubernetes_job_repeats_no_shard_that_has_a_result() throws IOException {
        Path reference = DocumentedBlock.pages().stream()
                .filter(page -> page.endsWith("cli.md"))
                .findFirst()
                .orElseThrow();
        List<String> codes = Pattern.compile("(?m)^\\| ([1-9]) \\|")
                .matcher(Files.readString(reference))
                .results()
                .map(row -> row.group(1))
                .toList();

        assertThat(Files.readString(reference.resolveSibling("ci/kubernetes.yaml")))
                .contains("restartPolicy: Never", "backoffLimitPerIndex:")
                .containsIgnoringWhitespaces("action: FailIndex onExitCodes: operator: In values: " + codes);
    }

    @Test
    void every_documented_command_parses() throws IOException {
        CommandLine commandLine = Main.commandLine();
        for (Documented each : documented()) {
            if (each.words().size() > 1 && !each.command().contains("…")) {
                assertThatCode(() -> commandLine.parseArgs(each.words().toArray(new String[0])))
                        .as("%s: ./ariadne %s", each.page(), each.command())
                        .satisfiesAnyOf(
                                none -> assertThat(none).isNull(),
                                thrown -> assertThat(thrown).isInstanceOf(CommandLine.MissingParameterException.class));
            }
        }
    }

    @Tag("live")
    @Timeout(300)
    @Test
    void every_self_contained_command_succeeds(@TempDir Path folder) throws Exception {
        Map<String, Integer> codes = new TreeMap<>();
        for (Documented each : documented()) {
            if (!RUN_ELSEWHERE.contains(each.page())
                    && NOT_RUN.keySet().stream().noneMatch(each.command()::matches)
                    && !codes.containsKey(each.command())) {
                codes.put(each.command(), run(each, folder));
            }
        }
        assertThat(codes)
                .isNotEmpty()
                .allSatisfy((command, code) -> assertThat(code).isZero());
    }

    private static int run(Documented documented, Path folder) throws Exception {
        return Jvms.of(
                        List.of("-XX:TieredStopAtLevel=1"),
                        Main.class,
                        documented.words().toArray(String[]::new))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("out").toFile())
                .start()
                .waitFor();
    }
}
