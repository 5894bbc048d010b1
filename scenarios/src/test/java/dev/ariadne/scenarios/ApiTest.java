package dev.ariadne.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Sets;
import com.google.common.io.Resources;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.wiring.NodeHost;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.world.Mixer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that every public type is either listed in {@code api.txt} or marked {@code @Internal}, and that the manual describes the
 * simulator's API. It reads the compiled classes of all shipped modules, including those that this module does not depend on.
 */
@Tag("live")
public class ApiTest {
    /** The Clojure compiler generates the classes in these packages. */
    private static final String GENERATED = "dev\\.ariadne\\.checker\\.(knossos|elle)\\..*";

    private static final Path TOP = Path.of(System.getProperty("ariadne.top"));

    private static List<JavaClass> types;
    private static List<Path> notBuilt;

    @BeforeAll
    static void importModules() throws IOException {
        List<Path> outputs = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(TOP.resolve("pom.xml")))
                .results()
                .map(module -> TOP.resolve(module.group(1)))
                .distinct()
                .filter(module -> !module.endsWith("lab")) // has no API, and is built after this module
                .filter(module -> Files.isDirectory(module.resolve("src/main/java")))
                .map(module -> module.resolve("target/classes/dev/ariadne"))
                .toList();
        notBuilt = outputs.stream().filter(Files::notExists).toList();
        types = new ClassFileImporter()
                .importPaths(outputs.stream().filter(Files::exists).toList()).stream()
                        .filter(type -> !type.getName().matches(GENERATED))
                        .toList();
        assertThat(types).anyMatch(type -> type.isEquivalentTo(Mixer.class));
    }

    @Test
    void every_public_type_is_declared_or_internal() throws IOException {
        assertThat(Sets.difference(ApiRules.unmarkedTypes(types), declared()))
                .as("Make these types package-private, mark them @Internal, or add them to api.txt")
                .isEmpty();
    }

    @Test
    void every_declared_type_is_public_and_not_internal() throws IOException {
        assumeTrue(notBuilt.isEmpty(), "this build omits " + notBuilt);
        assertThat(Sets.difference(declared(), ApiRules.unmarkedTypes(types)))
                .as("api.txt lists these types, but they are missing, not public or @Internal")
                .isEmpty();
    }

    @Test
    void no_api_signature_exposes_an_internal_type() {
        assertThat(ApiRules.leaks(types))
                .as("Mark these members @Internal, or add the exposed types to the API")
                .isEmpty();
    }

    @Test
    void the_example_of_the_raft_core_uses_only_the_api() {
        // The library is imported too, because a package's annotation is visible only then.
        JavaClasses imported = new ClassFileImporter().importPackages("raftcore", "dev.ariadne.raft");
        List<JavaClass> example = imported.stream()
                .filter(type -> type.getPackageName().equals("raftcore"))
                .toList();

        assertThat(example).map(JavaClass::getSimpleName).contains("RaftLoop");
        assertThat(ApiRules.internalsUsedBy(example)).isEmpty();
        assertThat(ApiRules.internalsUsedBy(List.of(imported.get(Replica.class))))
                .contains(NodeHost.class.getName());
    }

    @Test
    void the_rules_detect_unmarked_types_and_every_kind_of_leak() throws Exception {
        JavaClasses samples = new ClassFileImporter()
                .importClasses(
                        ApiTest.class,
                        Leaky.class,
                        Hidden.class,
                        Hidden.Failure.class,
                        Mixer.class,
                        Sentences.class,
                        Class.forName(Sentences.class.getPackageName() + ".package-info"));

        assertThat(ApiRules.unmarkedTypes(samples)).containsExactly(ApiTest.class.getName());
        assertThat(ApiRules.leaks(samples))
                .map(leak -> leak.replaceAll("dev\\.ariadne\\.[a-z.]+(ApiTest\\$)?", ""))
                .containsExactlyInAnyOrder(
                        "Leaky exposes Mixer",
                        "Leaky.field exposes Hidden",
                        "Leaky.generic() exposes Mixer",
                        "Leaky.fromInternalPackage(Sentences) exposes Sentences",
                        "Leaky.throwing() exposes Hidden$Failure");
    }

    @Test
    void the_manual_describes_every_type_of_the_simulator() throws IOException {
        List<JavaClass> simulator = types.stream()
                .filter(type -> type.getName().startsWith("dev.ariadne.sim."))
                .toList();
        assertThat(ApiRules.undocumentedTypes(simulator, manual()))
                .as("Describe these types in the manual, or mark them @Internal")
                .isEmpty();
    }

    @Test
    void the_reference_describes_every_method_of_sim() throws IOException {
        assertThat(ApiRules.undocumentedMethods(sim(), page("api.md")))
                .as("Describe these methods in api.md, or mark them @Internal")
                .isEmpty();
    }

    @Test
    void the_rules_detect_gaps_in_the_manual() {
        JavaClasses samples = new ClassFileImporter().importClasses(Sim.class, Budget.class, Mixer.class);
        assertThat(ApiRules.undocumentedTypes(samples, "`Sim` has a Budget, unlike `BudgetPlan`."))
                .containsExactly(Budget.class.getName());

        String page = "Call `sim.server(name)`. Set `-Dsim.seed`.";
        assertThat(ApiRules.undocumentedMethods(sim(), page))
                .contains("client", "seed")
                .doesNotContain("server");
    }

    private static JavaClass sim() {
        return types.stream()
                .filter(type -> type.isEquivalentTo(Sim.class))
                .findAny()
                .orElseThrow();
    }

    /** Returns the pages that the index lists before those about the store, the results and the internals. */
    private static String manual() throws IOException {
        String index = page("README.md");
        StringBuilder text = new StringBuilder();
        Matcher link = Pattern.compile("\\(([\\w-]+\\.md)").matcher(index.substring(0, index.indexOf("## Raft")));
        while (link.find()) {
            text.append(page(link.group(1)));
        }
        return text.toString();
    }

    private static String page(String name) throws IOException {
        return Files.readString(TOP.resolve("docs").resolve(name));
    }

    private static Set<String> declared() throws IOException {
        Set<String> names = new TreeSet<>();
        for (String line : Resources.readLines(Resources.getResource("api.txt"), UTF_8)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                names.add("dev.ariadne." + line.strip());
            }
        }
        return names;
    }

    /** An API type that exposes internal types in each possible way. */
    public abstract static class Leaky implements Supplier<Mixer> {
        public Hidden[] field;

        public abstract List<? extends Mixer> generic();

        protected abstract void fromInternalPackage(Sentences thread);

        public abstract void throwing() throws Hidden.Failure;

        @Internal
        public abstract Hidden marked();

        abstract Hidden packagePrivate();
    }

    @Internal
    public interface Hidden {
        Mixer mixer();

        final class Failure extends Exception {
            private static final long serialVersionUID = 1;
        }
    }
}
