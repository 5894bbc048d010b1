package dev.ariadne.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import com.google.common.io.Resources;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import dev.ariadne.sim.Internal;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.Mixer;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Checks that every public type of the libraries is either listed in {@code api.txt} or marked {@code @Internal}. */
@AnalyzeClasses(
        packages = "dev.ariadne",
        importOptions = {DoNotIncludeTests.class, OwnMainClasses.class})
public class ApiTest {
    @ArchTest
    static void every_public_type_is_declared_or_internal(JavaClasses all) throws IOException {
        assertThat(Sets.difference(ApiRules.unmarkedTypes(libraries(all)), declared()))
                .as("Make these types package-private, mark them @Internal, or add them to api.txt")
                .isEmpty();
    }

    @ArchTest
    static void every_declared_type_is_public_and_not_internal(JavaClasses all) throws IOException {
        assertThat(Sets.difference(declared(), ApiRules.unmarkedTypes(libraries(all))))
                .as("api.txt lists these types, but they are missing, not public or @Internal")
                .isEmpty();
    }

    @ArchTest
    static void no_api_signature_exposes_an_internal_type(JavaClasses all) {
        assertThat(ApiRules.leaks(libraries(all)))
                .as("Mark these members @Internal, or add the exposed types to the API")
                .isEmpty();
    }

    @ArchTest
    static void the_rules_detect_unmarked_types_and_every_kind_of_leak(JavaClasses unused) throws Exception {
        JavaClasses samples = new ClassFileImporter()
                .importClasses(
                        ApiTest.class,
                        Leaky.class,
                        Hidden.class,
                        Hidden.Failure.class,
                        Mixer.class,
                        SimThread.class,
                        Class.forName(SimThread.class.getPackageName() + ".package-info"));

        assertThat(ApiRules.unmarkedTypes(samples)).containsExactly(ApiTest.class.getName());
        assertThat(ApiRules.leaks(samples))
                .map(leak -> leak.replaceAll("dev\\.ariadne\\.[a-z.]+(ApiTest\\$)?", ""))
                .containsExactlyInAnyOrder(
                        "Leaky exposes Mixer",
                        "Leaky.field exposes Hidden",
                        "Leaky.generic() exposes Mixer",
                        "Leaky.fromInternalPackage(SimThread) exposes SimThread",
                        "Leaky.throwing() exposes Hidden$Failure");
    }

    /** Omits the application {@code scenarios}, and the classes that the Clojure compiler generates. */
    private static List<JavaClass> libraries(JavaClasses all) {
        return all.stream()
                .filter(type -> !type.getName().matches("dev\\.ariadne\\.(scenarios|checker\\.(knossos|elle))\\..*"))
                .toList();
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

        protected abstract void fromInternalPackage(SimThread thread);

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
