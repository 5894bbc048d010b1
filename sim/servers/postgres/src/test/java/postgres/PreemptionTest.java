package postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static postgres.Jdbc.connect;
import static postgres.Jdbc.sql;
import static postgres.Jdbc.state;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.sql.Connection;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;

/** Tests that the requests of two sessions overlap. */
@NeedsPostgres
@Tag("rotated")
class PreemptionTest {
    private static final int ROUNDS = 30;
    private static final String TRANSFER =
            "update account set n = n - 1 where id = %d; update account set n = n + 1 where id = %d";
    private static final Schema SCHEMA = Schema.sql("""
            create table member (id int);
            create table account as select id, 0 as n from generate_series(1, 2) id
            """);

    /** Sends both requests at once in each round, and returns their SQLSTATEs. The character # stands for the number of the round. */
    private static Set<String> race(Sim sim, String first, String second) {
        return sim.call(() -> {
            CyclicBarrier start = new CyclicBarrier(2);
            FutureTask<Set<String>> other = new FutureTask<>(session(second, start));
            new Thread(other).start();
            Set<String> states = session(first, start).call();
            states.addAll(other.get());
            return states;
        });
    }

    private static Callable<Set<String>> session(String request, CyclicBarrier start) {
        return () -> {
            Set<String> states = new TreeSet<>();
            Connection connection = connect();
            for (int round = 0; round < ROUNDS; round++) {
                start.await();
                states.add(state(connection, request.replace("#", "" + round)));
            }
            return states;
        };
    }

    @SimTest(seeds = 1)
    void batches_deadlock_only_in_opposite_orders(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        assertThat(race(sim, TRANSFER.formatted(1, 2), TRANSFER.formatted(1, 2)))
                .containsExactly("ok");
        assertThat(race(sim, TRANSFER.formatted(1, 2), TRANSFER.formatted(2, 1)))
                .containsExactly("40P01", "ok");
        assertThat(db.queryLong("select sum(n) from account")).isZero();
    }

    @SimTest(seeds = 1)
    void two_statements_can_both_pass_their_own_check(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        String insert = "insert into member select # where not exists (select from member where id = #)";
        assertThat(race(sim, insert, insert)).containsExactly("ok");
        assertThat(db.queryLong("select count(*) from member")).isGreaterThan(ROUNDS);

        String create = "create table if not exists t# (id int)";
        // Depending on when the other session commits, a real server also reports a duplicate type or table.
        assertThat(race(sim, create, create)).contains("23505", "ok").isSubsetOf("23505", "42710", "42P07", "ok");
    }

    /** Starts a client that updates a row in a loop, and returns while the client's backend is preempted. */
    private static void awaitPreemptedUpdate(Sim sim, Postgres db) {
        sim.awaitReady();
        sim.server("writer", () -> {
            Connection connection = connect();
            while (state(connection, "update account set n = n + 1 where id = 1")
                    .equals("ok")) {}
            Thread.sleep(60_000);
        });
        while (db.queryLong("select count(*) from pg_locks where locktype = 'transactionid'") == 0) {
            sim.runFor(Duration.ofNanos(500_000));
        }
    }

    @SimTest(seeds = 1)
    @InFallback
    void statement_of_the_test_gets_the_lock_of_a_preempted_session(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        awaitPreemptedUpdate(sim, db);
        long committed = db.queryLong("select n from account where id = 1");
        assertThat(db.queryLong("select n from account where id = 1 for update"))
                .isEqualTo(committed + 1);
    }

    @SimTest(seeds = 1)
    @InFallback
    void crash_before_the_commit_rolls_the_statement_back(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        awaitPreemptedUpdate(sim, db);
        long committed = db.queryLong("select n from account where id = 1");
        db.machine().kill();
        assertThat(db.queryLong("select n from account where id = 1")).isEqualTo(committed);
    }

    @SimTest(seeds = 1)
    void graceful_stop_ends_a_preempted_session(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        awaitPreemptedUpdate(sim, db);
        db.machine().stop();
        sim.runFor(Duration.ofSeconds(1));
        assertThat(db.machine().isUp()).isFalse();
        db.machine().start();
        assertThat(sim.call(() -> sql(connect(), "select count(*) from account")))
                .isEqualTo("2");
    }
}
