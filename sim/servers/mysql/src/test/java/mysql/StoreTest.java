package mysql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.WrongCommits;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.mysql.MySql;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the tables that the check of effects receives, and the commits that its report names. */
@Tag("rotated")
class StoreTest extends NeedsMySql {
    private static List<String> tables(Sim sim) {
        return Simulator.of(sim).effects().stores.get("db").tables().stream()
                .map(table -> table.name() + table.key() + table.references() + table.rows())
                .toList();
    }

    @SimTest(seeds = 1)
    void tables_have_their_keys_and_values_and_follow_all_changes(Sim sim) {
        MySql db = MySql.on(sim, "db");
        assertThat(tables(sim)).isEmpty();
        db.execute("""
                create table DATABASECHANGELOG (id int);
                create database shop;
                create table shop.`Order` (`key` int primary key, t text);
                insert into shop.`Order` values (10, 'große'), (9, null);
                create table item (a int, b int, primary key (b, a), foreign key (a) references shop.`Order` (`key`));
                create view items as select * from item;
                create table kinds (at datetime, j json, b blob, flag bit);
                insert into kinds values ('2020-01-02 03:04', '{"a": 1}', x'006964ff', 1)""");
        assertThat(tables(sim))
                .containsExactly(
                        "item[b, a]{a=shop.Order}[]",
                        "kinds[]{}[{at=2020-01-02T03:04:00, j={\"a\": 1}, b=<00>id<ff>, flag=1}]",
                        "shop.Order[key]{}[{key=9}, {key=10, t=große}]");
        db.execute("alter table item add c int; insert into item values (9, 1, 2)");
        assertThat(tables(sim)).contains("item[b, a]{a=shop.Order}[{a=9, b=1, c=2}]");
        db.execute("create table shop.part (x int, y int, foreign key (y, x) references app.item (b, a))");
        assertThat(Simulator.of(sim).effects().stores.get("db").tables().stream()
                        .flatMap(table -> table.foreignKeys().stream()))
                .map(key -> key.columns() + key.table() + key.targets())
                .containsExactly("[y, x]item[b, a]");
    }

    public static final class Shop {
        private Shop() {}

        public static void main(String[] arguments) throws Exception {
            Connection connection =
                    DriverManager.getConnection("jdbc:mysql://db/app?useServerPrepStmts=true", "app", "");
            connection.setAutoCommit(false);
            PreparedStatement insert = connection.prepareStatement("insert into `payment` values (?)");
            for (String request : List.of("user-1", "user-10")) {
                insert.setString(1, request);
                insert.execute();
                connection.rollback();
                insert.execute();
                connection.commit();
            }
            System.out.println("done");
            Thread.sleep(60_000);
        }
    }

    @Test
    void report_names_the_commit_of_a_prepared_statement() {
        Simulation simulation = sim -> {
            MySql.on(sim, "db").execute("create table payment (request text)");
            sim.server("shop", Shop.class).readyOnLog("done");
            sim.awaitReady();
            sim.world()
                    .trace()
                    .attach(new WrongData(
                            "wrong",
                            List.of("payment"),
                            List.of(),
                            List.of("user-1"),
                            List.of(),
                            0,
                            new WrongData.Parts(List.of(), List.of(), List.of())));
            sim.always("effects", false, () -> "wrong");
        };
        Chronicle run = new Chronicle();
        assertThat(Sim.play(simulation, 1, Budget.USUAL, new Trace(run))
                        .violation()
                        .detail())
                .isEqualTo("wrong");
        assertThat(WrongCommits.sections(run, true).get(0).lines())
                .map(line -> line.replaceAll("\\d+\\.\\d+ s|:\\d+", "").strip())
                .containsExactly(
                        "thread \"main\" of shop committed at StoreTest.java in main",
                        "insert into `payment` values (?)",
                        "at StoreTest.java in main");
    }
}
