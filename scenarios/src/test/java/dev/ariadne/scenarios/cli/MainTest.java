package dev.ariadne.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.cli.CommandLines;
import dev.ariadne.scenarios.run.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MainTest {
    private static final Pattern VERSION =
            Pattern.compile("ariadne-?[a-z-]*(?:</artifactId>\\s*<version>|:|\\.version>)([0-9][^<\":]*)");

    @Test
    void child_jvms_start_this_main_class() {
        assertThat(Launcher.MAIN_CLASS).isEqualTo(Main.class.getName());
    }

    @Test
    void torture_rejects_an_unknown_fault_kind_before_it_creates_its_directory(@TempDir Path folder) {
        Path out = folder.resolve("out");

        Console torture = Console.run("torture", "--only", "kill-all,flood", "--out", out.toString());

        assertThat(torture.exitCode()).isEqualTo(2);
        assertThat(torture.err()).hasLineCount(1).contains("unknown fault kind 'flood'", "skipped-clock");
        assertThat(out).doesNotExist();
    }

    @Test
    void help_mentions_no_command_of_the_laboratory() {
        assertThat(Console.run("--help").out())
                .containsSubsequence("  fuzz ", "  snapshot ", "maintainers:", "  torture ")
                .doesNotContain("campaign", "bugs", "corpus", "prove", "bench");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "README.md",
                "pom.xml",
                "bom/pom.xml",
                "raft/pom.xml",
                "template/pom.xml",
                "template/build.gradle.kts",
                "docs/existing-tests.md",
                "docs/guide.md",
                "scenarios/examples/clusters/pom.xml",
                "scenarios/examples/chain/pom.xml",
                "scenarios/examples/counter/pom.xml",
                "scenarios/examples/orders/pom.xml",
                "scenarios/examples/raft-core/pom.xml",
                "scenarios/examples/tutorial/pom.xml",
                "scenarios/incidents/pom.xml",
                "scenarios/systems/pom.xml",
                "sim/tests/compatibility/pom.xml",
                "sim/tests/compatibility/spring/pom.xml"
            })
    void all_version_strings_match_the_program_version(String file) throws IOException {
        Matcher named = VERSION.matcher(Files.readString(Path.of("..", file)));
        assertThat(named.results().map(version -> "Ariadne " + version.group(1)))
                .isNotEmpty()
                .containsOnly(CommandLines.VERSION);
    }
}
