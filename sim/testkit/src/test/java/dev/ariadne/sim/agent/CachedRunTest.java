package dev.ariadne.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.ProgramRun;
import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.agent.install.Attacher;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import programs.LibraryUsers;

/** Runs a seed that spends its time in a library, in JVMs that number their code sites and static slots differently. */
@Tag("live")
@Tag("rotated")
class CachedRunTest {
    @Test
    void a_seed_is_the_same_with_an_empty_a_full_a_corrupt_and_a_rejected_cache(@TempDir Path folder) throws Exception {
        String option = "-Dsim.cache=" + folder;
        CompletableFuture<String> concurrent = CompletableFuture.supplyAsync(() -> run(option));
        String expected = result(run(option));
        assertThat(result(concurrent.join())).isEqualTo(expected).contains("violation null", "LocalCache");
        List<Path> entries = entries(folder);
        assertThat(entries).hasSizeGreaterThan(500);

        assertThat(result(run(option, "-Dprelude=true"))).isEqualTo(expected);

        for (int i = 0; i < entries.size(); i += 2) {
            byte[] bytes = Files.readAllBytes(entries.get(i));
            bytes[bytes.length / 2] ^= 1;
            Files.write(entries.get(i), bytes);
        }
        assertThat(result(run(option))).isEqualTo(expected);

        Files.setAttribute(folder, "unix:mode", 0777);
        String rejected = run(option);
        assertThat(result(rejected)).isEqualTo(expected);
        assertThat(rejected).containsOnlyOnce("Ariadne runs without its class cache: other users can write to");
    }

    @Test
    void a_filled_cache_skips_only_the_loaded_classes_that_need_no_hooks(@TempDir Path folder) throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        String[] options = {"-Dsim.cache=" + folder.resolve("cache"), "-Djava.io.tmpdir=" + temporary};

        List<String> first = RealJvm.run(Retransformed.class, options).lines().toList();
        List<String> second = RealJvm.run(Retransformed.class, options).lines().toList();

        assertThat(first).contains("retransformed java/util/List", "retransformed java/util/Base64$Encoder");
        assertThat(second)
                .doesNotContain("retransformed java/util/List", "retransformed java/util/Base64$Encoder")
                .contains(
                        "retransformed java/util/ArrayList", // has hooks in its methods
                        "retransformed java/util/Base64$Decoder", // has yet to run its initializer
                        "retransformed org/junit/jupiter/api/io/CleanupMode");
        assertThat(temporary).as("the jars of killed JVMs").isEmptyDirectory();
    }

    /** Prints the classes that the agent's installation retransforms, and ends like a killed JVM. */
    static final class Retransformed {
        public static void main(String[] arguments) throws Exception {
            var unused = Base64.getEncoder();
            for (String name : List.of("java.util.Base64$Decoder", "org.junit.jupiter.api.io.CleanupMode")) {
                Class.forName(name, false, Retransformed.class.getClassLoader());
            }
            Method attach = Attacher.class.getDeclaredMethod("instrumentation");
            attach.setAccessible(true);
            ((Instrumentation) attach.invoke(null)).addTransformer(new Printer(), true);
            Agent.install();
            Runtime.getRuntime().halt(0);
        }
    }

    private static final class Printer implements ClassFileTransformer {
        @Override
        public byte @Nullable [] transform(
                ClassLoader loader, String type, @Nullable Class<?> redefined, ProtectionDomain domain, byte[] file) {
            if (redefined != null) {
                System.out.println("retransformed ".concat(type));
            }
            return null;
        }
    }

    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith("-0")).toList();
        }
    }

    private static String run(String... options) {
        return RealJvm.run(CachedRunTest.class, options);
    }

    private static String result(String output) {
        return output.substring(output.indexOf("result:"));
    }

    public static void main(String[] arguments) {
        if (Boolean.getBoolean("prelude")) {
            ProgramRun.of(LibraryUsers.Prelude.class);
        }
        Sim sim = ProgramRun.of(LibraryUsers.Program.class).sim();
        System.out.println("result: hash " + Plays.hash(sim) + ", violation " + sim.violation());
        System.out.println(Simulator.of(sim).schedule().coverage());
        List<String> sites = new ArrayList<>();
        for (int i = 0; CodeSite.at(i) != null; i++) {
            CodeSite site = CodeSite.at(i);
            if (site.name().contains(".LocalCache$Segment.")) {
                sites.add(site.name() + " " + site.frame() + " " + site.action());
            }
        }
        System.out.println(sites);
    }
}
