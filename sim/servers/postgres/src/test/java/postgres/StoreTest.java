package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.postgres.Postgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;

/** Tests the tables that the check of effects receives. */
@NeedsPostgres
class StoreTest {
    static List<String> tables(Sim sim, String store) {
        return Simulator.of(sim).effects().stores.get(store).tables().stream()
                .map(table -> table.name() + table.key() + table.references() + table.rows())
                .toList();
    }

    @SimTest(seeds = 1)
    void tables_have_their_keys_and_values_and_follow_all_changes(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        assertThat(tables(sim, "db")).isEmpty();
        db.execute("""
                create table flyway_schema_history (id int);
                create schema shop;
                create table shop."Order" ("Id" int primary key, t text) partition by hash ("Id");
                create table part partition of shop."Order" for values with (modulus 1, remainder 0);
                insert into shop."Order" values (10, '"a", (b\\)'), (9, ''), (11, null);
                create table item (a int references shop."Order", b int unique, c int references item (b), primary key (b, a));
                create table kinds (at timestamp, j jsonb, list text[], b bytea, u bytea, lob oid, flag bool);
                insert into kinds values ('2020-01-02 03:04', '{"a":1}', '{x,y}', '\\x006964ff',
                    '\\x000102030405060708090a0b0c0d0e0f', lo_from_bytea(0, 'große'), true)""");
        assertThat(tables(sim, "db"))
                .containsExactly(
                        "item[b, a]{a=shop.Order}[]",
                        "kinds[]{}[{at=2020-01-02T03:04:00, j={\"a\": 1}, list=[\"x\",\"y\"], b=<00>id<ff>,"
                                + " u=00010203-0405-0607-0809-0a0b0c0d0e0f, lob=große, flag=true}]",
                        "shop.Order[Id]{}[{Id=9, t=}, {Id=10, t=\"a\", (b\\)}, {Id=11}]");
        db.execute("insert into item values (9, 1)");
        assertThat(tables(sim, "db")).contains("item[b, a]{a=shop.Order}[{a=9, b=1}]");
        db.execute("alter table item rename b to z");
        assertThat(tables(sim, "db")).contains("item[z, a]{a=shop.Order}[{a=9, z=1}]");
        sim.awaitReady();
        db.machine().kill();
        db.machine().start();
        sim.awaitReady();
        db.execute("delete from item");
        assertThat(tables(sim, "db")).contains("item[z, a]{a=shop.Order}[]");
    }

    @SimTest(seeds = 1)
    void all_kinds_of_foreign_keys_are_read(Sim sim) {
        Postgres.on(sim, "db").execute("""
                create schema shop;
                create table shop.purchase (tenant int, id int, primary key (tenant, id)) partition by list (tenant);
                create table part partition of shop.purchase for values in (1);
                create table item (id int primary key, code text unique, next text references item (code), previous int references item,
                    t int, p int, q int, foreign key (p, t) references shop.purchase (id, tenant), foreign key (t, q) references part)""");
        assertThat(Simulator.of(sim).effects().stores.get("db").tables().get(0).foreignKeys())
                .map(key -> key.columns() + key.table() + key.targets())
                .containsExactlyInAnyOrder(
                        "[next]item[code]", "[p, t]shop.purchase[id, tenant]", "[t, q]shop.purchase[tenant, id]");
        sim.runFor(Duration.ofMillis(1));
    }

    private static void executeIn(Sim sim, String database, String sql) {
        sim.call(() -> {
            try (Connection db = DriverManager.getConnection("jdbc:postgresql://db/" + database, "app", "")) {
                return db.createStatement().execute(sql);
            }
        });
    }

    @SimTest(seeds = 1)
    void further_databases_are_read_and_remain_free_for_clients(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        db.execute("create table orders (id int)");
        db.execute("create database billing");
        executeIn(
                sim,
                "billing",
                "create table orders (id int primary key); create table line (o int references orders); insert into orders values (1)");
        executeIn(sim, "postgres", "create table job (id int)");
        assertThat(tables(sim, "db"))
                .containsExactly(
                        "orders[]{}[]",
                        "billing.line[]{o=billing.orders}[]",
                        "billing.orders[id]{}[{id=1}]",
                        "postgres.job[]{}[]");
        executeIn(sim, "app", "alter database billing rename to archive");
        assertThat(tables(sim, "db")).contains("archive.orders[id]{}[{id=1}]").hasSize(4);
    }
}
