package postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static postgres.Jdbc.sql;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A client reads a row, an editor changes it, and the client reads it again and writes. Checks which writes count as lost updates. */
@NeedsPostgres
class MergeTest {
    private static final String SELECT = "select id, city, visits from owner where id = 1";

    private interface Write {
        void run(Connection connection) throws SQLException;
    }

    private static void afterEdit(Sim sim, Write write) {
        Postgres.on(sim, "db", Schema.sql("create table owner as select 1 as id, 'Oslo' as city, 5 as visits"));
        sim.client("writer", () -> {
            try (Connection connection = Jdbc.connect()) {
                sql(connection, SELECT);
                Thread.sleep(400);
                connection.setAutoCommit(false);
                write.run(connection);
                connection.commit();
            }
        });
        sim.client("editor", () -> {
            try (Connection connection = Jdbc.connect()) {
                Thread.sleep(200);
                sql(connection, "update owner set city = 'Rome', visits = visits + 1 where id = 1");
            }
        });
        sim.run();
        throw new AssertionError("the report is wanted");
    }

    private static void selectThen(Sim sim, String select, String assignments) {
        afterEdit(sim, connection -> {
            sql(connection, select);
            sql(connection, "update owner set " + assignments + " where id = 1");
        });
    }

    /** Sends both statements from one source line, as an ORM does. */
    private static void merge(Sim sim, String assignments) {
        afterEdit(sim, connection -> {
            for (String statement : List.of(SELECT, "update owner set " + assignments + " where id = 1")) {
                sql(connection, statement);
            }
        });
    }

    private static List<Cause> causes(String method) {
        List<Cause> all = new Runs(MergeTest.class, method).causes("the report is wanted");
        return all.stream()
                .filter(cause -> cause.kind() == Cause.Kind.LOST_UPDATE)
                .toList();
    }

    static void restoresText(Sim sim) {
        selectThen(sim, SELECT, "city = 'Oslo'");
    }

    @Test
    void a_write_that_restores_the_value_of_an_earlier_read_is_a_lost_update() {
        Cause cause = causes("restoresText").get(0);
        assertThat(cause.summary()).startsWith("Lost update of owner.city where id = 1");
        assertThat(String.join("\n", cause.lines()))
                .containsSubsequence(
                        "A read the row again at", "city=Oslo", "city = 'Rome'", "city=Rome", "city = 'Oslo'");
    }

    static void mergesStaleSum(Sim sim) {
        merge(sim, "visits = 15");
    }

    @Test
    void a_merge_loses_an_update_even_if_the_client_changed_the_stale_value() {
        assertThat(causes("mergesStaleSum").get(0).summary()).startsWith("Lost update of owner.visits");
    }

    static void mergesCurrentValues(Sim sim) {
        merge(sim, "city = 'Rome', visits = 6");
    }

    static void writesNewValues(Sim sim) {
        selectThen(sim, SELECT, "city = 'Bern', visits = 7");
    }

    static void decrements(Sim sim) {
        selectThen(sim, SELECT, "visits = 5");
    }

    static void revertsUnderLock(Sim sim) {
        selectThen(sim, SELECT + " for update", "city = 'Oslo'");
    }

    @Test
    void a_value_that_is_not_stale_is_not_a_lost_update() {
        assertThat(List.of("mergesCurrentValues", "writesNewValues", "decrements", "revertsUnderLock"))
                .allSatisfy(run -> assertThat(causes(run)).isEmpty());
    }
}
