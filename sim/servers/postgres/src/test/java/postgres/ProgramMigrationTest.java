package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.linux.server.MigrationProgram;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.RealInput;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsPostgres
@Tag("rotated")
class ProgramMigrationTest {
    public static final class Migrate {
        public static void main(String[] arguments) throws SQLException {
            Jdbc.sql(Jdbc.connect(), "create table " + System.getenv("TABLE") + " as select " + arguments[0]);
        }
    }

    private static JavaProgram creating(String table) {
        return JavaProgram.of(Migrate.class).withEnvironment("TABLE", table);
    }

    @SimTest(seeds = 1)
    void program_runs_with_its_settings_which_also_identify_its_result(Sim sim) {
        Postgres.on(sim, "db", Schema.migration(creating("a"), "7"));
        assertThat(sim.call(() -> Jdbc.sql(Jdbc.connect(), "select * from a"))).isEqualTo("7");
        assertThat(MigrationProgram.of(creating("a")))
                .isEqualTo(MigrationProgram.of(creating("a")))
                .isNotEqualTo(MigrationProgram.of(creating("b")));
    }

    /** Saved effects are valid only for as long as these inputs are unchanged. */
    @Test
    @InFallback
    void files_of_a_migration_are_inputs_of_a_run_in_the_fallback_mode(@TempDir Path folder) throws IOException {
        Path script = Files.writeString(folder.resolve("V1.sql"), "");
        Simulation test = sim -> {
            Postgres.on(sim, "db", Schema.migration(creating("a").withFiles(script), "7"));
            sim.awaitReady();
        };
        Sim run = Sim.play(test, 1, Budget.USUAL, new Trace());

        assertThat(run.violation()).isNull();
        assertThat(Simulator.of(run).inputs()).extracting(RealInput::path).contains(script);
    }
}
