package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ariadne.kvstore.cli.NodeCommand;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Checks that the snippets in {@code docs/operations.md} are usable. */
class OperationsPageTest {
    private static final Path VERIFIER = Path.of("/usr/bin/systemd-analyze");

    @TempDir
    Path temporary;

    private String page;

    @BeforeEach
    void read() throws IOException {
        page = Files.readString(Path.of("../docs/operations.md"));
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Only Linux has systemd.")
    void systemd_accepts_the_unit_file() throws Exception {
        assumeTrue(Files.isExecutable(VERIFIER), "no systemd on this machine");
        Path launcher = Path.of("../ariadne").toRealPath();
        Path storeLauncher =
                Path.of("../kvstore/cli/src/archive/bin/ariadne-store").toRealPath();
        String unit = find("(?s)```ini\\n(.*?)```")
                .replace("/opt/ariadne/ariadne", launcher.toString())
                .replace("/opt/ariadne-store/bin/ariadne-store", storeLauncher.toString());
        Path file = Files.writeString(temporary.resolve("ariadne.service"), unit);
        Process verify = new ProcessBuilder(VERIFIER.toString(), "verify", file.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(verify.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(said.lines().filter(line -> line.contains("ariadne"))).isEmpty();
        assertThat(verify.waitFor()).as(said).isZero();
    }

    @Test
    void settings_file_contains_only_valid_settings() throws Exception {
        String settings = find("    # /etc/ariadne/node.conf\\n((?:    .*\\n)+)");
        assertThat(settings.lines()).hasSizeGreaterThan(8);
        Path keys = Path.of("/etc/ariadne");
        assumeTrue(Files.notExists(keys), "a node may run here");
        Path file = Files.writeString(temporary.resolve("node.conf"), settings);
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(new NodeCommand(Map.of())).setErr(new PrintWriter(err));
        command.execute("--config", file.toString(), "--print-config");
        assertThat(err.toString())
                .as("only the files that the settings name are missing")
                .contains(keys + File.separator);
    }

    @Test
    void unit_and_settings_cannot_replace_a_store_with_an_empty_one() {
        assertThat(find("RestartPreventExitStatus=(.*)").split(" ", -1)).contains("1");
        assertThat(find("    # /etc/ariadne/node.conf\\n((?:    .*\\n)+)")).contains("join = true");
    }

    private String find(String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(page);
        assertThat(found.find()).as(pattern).isTrue();
        return found.group(1);
    }
}
