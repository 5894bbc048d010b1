package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;

@NeedsPostgres
class LostCommitResponseTest {
    @SimTest(seeds = 1)
    void each_fault_loses_one_response_and_any_commit_of_a_request_can_be_hit(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.sql("create table step (number int)"));
        Set<Integer> hit = new TreeSet<>();
        for (int request = 0; request < 12; request++) {
            db.lostCommitResponse().begin(() -> {});
            int failed = sim.call(LostCommitResponseTest::commitUntilFailure);
            assertThat(db.queryLong("select count(*) from step")).isEqualTo(failed);
            db.execute("delete from step");
            hit.add(failed);
        }
        assertThat(hit).contains(1, 2).hasSizeGreaterThan(2);
    }

    /** Returns the number of the commit that threw an exception. */
    private static int commitUntilFailure() throws SQLException {
        try (Connection connection = Jdbc.connect()) {
            for (int number = 1; number <= 8; number++) {
                try {
                    connection.createStatement().execute("insert into step values (" + number + ")");
                } catch (SQLException e) {
                    return number;
                }
            }
        }
        throw new AssertionError("no response was lost");
    }
}
