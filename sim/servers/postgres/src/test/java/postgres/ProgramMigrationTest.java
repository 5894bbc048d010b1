package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.linux.server.MigrationProgram;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.sql.SQLException;

@NeedsPostgres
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
}
