package io.agroal.narayana;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration.ConnectionValidator;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.exceptionsorter.PostgreSQLExceptionSorter;
import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.postgresql.xa.PGXADataSource;

class XaTransactionTest {
    @SimTest(strict = true)
    void transactions_are_atomic_during_outages(Sim sim) {
        run(sim, false);
    }

    @SimTest(strict = true)
    void transactions_are_atomic_when_they_time_out(Sim sim) {
        run(sim, true);
    }

    private static void run(Sim sim, boolean slow) {
        Postgres db = Postgres.on(sim, "db", Schema.sql("create table entry (id text)"))
                .setting("idle_in_transaction_session_timeout", "20s");
        Set<String> committed = ConcurrentHashMap.newKeySet();
        Set<String> commitRequested = ConcurrentHashMap.newKeySet();
        var workload = sim.workload("app", () -> {
                    arjPropertyManager.getCoreEnvironmentBean().setNodeIdentifier("app");
                    arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
                    TransactionManager manager =
                            jtaPropertyManager.getJTAEnvironmentBean().getTransactionManager();
                    AgroalDataSource source = open(db.url(), manager);
                    Random random = new Random();
                    return id -> {
                        boolean expires = slow && random.nextInt(3) == 0;
                        manager.setTransactionTimeout(slow ? 1 : 3);
                        manager.begin();
                        long deadline = System.nanoTime() + SECONDS.toNanos(1);
                        try {
                            int slowStep = expires ? random.nextInt(4) : -1;
                            for (int row = 0; row < 2; row++) {
                                if (slowStep == 2 * row) sleepUntilNear(deadline, random);
                                try (Connection connection = source.getConnection();
                                        PreparedStatement insert =
                                                connection.prepareStatement("insert into entry values (?)")) {
                                    insert.setString(1, id);
                                    if (slowStep == 2 * row + 1) sleepUntilNear(deadline, random);
                                    insert.executeUpdate();
                                }
                            }
                            if (random.nextInt(4) != 0) {
                                commitRequested.add(id);
                                manager.commit();
                                committed.add(id);
                            }
                        } catch (SQLException | RollbackException | IllegalStateException e) {
                            if (!expires) throw e;
                        } finally {
                            if (manager.getTransaction() != null) manager.rollback();
                        }
                    };
                })
                .threads(3);
        if (slow) {
            workload.expecting(SQLException.class).expecting(RollbackException.class);
            sim.run();
        } else {
            workload.probeCapacity();
            sim.run(Faults.usual());
        }
        Set<String> stored = new HashSet<>(db.queryColumn("select distinct id from entry"));
        assertThat(committed.stream().filter(id -> !stored.contains(id)))
                .as("lost commits")
                .isEmpty();
        assertThat(stored.stream().filter(id -> !commitRequested.contains(id)))
                .as("rows that survived a rollback")
                .isEmpty();
        assertThat(db.queryColumn("select id from entry group by id having count(*) <> 2"))
                .as("partial transactions")
                .isEmpty();
    }

    private static void sleepUntilNear(long deadline, Random random) throws InterruptedException {
        MILLISECONDS.sleep((deadline - System.nanoTime()) / 1_000_000 + random.nextInt(-2, 3));
    }

    private static AgroalDataSource open(String url, TransactionManager manager) throws SQLException {
        var registry = jtaPropertyManager.getJTAEnvironmentBean().getTransactionSynchronizationRegistry();
        return AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(pool -> pool.maxSize(3)
                        .acquisitionTimeout(ofSeconds(5))
                        .maxLifetime(ofSeconds(20))
                        .validationTimeout(ofSeconds(2))
                        .connectionValidator(ConnectionValidator.defaultValidator())
                        .exceptionSorter(new PostgreSQLExceptionSorter())
                        .transactionIntegration(new NarayanaTransactionIntegration(manager, registry))
                        .connectionFactoryConfiguration(factory -> factory.connectionProviderClass(PGXADataSource.class)
                                .jdbcUrl(url + "?user=app&socketTimeout=5&connectTimeout=5"))));
    }
}
