package dev.ariadne.sim.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.hook.host.MachinePath;
import dev.ariadne.sim.hook.host.PathSyntax;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the paths that machines use on a Windows host. */
class MachinePathTest {
    private static final List<String> SAMPLES = List.of(
            "", "/", ".", "..", "a", "A", "ab", "/a", "/ab", "a/b", "/a/b/", "a//b", "/a/../b", "../a", "../../b",
            "/..", "./a/.", "a/..", "b/a/b", "a b?*:", "/a/b/c", "a\0");

    @BeforeAll
    static void installHooks() {
        Agent.install();
    }

    private static String outcome(Supplier<@Nullable Object> call) {
        try {
            return String.valueOf(call.get());
        } catch (RuntimeException e) {
            return e.getClass().getName();
        }
    }

    private static List<String> outcomes(Function<String, Path> parser) {
        List<BiFunction<Path, Path, @Nullable Object>> operations = List.of(
                (path, other) -> List.of(path, path.isAbsolute(), path.getNameCount(), path.hashCode()),
                (path, other) -> path.getRoot() + " " + path.getParent() + " " + path.getFileName(),
                (path, other) -> path.subpath(other.getNameCount(), path.getNameCount()),
                (path, other) -> path.getName(other.getNameCount()),
                (path, other) -> path.normalize(),
                (path, other) -> path.startsWith(other) + " " + path.endsWith(other) + " " + path.equals(other),
                (path, other) -> path.resolve(other.toString()) + " " + path.resolveSibling(other.toString()),
                (path, other) -> Integer.signum(path.compareTo(other)),
                Path::relativize);
        List<String> all = new ArrayList<>();
        for (String first : SAMPLES) {
            for (String second : SAMPLES) {
                for (var operation : operations) {
                    all.add("operation " + operations.indexOf(operation) + " on '" + first + "' and '" + second + "': "
                            + outcome(() -> operation.apply(parser.apply(first), parser.apply(second))));
                }
            }
        }
        return all;
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The reference is the JDK's path class for Linux.")
    void operations_have_the_results_of_linux() {
        List<String> differences = outcomes(text -> MachinePath.of(text));
        differences.removeAll(new HashSet<>(outcomes(Path::of)));
        assertThat(differences).isEmpty();
    }

    @Test
    void a_drive_becomes_a_top_level_directory() {
        assertThat(PathSyntax.onMachine("C:\\data\\a.txt")).isEqualTo("/C:/data/a.txt");
        assertThat(PathSyntax.onHost("/C:/data/a.txt")).isEqualTo("C:\\data\\a.txt");
        assertThat(PathSyntax.onHost(PathSyntax.onMachine("C:\\"))).isEqualTo("C:\\");
        assertThat(PathSyntax.onHost("/data/C:")).isEqualTo("/data/C:");
    }

    @Test
    void a_class_path_entry_has_no_colon_and_names_the_same_file() {
        String entry = PathSyntax.withoutColon("C:\\lib\\a.jar");
        assertThat(entry).doesNotContain(":");
        assertThat(PathSyntax.onMachine(entry)).isEqualTo("/C:/lib/a.jar");
    }
}
