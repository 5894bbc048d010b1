package programs;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Shrinker;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.stream.LongStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeploymentTest {
    private static final Budget BUDGET =
            new Budget(1_000_000, Duration.ofMinutes(10).toNanos());
    private static final Faults CRASHES = Faults.of(CRASH).during(Duration.ofSeconds(1));

    @TempDir
    Path folder;

    /** Migrates its data, and prints the version that a library contains. System properties plant the bugs. */
    public static final class Store {
        public static void main(String[] arguments) throws Exception {
            String version;
            try (InputStream in = Store.class.getResourceAsStream("/version")) {
                version = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
            Thread.sleep(3_000);
            if (Boolean.getBoolean("unrepeatable") && !Files.exists(Path.of("/migrated"))) {
                Files.createDirectory(Path.of("/table"));
                Files.writeString(Path.of("/migrated"), "");
            }
            if (Boolean.getBoolean("strict") && version.equals("1") && Files.exists(Path.of("/format2"))) {
                throw new IOException("unknown format");
            }
            Files.writeString(Path.of("/format" + version), "");
            try {
                System.out.println(Class.forName("org.junit.jupiter.api.Test"));
            } catch (ClassNotFoundException e) {
                System.out.println("ready " + version + " " + String.join(" ", arguments));
            }
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    private Path jar(String name, String manifest, String entry, byte[] bytes) throws IOException {
        Path jar = folder.resolve(name);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
            out.write(("Manifest-Version: 1.0\n" + manifest).getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry(entry));
            out.write(bytes);
        }
        return jar;
    }

    private JavaProgram store(String name, String version) throws IOException {
        jar(name + " data.jar", "", "version", version.getBytes(StandardCharsets.UTF_8));
        jar(name + "-lib.jar", "Class-Path: missing.jar " + name + "%20data.jar\n", "empty", new byte[0]);
        String file = "programs/DeploymentTest$Store.class";
        try (InputStream in = getClass().getResourceAsStream("/" + file)) {
            String manifest = "Main-Class: programs.DeploymentTest$Store\nClass-Path: " + name + "-lib.jar\n";
            return JavaProgram.jar(jar(name + ".jar", manifest, file, in.readAllBytes()));
        }
    }

    private static Sim play(Simulation test, long seed) {
        return Sim.play(test, seed, BUDGET, new Trace());
    }

    private static Plan shrunkFailure(Simulation test) {
        Sim failed = LongStream.rangeClosed(1, 6)
                .mapToObj(seed -> play(test, seed))
                .filter(sim -> sim.violation() != null)
                .findFirst()
                .orElseThrow();
        assertThat(failed.violation().detail()).contains("cannot restart");
        return Shrinker.shrink(
                failed.plan(), plan -> Sim.play(test, plan, BUDGET, new Trace()).violation() != null, 50);
    }

    @Test
    void machine_restarts_with_another_jar_and_a_rebuilt_jar_is_reloaded() throws IOException {
        JavaProgram first = store("a", "1");
        for (String version : List.of("2", "33")) {
            JavaProgram second = store("b", version);
            Simulation test = sim -> {
                Machine server = sim.server("store", first, "x").readyOnLog("ready");
                sim.awaitReady();
                server.restartWith(second);
                sim.awaitReady();
                assertThat(server.log().lines()).containsExactly("ready 1 x", "ready " + version + " x");
                assertThat(server.list("/")).contains("format1", "format" + version);
            };
            assertThat(play(test, 1).violation()).isNull();
        }
    }

    @Test
    void bad_jar_is_rejected_with_its_cause() throws IOException {
        assertThat(rejection(folder.resolve("none.jar"))).contains("none.jar does not exist");
        assertThat(rejection(Files.writeString(folder.resolve("text"), "x"))).contains("is not a jar");
        assertThat(rejection(jar("lib.jar", "", "x", new byte[0]))).contains("has no Main-Class");
    }

    private static String rejection(Path jar) {
        return play(sim -> sim.server("store", JavaProgram.jar(jar)), 1)
                .violation()
                .detail();
    }

    @Test
    void unrepeatable_migration_is_found_and_shrunk_to_one_crash() throws IOException {
        JavaProgram program = store("a", "1").withProperty("unrepeatable", "true");
        Plan plan = shrunkFailure(sim -> {
            sim.server("store", program).readyOnLog("ready");
            sim.run(CRASHES.duringStartup());
        });
        assertThat(plan.faults()).singleElement().matches(line -> line.fault() instanceof Fault.AtStep);
    }

    @Test
    void incompatible_format_is_found_and_shrunk_to_one_upgrade_and_its_rollback() throws IOException {
        JavaProgram first = store("a", "1").withProperty("strict", "true");
        JavaProgram second = store("b", "2");
        Plan plan = shrunkFailure(sim -> {
            Cluster cluster = sim.cluster("store", 3, first).readyOnLog("ready");
            sim.run(Faults.of().during(Duration.ofSeconds(1)).rollingUpgradeAndRollback(cluster.machines(), second));
        });
        assertThat(plan.faults()).hasSize(2).allMatch(line -> line.fault() instanceof Fault.Deploy);
    }

    @Test
    void gap_of_a_rolling_upgrade_begins_when_the_slow_server_is_ready() throws IOException {
        JavaProgram first = store("a", "1");
        JavaProgram second = store("b", "2");
        Simulation test = sim -> {
            Cluster cluster = sim.cluster("store", 2, first).readyOnLog("ready");
            sim.run(Faults.of().during(Duration.ofSeconds(10)).rollingUpgrade(cluster.machines(), second));
        };
        var lines = play(test, 1).plan().faults();
        Fault.Deploy deploy = (Fault.Deploy) lines.get(0).fault();
        long readyNanos =
                lines.get(0).at() + deploy.downNanos() + Duration.ofSeconds(3).toNanos();
        assertThat(deploy.gapNanos()).isGreaterThan(Duration.ofMillis(50).toNanos());
        assertThat(lines.get(1).at()).isGreaterThanOrEqualTo(readyNanos + deploy.gapNanos());
    }

    @Test
    void correct_cluster_is_upgraded_under_crashes_and_its_plan_replays_exactly() throws IOException {
        JavaProgram first = store("a", "1");
        JavaProgram second = store("b", "2");
        Simulation test = sim -> {
            Cluster cluster = sim.cluster("store", 3, first).readyOnLog("ready");
            sim.run(CRASHES.during(Duration.ofSeconds(20)).duringStartup().rollingUpgrade(cluster.machines(), second));
            cluster.machines().forEach(server -> assertThat(server.log()).endsWith("ready 2 \n"));
        };
        for (long seed = 1; seed <= 4; seed++) {
            Sim run = play(test, seed);
            assertThat(run.violation()).isNull();
            assertThat(run.faultCounts()).containsEntry("upgrade", 3L);
            Sim replay = Sim.play(test, PlanText.read(PlanText.write(run.plan())), BUDGET, new Trace());
            assertThat(replay.world().trace().hash())
                    .isEqualTo(run.world().trace().hash());
        }
    }
}
