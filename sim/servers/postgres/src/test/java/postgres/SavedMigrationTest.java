package postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same migration in several JVMs that share a cache. */
@NeedsPostgres
@Timeout(600)
@Tag("nightly")
class SavedMigrationTest {
    @TempDir
    Path cache;

    public static final class Migrate {
        public static void main(String[] arguments) throws SQLException {
            Jdbc.sql(Jdbc.connect(), "create table t as select current_setting('work_mem'), now(), random()");
        }
    }

    /** Prints the migrated row, and the hash of the run. */
    static final class Job {
        public static void main(String[] arguments) {
            Sim run = Runs.play(1, sim -> {
                Postgres db = Postgres.on(sim, "db", Schema.migration(Migrate.class));
                db.setting("work_mem", arguments[0]);
                System.out.println(db.query("select * from t"));
            });
            System.out.println(Runs.outcome(run) + " " + Runs.hash(run));
        }
    }

    @Test
    void later_job_gets_the_same_run_from_the_saved_result_unless_a_setting_differs() throws Exception {
        String fresh = job("5MB");
        Map<Path, Object> saved = savedResults();
        assertThat(fresh).contains("5MB", "passed");

        assertThat(job("5MB")).isEqualTo(fresh);
        assertThat(savedResults()).isEqualTo(saved);

        assertThat(job("6MB")).contains("6MB", "passed");
        assertThat(savedResults()).containsAllEntriesOf(saved).hasSize(saved.size() + 1);
    }

    private String job(String workMemory) throws IOException, InterruptedException {
        Process jvm = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-Dsim.postgres=" + System.getProperty("sim.postgres", ""),
                        "-Dsim.cache=" + cache,
                        Job.class.getName(),
                        workMemory)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);
        assertThat(jvm.waitFor()).isZero();
        return output;
    }

    /** Returns the index file of each saved data directory with its time, which changes if a job prepares that directory again. */
    private Map<Path, Object> savedResults() throws IOException {
        Map<Path, Object> times = new TreeMap<>();
        try (Stream<Path> files = Files.list(cache.resolve("rewritten/0000000000000001"))) {
            for (Path index :
                    files.filter(file -> file.toString().endsWith("-0")).toList()) {
                times.put(index, Files.getLastModifiedTime(index));
            }
        }
        return times;
    }
}
