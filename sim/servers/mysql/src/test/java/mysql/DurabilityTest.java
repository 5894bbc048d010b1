package mysql;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.mysql.MySql;
import dev.ariadne.sim.mysql.Schema;
import dev.ariadne.sim.nemesis.Faults;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Checks what MySQL's manual says about {@code innodb_flush_log_at_trx_commit} and {@code sync_binlog}. */
@Tag("nightly")
class DurabilityTest extends NeedsMySql {
    private static final String SCHEMA = "create table orders (id int primary key)";

    @SimTest(seeds = 2)
    void the_defaults_keep_every_acknowledged_commit(Sim sim) {
        assertThat(lostOrders(sim, MySql.on(sim, "db", Schema.sql(SCHEMA)), Faults.of(CRASH, POWER_LOSS, PARTITION)))
                .isEmpty();
    }

    @SimTest(seeds = 2, reachAll = true)
    void a_power_loss_loses_a_commit_if_the_logs_are_not_synced(Sim sim) {
        MySql db = MySql.on(sim, "db", Schema.sql(SCHEMA))
                .setting("innodb_flush_log_at_trx_commit", 2)
                .setting("sync_binlog", 0);
        sim.sometimes(
                "a commit is lost", !lostOrders(sim, db, Faults.of(POWER_LOSS)).isEmpty());
    }

    private static List<String> lostOrders(Sim sim, MySql db, Faults faults) {
        List<String> acknowledged = new ArrayList<>();
        sim.clients(2, client -> {
            for (int batch = 0; client.faultsAreActive(); batch++) {
                int first = 1_000_000 * client.id() + 10 * batch;
                client.attempt(() -> {
                    try (Connection connection = connect(db)) {
                        for (int id = first; id < first + 10; id++) {
                            connection.createStatement().execute("insert into orders values (" + id + ")");
                            acknowledged.add(Integer.toString(id));
                            Thread.sleep(50);
                        }
                    }
                });
            }
        });
        sim.run(faults.during(Duration.ofSeconds(6))
                .every(Duration.ofSeconds(2))
                .lasting(Duration.ofMillis(500)));
        assertThat(acknowledged).isNotEmpty();
        acknowledged.removeAll(db.queryColumn("select id from orders"));
        return acknowledged;
    }
}
