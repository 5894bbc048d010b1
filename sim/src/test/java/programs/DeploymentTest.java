package programs;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Shrinker;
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

class DeploymentTest {
    private static final Faults CRASHES = Faults.of(CRASH).during(Duration.ofSeconds(1));

    private final Path folder = JarFolder.create();
    private final JavaProgram first = store("a", "1");
    private final JavaProgram second = store("b", "2");

    DeploymentTest() throws IOException {}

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
        String manifest = "Main-Class: programs.DeploymentTest$Store\nClass-Path: " + name + "-lib.jar\n";
        byte[] file = ClassCases.file(Store.class.getName());
        return JavaProgram.jar(jar(name + ".jar", manifest, "programs/DeploymentTest$Store.class", file));
    }

    private static Plan shrunkFailure(Simulation test) {
        Sim failed = LongStream.rangeClosed(1, 6)
                .mapToObj(seed -> Plays.play(seed, test))
                .filter(sim -> sim.violation() != null)
                .findFirst()
                .orElseThrow();
        assertThat(failed.violation().detail()).contains("cannot restart");
        return Shrinker.shrink(
                Simulator.of(failed).plan(), plan -> Plays.replay(plan, test).violation() != null, 50);
    }

    @Test
    void machine_restarts_with_another_jar_and_a_rebuilt_jar_is_reloaded() throws IOException {
        for (String version : List.of("2", "33")) {
            JavaProgram rebuilt = store("b", version);
            Simulation test = sim -> {
                Machine server = sim.server("store", first, "x").readyOnLog("ready");
                sim.awaitReady();
                server.restartWith(rebuilt);
                sim.awaitReady();
                assertThat(server.log().lines()).containsExactly("ready 1 x", "ready " + version + " x");
                assertThat(server.list("/")).contains("format1", "format" + version);
            };
            assertThat(Plays.play(1, test).violation()).isNull();
        }
    }

    @Test
    void bad_jar_is_rejected_with_its_cause() throws IOException {
        assertThat(rejection(folder.resolve("none.jar")))
                .contains("none.jar does not exist", "mvn package -DskipTests")
                .doesNotContain("caused by");
        assertThat(rejection(Files.writeString(folder.resolve("text"), "x"))).contains("is not a jar");
        assertThat(rejection(jar("lib.jar", "", "x", new byte[0]))).contains("has no Main-Class");
    }

    private static String rejection(Path jar) {
        return Plays.play(1, sim -> sim.server("store", JavaProgram.jar(jar)))
                .violation()
                .detail();
    }

    @Test
    void unrepeatable_migration_is_found_and_shrunk_to_one_crash() {
        JavaProgram program = first.withProperty("unrepeatable", "true");
        Plan plan = shrunkFailure(sim -> {
            sim.server("store", program).readyOnLog("ready");
            sim.run(CRASHES.duringStartup());
        });
        assertThat(plan.faults()).singleElement().matches(line -> line.fault() instanceof Fault.AtStep);
    }

    @Test
    void incompatible_format_is_found_and_shrunk_to_one_upgrade_and_its_rollback() {
        JavaProgram strict = first.withProperty("strict", "true");
        Plan plan = shrunkFailure(sim -> {
            Cluster cluster = sim.cluster("store", 3, strict).readyOnLog("ready");
            sim.run(Faults.of().during(Duration.ofSeconds(1)).rollingUpgradeAndRollback(cluster.machines(), second));
        });
        assertThat(plan.faults()).hasSize(2).allMatch(line -> line.fault() instanceof Fault.Deploy);
    }

    @Test
    void gap_of_a_rolling_upgrade_begins_when_the_slow_server_is_ready() {
        Simulation test = sim -> {
            Cluster cluster = sim.cluster("store", 2, first).readyOnLog("ready");
            sim.run(Faults.of().during(Duration.ofSeconds(10)).rollingUpgrade(cluster.machines(), second));
        };
        var lines = Simulator.of(Plays.play(1, test)).plan().faults();
        Fault.Deploy deploy = (Fault.Deploy) lines.get(0).fault();
        long readyNanos =
                lines.get(0).at() + deploy.downNanos() + Duration.ofSeconds(3).toNanos();
        assertThat(deploy.gapNanos()).isGreaterThan(Duration.ofMillis(50).toNanos());
        assertThat(lines.get(1).at()).isGreaterThanOrEqualTo(readyNanos + deploy.gapNanos());
    }

    @Test
    void versions_overlap_even_if_the_faults_end_before_the_upgrade_begins() {
        Simulation test = sim -> {
            Cluster cluster = sim.cluster("store", 2, first).readyOnLog("ready");
            sim.run(Faults.of().during(Duration.ofMillis(1)).rollingUpgrade(cluster.machines(), second));
        };
        List<Duration> overlaps = LongStream.rangeClosed(1, 6)
                .mapToObj(seed -> Simulator.of(Plays.play(seed, test)).plan().faults())
                .map(lines -> Duration.ofNanos(lines.get(1).at()
                                - lines.get(0).at()
                                - ((Fault.Deploy) lines.get(0).fault()).downNanos())
                        .minusSeconds(3))
                .toList();
        assertThat(overlaps)
                .anyMatch(overlap -> overlap.toMillis() > 500)
                .anyMatch(overlap -> overlap.toMillis() < 500);
    }

    @Test
    void replay_fails_on_a_line_that_the_test_does_not_request() {
        Simulation crashes = sim -> {
            sim.server("store", first).readyOnLog("ready");
            sim.run(CRASHES);
        };
        Simulation deploys = sim -> {
            Machine server = sim.server("store", first).readyOnLog("ready");
            sim.run(CRASHES.duringStartup().rollingUpgrade(List.of(server), second));
        };
        assertUnusable(crashes, crashAtStep(1), "requests no faults during startup. Call Faults.duringStartup()");
        assertUnusable(crashes, deploy(1, 1, false), "has no rollout 1. Add it with Faults.rollingUpgrade");
        assertUnusable(sim -> Simulator.of(sim).faults(List.of()), deploy(1, 1, false), "has no rollout 1");
        assertUnusable(deploys, crashAtStep(7), "has no node 7. Name one of the nodes [1]");
        assertUnusable(deploys, deploy(2, 1, false), "has no rollout 2");
        assertUnusable(deploys, deploy(1, 7, false), "does not upgrade node 7. Name one of the nodes [1]");
        assertUnusable(deploys, deploy(1, 1, true), "requests no rollback. Call Faults.rollingUpgradeAndRollback");
    }

    @Test
    void failed_replay_keeps_its_failure_and_warns_about_the_unusable_line() {
        Sim replay = replay(sim -> assertThat(1).isEqualTo(2), deploy(1, 1, false));
        assertThat(replay.violation().detail()).contains("expected: 2");
        assertThat(replay.warnings()).singleElement().asString().contains("has no rollout 1");
    }

    @Test
    void upgrade_in_a_later_run_replays_after_explicit_faults() {
        Simulation test = sim -> {
            Cluster cluster = sim.cluster("store", 2, first).readyOnLog("ready");
            sim.run(CRASHES);
            Simulator.of(sim).faults(List.of());
            sim.run(Faults.of().during(Duration.ofSeconds(1)).rollingUpgrade(cluster.machines(), second));
        };
        Sim run = Plays.play(1, test);
        Sim replay = Plays.replay(Simulator.of(run).plan(), test);
        assertThat(replay.violation()).isNull();
        assertThat(Simulator.of(replay).faultCounts()).containsEntry("upgrade", 2L);
        assertThat(Plays.hash(replay)).isEqualTo(Plays.hash(run));
    }

    @Test
    void deployment_line_cannot_be_scheduled_directly() {
        Sim run = Plays.play(1, sim -> Simulator.of(sim).faults(List.of(new Plan.TimedFault(0, deploy(1, 1, false)))));
        assertThat(run.violation().detail()).contains("deploy rollout=1", "cannot be scheduled directly");
    }

    private static Fault deploy(int rollout, int node, boolean isBack) {
        return new Fault.Deploy(rollout, node, "b.jar", isBack, 0, 0);
    }

    private static Fault crashAtStep(int node) {
        return new Fault.AtStep(node, "request", 1, new Fault.Crash(node, Crash.PROCESS_KILL, 9));
    }

    private static Sim replay(Simulation test, Fault line) {
        Plan plan = Simulator.of(Plays.play(1, test)).plan().withFaults(List.of(new Plan.TimedFault(0, line)));
        return Plays.replay(plan, test);
    }

    private static void assertUnusable(Simulation test, Fault line, String causeAndRemedy) {
        Sim replay = replay(test, line);
        assertThat(replay.violation().check()).isEqualTo("Unusable plan");
        assertThat(replay.violation().detail()).contains(causeAndRemedy).endsWith(", or remove the line.");
    }

    @Test
    void correct_cluster_is_upgraded_under_crashes_and_its_plan_replays_exactly() throws IOException {
        Simulation test = sim -> {
            Cluster cluster = sim.cluster("store", 3, first).readyOnLog("ready");
            sim.run(CRASHES.during(Duration.ofSeconds(20)).duringStartup().rollingUpgrade(cluster.machines(), second));
            cluster.machines().forEach(server -> assertThat(server.log()).endsWith("ready 2 \n"));
        };
        for (long seed = 1; seed <= 4; seed++) {
            Sim run = Plays.play(seed, test);
            assertThat(run.violation()).isNull();
            assertThat(Simulator.of(run).faultCounts()).containsEntry("upgrade", 3L);
            Sim replay =
                    Plays.replay(PlanText.read(PlanText.write(Simulator.of(run).plan())), test);
            assertThat(Plays.hash(replay)).isEqualTo(Plays.hash(run));
        }
    }
}
