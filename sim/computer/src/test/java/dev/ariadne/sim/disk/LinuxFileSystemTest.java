package dev.ariadne.sim.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.world.Draws;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The ext4 and XFS models. {@link RealFileSystemTest} compares them with the real file systems. */
class LinuxFileSystemTest {
    private static final String OLD = "open f a; write f 0 8192 o; fsync f; close f; ";
    private static final String OTHER_SYNC = "; open g other; write g 0 1 x; fsync g";
    private static final String REPLACE = "open f t; write f 0 8192 n; close f; rename t a";
    private static final int SEEDS = 40;

    private static Set<String> outcomes(DiskModel model, String script) {
        return outcomes(model, run -> run.run(script).losePower());
    }

    private static Set<String> outcomes(DiskModel model, Function<FileScript, String> experiment) {
        Set<String> outcomes = new TreeSet<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            outcomes.add(experiment.apply(new FileScript(model, seed)));
        }
        return outcomes;
    }

    /** The expected values were measured on real ext4 and XFS. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | open f a; write f 0 8192 n; close f             | ''      | a=      | a=
            true  | open f a; write f 8192 8192 n; close f          | a=8192o | a=8192o | a=8192o
            true  | open f a; write f 0 8192 n; close f             | a=8192o | a=8192o | a=8192o
            true  | reset f a; write f 0 8192 n; close f            | a=8192o | a=8192n | a=8192n
            true  | open f t; write f 0 8192 n; close f; rename t a | a=8192o | a=8192n | a=
            false | open f t; write f 0 8192 n; close f; rename t a | ''      | a=      | a=
            """)
    void an_unsynced_operation_has_only_the_real_outcome(
            boolean exists, String operation, String atOnce, String onExt4, String onXfs) {
        String script = (exists ? OLD : "") + operation;

        assertThat(outcomes(DiskModel.EXT4, script + "; sleep 1")).containsExactly(atOnce);
        assertThat(outcomes(DiskModel.XFS, script + "; sleep 1")).containsExactly(atOnce);
        assertThat(outcomes(DiskModel.EXT4, script + OTHER_SYNC)).containsExactly(onExt4 + " other=1x");
        assertThat(outcomes(DiskModel.XFS, script + OTHER_SYNC)).containsExactly(onXfs + " other=1x");
    }

    @ParameterizedTest
    @CsvSource({
        "EXT4, 4900, ''", "EXT4, 6100, a=", "EXT4, 34900, a=", "EXT4, 41100, a=100n",
        "XFS, 29900, ''", "XFS, 30100, a=", "XFS, 59900, a=", "XFS, 60100, a=100n"
    })
    void the_journal_and_the_flusher_run_on_timers(DiskModel model, long millis, String outcome) {
        assertThat(outcomes(model, "open f a; write f 0 100 n; sleep " + millis))
                .containsExactly(outcome);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXT4", "XFS"})
    void the_flusher_writes_even_the_newest_pages_of_a_file(DiskModel model) {
        String script = OLD + "open f a; write f 0 1 m; sleep 34000; write f 4096 4096 n; sleep ";

        assertThat(outcomes(model, script + 900)).containsExactly("a=8192o");
        assertThat(outcomes(model, script + 1100)).containsExactly("a=1m+4095o+4096n");
    }

    @ParameterizedTest
    @EnumSource(names = {"EXT4", "XFS"})
    void blocks_are_reordered_and_torn_while_the_device_writes_them(DiskModel model) {
        Set<String> outcomes = new TreeSet<>();
        FileScript run = new FileScript(model, 1).run(OLD + "open f a; write f 0 8192 n; fsync f");
        for (int trial = 0; trial < 200; trial++) {
            SimDisk fork = run.disk.fork();
            fork.crash(run.world.now() + 50_000, Crash.POWER_FAILURE, Draws.of(trial, "crash"));
            outcomes.add(FileScript.describe(fork));
        }

        assertThat(outcomes)
                .contains("a=8192o", "a=8192n", "a=4096o+4096n", "a=4096n+4096o")
                .anyMatch(outcome -> outcome.matches("a=(512|1024|1536|2048|2560|3072|3584)n.*"));
        assertThat(run.losePower()).as("the disk that was forked").isEqualTo("a=8192n");
    }

    @ParameterizedTest
    @EnumSource(names = {"EXT4", "XFS"})
    void an_append_is_atomic_if_the_power_fails_during_its_sync(DiskModel model) {
        assertThat(outcomes(model, run -> {
                    run.run(OLD + "open f a; write f 8192 20000 n; fsync f");
                    long time = run.world.draws("time").nextLong(run.world.now(), run.now());
                    return run.crash(time, Crash.POWER_FAILURE).losePower();
                }))
                .containsExactly("a=8192o", "a=8192o+20000n");
    }

    @Test
    void ext4_can_commit_a_length_before_its_data() {
        String append = "open f a; write f 0 100 o; fsync f; write f 100 50 n; syncdir .";

        assertThat(outcomes(DiskModel.EXT4, append)).containsExactly("a=100o+50_");
        assertThat(outcomes(DiskModel.XFS, append)).containsExactly("a=100o");
        assertThat(outcomes(DiskModel.EXT4, OLD + REPLACE + "; syncdir .")).containsExactly("a=8192_", "a=8192n");
    }

    @ParameterizedTest
    @EnumSource(names = {"EXT4", "XFS"})
    void fdatasync_of_an_overwrite_does_not_commit_the_journal(DiskModel model) {
        String script = OLD + "sleep 10; mkdir d; open f a; write f 0 8192 n; ";

        assertThat(outcomes(model, script + "fdatasync f")).containsExactly("a=8192n");
        assertThat(outcomes(model, script + "fsync f")).containsExactly("a=8192n d/");
    }

    @ParameterizedTest
    @EnumSource(names = {"EXT4", "XFS"})
    void a_killed_process_leaves_its_dirty_pages_to_the_kernel(DiskModel model) {
        String script = OLD + "open f a; write f 0 8192 n; kill";

        assertThat(outcomes(model, script)).containsExactly("a=8192o");
        assertThat(outcomes(model, script + "; idle")).containsExactly("a=8192n");
        assertThat(outcomes(model, script + "; open f a; fsync f")).containsExactly("a=8192n");
        assertThat(outcomes(model, OLD + "reset f a; write f 0 9 n; kill" + OTHER_SYNC))
                .containsExactly("a=9n other=1x");
    }

    @ParameterizedTest
    @CsvSource({"EXT4, 0, ''", "EXT4, 1000, a=9n", "XFS, 0, ''", "XFS, 1000, a=9n"})
    void the_kernel_finishes_a_sync_that_began_before_a_kill(DiskModel model, long nanos, String outcome) {
        FileScript run = new FileScript(model, 1).run("open f a; write f 0 9 n; fsync f");
        run.crash(run.world.now() + nanos, Crash.PROCESS_KILL);

        assertThat(run.run("wait").losePower()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXT4", "XFS"})
    void a_second_sync_does_not_write_the_pages_of_a_failed_one(DiskModel model) {
        FileScript run = new FileScript(model, 1).run(OLD + "open f a; write f 0 8192 n; wait");
        run.disk.faults().fail(DiskCall.SYNC, run.world.now(), run.now() + 1_000_000_000, 1);

        assertThatThrownBy(() -> run.run("fsync f")).isInstanceOf(UncheckedIOException.class);
        assertThat(FileScript.describe(run.disk)).isEqualTo("a=8192n");
        assertThat(run.run("write f 0 1 m; fsync f; idle").losePower()).isEqualTo("a=1m+4095n+4096o");
    }

    @ParameterizedTest
    @EnumSource(names = {"EXT4", "XFS"})
    void bit_rot_survives_a_power_loss(DiskModel model) {
        FileScript run = new FileScript(model, 1).run(OLD + "open f a; write f 8192 1 p; fsync f; wait; wait");
        assertThat(run.disk.rot(1, Draws.of(1, "rot"))).isOne();

        assertThat(run.losePower()).startsWith("a=").endsWith("+1p").isNotEqualTo("a=8192o+1p");
        assertThat(run.disk.damage()).hasSize(1);
        assertThat(FileScript.describe(run.disk.durableAt(run.now()))).isEqualTo("a=8192o+1p");
    }

    /** The model's page cache is a second copy of each file, so it must agree with what the program saw, wherever the process was killed. */
    @ParameterizedTest
    @EnumSource(names = {"EXT4", "XFS"})
    void everything_that_a_killed_process_wrote_becomes_durable_in_the_end(DiskModel model) {
        for (long seed = 1; seed <= 100; seed++) {
            FileScript run = new FileScript(model, seed).run(ScriptGenerator.generate(seed));
            run.crash(run.world.draws("time").nextLong(run.world.now(), run.now() + 1), Crash.PROCESS_KILL);
            String visible = FileScript.describe(run.disk);

            assertThat(run.run("idle").losePower()).as("script %s", seed).isEqualTo(visible);
            assertThat(run.disk.lostByPower()).isZero();
        }
    }

    @Test
    void other_rules_select_the_strict_model() {
        SimDisk disk = new FileScript(DiskModel.XFS, 1).run("mkdir d").disk;

        assertThatIllegalStateException().isThrownBy(() -> disk.use(DiskModel.EXT4));
        disk.follow(new DiskRules(false, DiskRules.JOURNALED.writebackNanos(), true));
        assertThat(disk.model()).isEqualTo(DiskModel.STRICT);
    }
}
