package dev.ariadne.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the imports of the servers and the integrations. {@code ArchitectureTest} cannot, because they are not on its class path. */
class ServerImportsTest {
    @ParameterizedTest
    @CsvSource({"postgres, Postgres.java", "redis, Redis.java"})
    void only_the_public_class_uses_the_fallback(String server, String publicClass) throws IOException {
        Path root = Path.of("../sim/servers", server, "src/main/java/dev/ariadne/sim", server);

        assertThat(importers(root, "lockstep")).isEmpty();
        assertThat(importers(root, server + "\\.fallback")).containsExactly(root.resolve(publicClass));
        assertThat(importers(root.resolve("common"), "lockstep|" + server + "\\.(?!common)"))
                .isEmpty();
        assertThat(importers(root.resolve("fallback"), server + "\\.[A-Z]")).isEmpty();
    }

    /** Guava is on the class path of their builds and tests, but these modules contain no copy of it, and their users do not inherit it. */
    @ParameterizedTest
    @ValueSource(strings = {"linux", "servers", "integrations"})
    void main_code_does_not_use_guava(String folder) throws IOException {
        try (Stream<Path> files = Files.find(
                Path.of("../sim", folder),
                Integer.MAX_VALUE,
                (file, attributes) -> file.toString().matches(".*\\Wsrc\\Wmain\\W.*\\.java"))) {
            assertThat(files)
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(Files.readAllLines(file))
                            .filteredOn(line -> line.contains("com.google.common."))
                            .isEmpty());
        }
    }

    /** Returns the files of one package that import a matching part of the simulator. */
    private static List<Path> importers(Path folder, String names) throws IOException {
        Pattern line = Pattern.compile("import (static )?dev\\.ariadne\\.sim\\.(" + names + ")");
        List<Path> importers = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.java")) {
            for (Path file : files) {
                if (line.matcher(Files.readString(file)).find()) {
                    importers.add(file);
                }
            }
        }
        return importers;
    }
}
