package dev.ariadne.scenarios.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the launcher's build runs for other users and in other locations. Maven and Java are replaced by scripts
 * that print their arguments.
 */
class LauncherTest {
    private static final List<String> MODULES = List.of("raft", "kvstore", "sim/agent", "sim", "checker", "scenarios");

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
        Files.createDirectories(home.resolve("template/src"));
        Files.writeString(home.resolve("template/pom.xml"), "");
        Files.writeString(home.resolve("template/build.gradle.kts"), "");
        Files.writeString(Files.createDirectory(temporary.resolve("repository")).resolve("some.jar"), "a library");
        script("java", "echo \"$@\"; echo \"$LC_ALL\"");
        script(
                "mvn",
                "for a; do case $a in -Dmdep.outputFile=*) echo \"$PWD/raft/target/classes:" + temporary
                        + "/repository/some.jar\" >\"${a#*=}\";; esac; done; echo built >>" + temporary + "/builds");
    }

    private void script(String name, String text) throws IOException {
        Path bin = Files.createDirectories(temporary.resolve("bin"));
        Path script = Files.writeString(bin.resolve(name), "#!/bin/bash\n" + text + "\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void build_needs_no_maven_repository_and_can_be_moved() throws Exception {
        String built = run();
        assertThat(built)
                .contains(" node --id 1")
                .contains(home + "/scenarios/target/lib/some.jar")
                .doesNotContain("/repository/");
        assertThat(home.resolve("scenarios/target/lib/some.jar")).hasContent("a library");
        Path moved = temporary.resolve("moved");
        Files.move(home, moved);
        home = moved;
        assertThat(run()).isEqualTo(built.replace("/built/", "/moved/"));
        assertThat(temporary.resolve("builds")).hasContent("built");
    }

    @Test
    void a_service_without_a_locale_can_name_any_file() throws Exception {
        assertThat(run()).endsWith("\nC.UTF-8\n");
    }

    /** Runs the launcher in the environment of a service, without a home directory or a locale. */
    private String run() throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(home.resolve("ariadne").toString(), "node", "--id", "1");
        builder.environment().clear();
        builder.environment().put("PATH", temporary.resolve("bin") + ":/usr/bin:/bin");
        builder.redirectError(ProcessBuilder.Redirect.DISCARD);
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).isZero();
        return said;
    }
}
