package dev.ariadne.scenarios.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.cli.StoreMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the program that the launcher has built still runs for another user or from another location. Maven and
 * Java are replaced by scripts that print their arguments.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The launcher is a Bash script.")
class LauncherTest {
    private static final List<String> MODULES = List.of(
            "raft",
            "kvstore",
            "kvstore/cli",
            "sim/host",
            "sim/agent",
            "sim/computer",
            "sim/testkit",
            "sim/engine",
            "sim",
            "sim/linux",
            "checker",
            "scenarios",
            "scenarios/lab",
            "scenarios/tour");

    @TempDir
    private Path temporary;

    private Path home;

    @BeforeEach
    void checkout() throws IOException {
        home = Files.createDirectory(temporary.resolve("built"));
        Files.copy(Path.of("../ariadne"), home.resolve("ariadne"));
        Files.writeString(home.resolve("pom.xml"), "");
        for (String module : MODULES) {
            Files.createDirectories(home.resolve(module).resolve("src/main"));
            Files.writeString(home.resolve(module).resolve("pom.xml"), "");
        }
        Files.createDirectories(home.resolve("scenarios/src/guests"));
        Files.createDirectories(home.resolve("template/src"));
        Files.writeString(home.resolve("template/pom.xml"), "");
        Files.writeString(home.resolve("template/build.gradle.kts"), "");
        Files.writeString(Files.createDirectory(temporary.resolve("repository")).resolve("some.jar"), "a library");
        script("java", "echo \"$@\"; echo \"$LC_ALL\"");
        script("mvn", """
                for a; do case $a in -Dmdep.outputFile=*) list=${a#*=};; esac; done
                mkdir -p {kvstore/cli,scenarios,scenarios/lab}/target
                store=$PWD/raft/target/classes:TEMPORARY/repository/some.jar
                echo "$store" >"kvstore/cli/$list"
                echo "$store:$PWD/sim/target/classes" >"scenarios/$list"
                echo "$PWD/scenarios/target/classes:$store:$PWD/sim/target/classes" >"scenarios/lab/$list"
                case "$*" in *:ariadne-tour*) echo "$PWD/sim/target/classes" >"scenarios/tour/$list";; esac
                echo built >>TEMPORARY/builds""".replace("TEMPORARY", temporary.toString()));
    }

    private void script(String name, String text) throws IOException {
        Path bin = Files.createDirectories(temporary.resolve("bin"));
        Path script = Files.writeString(bin.resolve(name), "#!/bin/bash\n" + text + "\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void build_needs_no_maven_repository_and_can_be_moved() throws Exception {
        String built = run("node");
        assertThat(built)
                .contains(" node --id 1")
                .contains(home + "/scenarios/target/lib/some.jar")
                .doesNotContain("/repository/");
        assertThat(home.resolve("scenarios/target/lib/some.jar")).hasContent("a library");
        Path moved = temporary.resolve("moved");
        Files.move(home, moved);
        home = moved;
        assertThat(run("node")).isEqualTo(built.replace("/built/", "/moved/"));
        assertThat(temporary.resolve("builds")).hasContent("built");
    }

    @Test
    void only_the_commands_of_the_store_run_without_the_simulator() throws Exception {
        for (String command : List.of("node", "backup", "restore", "wal", "snapshot")) {
            assertThat(run(command)).contains(StoreMain.class.getName()).doesNotContain("/sim/");
        }
        assertThat(run("fuzz")).contains(Main.class.getName(), "/sim/");
    }

    @Test
    void the_commands_of_the_laboratory_and_the_help_get_its_classes() throws Exception {
        for (String command : List.of("bugs", "--help")) {
            assertThat(run(command)).contains(home + "/scenarios/lab/target/classes:");
        }
    }

    @Test
    void tour_uses_its_own_build_until_the_whole_build_exists() throws Exception {
        assertThat(run("tour"))
                .contains(TourCommand.class.getName(), "/scenarios/tour/")
                .doesNotContain("/raft/");
        run("tour");
        assertThat(temporary.resolve("builds")).content().hasLineCount(1);
        run("fuzz");
        assertThat(run("tour")).contains(Main.class.getName(), "/raft/");
        assertThat(temporary.resolve("builds")).content().hasLineCount(2);
    }

    @Test
    void a_service_without_a_locale_can_name_any_file() throws Exception {
        assertThat(run("node")).endsWith("\nC.UTF-8\n");
    }

    /** Runs the launcher in the environment of a service, without a home directory or a locale. */
    private String run(String command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(home.resolve("ariadne").toString(), command, "--id", "1");
        builder.environment().clear();
        builder.environment().put("PATH", temporary.resolve("bin") + ":/usr/bin:/bin");
        builder.redirectError(ProcessBuilder.Redirect.DISCARD);
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).isZero();
        return said;
    }
}
