package dev.ariadne.scenarios.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.ariadne.sim.nemesis.FaultKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that a page imports each of Ariadne's types and fault kinds in the first example that uses it. */
class ShownImportsTest {
    /** The examples on these pages need not show imports. */
    private static final Set<String> EXEMPT =
            Set.of("README.md", "CONTRIBUTING.md", "event-driven.md", "raft.md", "raft-core.md", "http.md");

    /** The guide's register has classes of its own with these names. */
    private static final Set<String> REGISTER = Set.of("Client", "Message", "Replica");

    private static final Pattern LITERAL_OR_COMMENT = Pattern.compile("\"[^\"\n]*\"|//.*");
    private static final Pattern UNQUALIFIED_NAME = Pattern.compile("(?<![.\\w])[A-Z]\\w*");

    @Test
    void examples_show_their_imports() throws IOException {
        List<String> importable = Stream.concat(
                        Resources.readLines(Resources.getResource("api.txt"), UTF_8).stream()
                                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                                .map(line -> "dev.ariadne." + line.strip()),
                        Stream.of(FaultKind.values()).map(kind -> FaultKind.class.getName() + "." + kind))
                .toList();
        List<String> names =
                importable.stream().map(ShownImportsTest::simpleName).toList();
        for (Path page : DocumentedBlock.pages()) {
            Set<String> imported = new HashSet<>(page.endsWith("guide.md") ? REGISTER : Set.of());
            for (DocumentedBlock block : DocumentedBlock.of(page)) {
                if (block.language().equals("java") && !EXEMPT.contains(block.page())) {
                    assertThat(block.imports())
                            .as("imports of %s", block)
                            .filteredOn(name -> name.startsWith("dev.ariadne."))
                            .isSubsetOf(importable);
                    block.imports().forEach(name -> imported.add(simpleName(name)));
                    String code = LITERAL_OR_COMMENT.matcher(block.text()).replaceAll("");
                    assertThat(UNQUALIFIED_NAME
                                    .matcher(code)
                                    .results()
                                    .map(MatchResult::group)
                                    .filter(names::contains))
                            .as("names in %s", block)
                            .isSubsetOf(imported);
                }
            }
        }
    }

    private static String simpleName(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
