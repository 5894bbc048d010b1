package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.Patterns;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@NeedsPostgres
class LostCommitResponseTest {
    @SimTest(seeds = 1)
    void fault_loses_the_responses_of_a_few_commits_until_it_ends(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.sql("create table step (number int)"));
        Runnable onEffect = () -> {};
        db.lostCommitResponse().begin(onEffect);
        List<Integer> lost = sim.call(LostCommitResponseTest::commit40Times);
        db.lostCommitResponse().end(onEffect);

        assertThat(lost).hasSizeBetween(4, 12);
        assertThat(lost.get(0)).isLessThanOrEqualTo(2);
        assertThat(sim.call(LostCommitResponseTest::commit40Times)).isEmpty();
        assertThat(db.queryLong("select count(*) from step")).isEqualTo(80);
    }

    /** Returns the numbers of the commits that threw an exception. */
    private static List<Integer> commit40Times() throws SQLException {
        List<Integer> lost = new ArrayList<>();
        Connection connection = Jdbc.connect();
        for (int number = 1; number <= 40; number++) {
            try {
                connection.createStatement().execute("insert into step values (" + number + ")");
            } catch (SQLException e) {
                lost.add(number);
                connection = Jdbc.connect();
            }
        }
        return lost;
    }

    @SimTest(seeds = 1)
    void fault_hits_the_commit_of_a_prepared_transaction_and_not_its_preparation(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.sql("create table step (number int)"))
                .setting("max_prepared_transactions", 1);
        db.lostCommitResponse().begin(() -> {});
        int lost = sim.call(() -> {
            int failures = 0;
            for (int i = 0; i < 2; i++) {
                try (Connection first = Jdbc.connect();
                        Connection second = Jdbc.connect()) {
                    first.createStatement().execute("begin; insert into step values (1); prepare transaction 'a'");
                    try {
                        second.createStatement().execute("commit prepared 'a'");
                    } catch (SQLException e) {
                        failures++;
                    }
                }
            }
            return failures;
        });

        assertThat(lost).isPositive();
        assertThat(db.queryLong("select count(*) from step")).isEqualTo(2);
    }

    static void retryWithFewerWrites(Sim sim) {
        Postgres db =
                Postgres.on(sim, "db", Schema.sql("create table charge (id text); create table paid (id text unique)"));
        db.lostCommitResponse().begin(() -> {});
        sim.client("shop", client -> {
            client.retry(() -> pay("1-1"));
            client.retry(() -> pay("1-2"));
        });
        sim.run();
        assertThat(db.queryColumn("select id from charge")).containsExactlyInAnyOrder("1-1", "1-2");
    }

    private static void pay(String id) throws SQLException {
        try (Connection connection = Jdbc.connect()) {
            connection.setAutoCommit(false);
            Jdbc.sql(connection, "insert into charge values (?)", id);
            Jdbc.sql(connection, "insert into paid values (?) on conflict do nothing", id);
            connection.commit();
        }
    }

    @Test
    void retry_that_repeats_only_some_writes_is_recognized() {
        Chronicle chronicle = new Chronicle();
        new Runs(LostCommitResponseTest.class, "retryWithFewerWrites").seed(1, new Trace(chronicle));

        assertThat(Patterns.of(chronicle).get(0).summary()).endsWith("and a retry committed the writes again.");
    }
}
