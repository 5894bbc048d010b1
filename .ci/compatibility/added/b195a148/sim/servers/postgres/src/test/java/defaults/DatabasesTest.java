package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import dev.ariadne.sim.workload.Workload;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;

/** These correct operations pass the release's check of effects. Later versions also read further databases, and follow every foreign key. */
@Tag("live")
class DatabasesTest {
    private static final String SCHEMA = """
            create table shelf (aisle int, place int, primary key (aisle, place));
            insert into shelf select i / 3, i % 3 from generate_series(0, 6) i;
            create table pallet (id serial primary key, code text unique);
            create table parcel (
                name text primary key,
                aisle int, place int, foreign key (aisle, place) references shelf,
                pallet text references pallet (code),
                seal text unique,
                previous_seal text references parcel (seal));
            insert into parcel values ('first', 0, 0, null, md5('first'), null);
            """;

    /** Parcels take the shelves in turn, share a pallet with their neighbours, and form a chain of seals. */
    @SimTest(seeds = 1)
    void foreign_keys_refer_to_the_rows_of_other_operations(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.sql(SCHEMA));
        String url = db.url();
        Workload load = sim.workload("app", (Workload.Setup) () -> {
                    Connection connection = connect(url);
                    return id -> execute(connection, """
                            select pg_advisory_xact_lock(1);
                            insert into pallet (code) select 'p' || count(*) / 2 from parcel on conflict do nothing;
                            insert into parcel
                                select '%1$s', count(*) %% 7 / 3, count(*) %% 7 %% 3, 'p' || count(*) / 2, md5('%1$s'),
                                    (select seal from parcel except select previous_seal from parcel)
                                from parcel
                                on conflict do nothing""".formatted(id));
                })
                .threads(1)
                .checkingEffects()
                .ignoring("pallet");
        sim.run();
        assertThat(db.queryColumn("select name from parcel")).containsAll(load.acknowledged());
    }

    /** Another program's database records every third request. Its administrator finally drops it, which fails if any session is still open. */
    @SimTest(seeds = 1, strict = true)
    void further_database_has_irregular_rows_and_is_dropped(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.sql("create table parcel (name text primary key)"));
        db.execute("create database identity");
        String url = db.url();
        String other = url.replace("/app", "/identity");
        sim.call(() -> executeOnce(other, "create table login (name text); create sequence requests"));
        Workload load = sim.workload("app", (Workload.Setup) () -> {
                    Connection connection = connect(url);
                    return id -> {
                        executeOnce(other, "insert into login select '" + id + "' where nextval('requests') % 3 = 0");
                        execute(connection, "insert into parcel values ('" + id + "') on conflict do nothing");
                    };
                })
                .threads(1)
                .checkingEffects();
        sim.run();
        sim.call(() -> executeOnce(url, "drop database identity"));
        assertThat(db.queryColumn("select name from parcel")).containsAll(load.acknowledged());
    }

    private static Connection connect(String url) throws SQLException {
        return DriverManager.getConnection(url + "?socketTimeout=30", "app", "");
    }

    private static boolean executeOnce(String url, String sql) throws SQLException {
        try (Connection connection = connect(url)) {
            return execute(connection, sql);
        }
    }

    private static boolean execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            return statement.execute(sql);
        }
    }
}
