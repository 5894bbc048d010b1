package io.agroal;

import static io.agroal.api.configuration.AgroalConnectionPoolConfiguration.ConnectionValidator.defaultValidator;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionSynchronizationRegistryImple;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import dev.ariadne.sim.workload.Workload;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.exceptionsorter.PostgreSQLExceptionSorter;
import io.agroal.narayana.NarayanaTransactionIntegration;
import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jboss.tm.XAResourceRecovery;
import org.jboss.tm.XAResourceRecoveryRegistry;
import org.postgresql.xa.PGXADataSource;

class XaDataSourceTest {
    private static final Schema SCHEMA = Schema.sql("create table entry (id text)");

    @SimTest(strict = true)
    void transactions_and_recovery_scans_survive_faults(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        Workload workload = sim.workload("app", () -> {
                    Application app = new Application();
                    AgroalDataSource source = app.open(db.url(), true);
                    return id -> {
                        app.scan();
                        app.insert(source, id, true);
                        app.insert(source, "rolled back", false);
                    };
                })
                .probeCapacity();
        sim.run(Faults.usual());
        assertThat(db.queryColumn("select id from entry"))
                .as("committed rows")
                .containsAll(workload.acknowledged())
                .doesNotContain("rolled back");
    }

    @SimTest(strict = true)
    void data_sources_are_registered_until_they_close(Sim sim) {
        Postgres db = Postgres.on(sim, "db", SCHEMA);
        sim.workload("app", () -> {
                    new Application(); // Starts Narayana before the threads use it.
                    return id -> {
                        Application app = new Application();
                        try (AgroalDataSource source = app.open(db.url(), id.hashCode() % 2 == 0)) {
                            assertThat(app.recoveries)
                                    .as("registrations of an open data source")
                                    .hasSize(1);
                            app.insert(source, id, true);
                            app.scan();
                        }
                        assertThat(app.recoveries)
                                .as("registrations of a closed data source")
                                .isEmpty();
                    };
                })
                .threads(3)
                .every(ofSeconds(3));
        sim.run();
    }

    private static final class Application implements XAResourceRecoveryRegistry {
        final List<XAResourceRecovery> recoveries = new CopyOnWriteArrayList<>();
        final Lock scanning = new ReentrantLock();
        final TransactionManager manager = com.arjuna.ats.jta.TransactionManager.transactionManager();

        AgroalDataSource open(String url, boolean poolRecovery) throws SQLException {
            var configuration = new AgroalDataSourceConfigurationSupplier();
            configuration
                    .connectionPoolConfiguration()
                    .maxSize(3)
                    .acquisitionTimeout(ofSeconds(5))
                    .connectionValidator(defaultValidator())
                    .validationTimeout(ofSeconds(5))
                    .exceptionSorter(new PostgreSQLExceptionSorter())
                    .transactionIntegration(new NarayanaTransactionIntegration(
                            manager, new TransactionSynchronizationRegistryImple(), "db", false, this))
                    .connectionFactoryConfiguration()
                    .connectionProviderClass(PGXADataSource.class)
                    .jdbcUrl(url + "?user=app&socketTimeout=3&connectTimeout=3")
                    .poolRecovery(poolRecovery);
            return AgroalDataSource.from(configuration);
        }

        void insert(AgroalDataSource source, String id, boolean commit) throws Exception {
            manager.setTransactionTimeout(6);
            manager.begin();
            try (Connection connection = source.getConnection();
                    PreparedStatement insert = connection.prepareStatement("insert into entry values (?)")) {
                insert.setString(1, id);
                insert.executeUpdate();
            } catch (Exception e) {
                manager.rollback();
                throw e;
            }
            if (commit) {
                manager.commit();
            } else {
                manager.rollback();
            }
        }

        /** Scans for prepared transactions in one thread at a time, as a recovery manager does. */
        void scan() throws XAException {
            if (!scanning.tryLock()) {
                return;
            }
            try {
                for (XAResource resource : recoveries.get(0).getXAResources()) {
                    try {
                        assertThat(resource.recover(XAResource.TMSTARTRSCAN))
                                .as("prepared branches")
                                .isNullOrEmpty();
                    } finally {
                        resource.recover(XAResource.TMENDRSCAN);
                    }
                }
            } finally {
                scanning.unlock();
            }
        }

        @Override
        public void addXAResourceRecovery(XAResourceRecovery recovery) {
            recoveries.add(recovery);
        }

        @Override
        public void removeXAResourceRecovery(XAResourceRecovery recovery) {
            recoveries.remove(recovery);
        }
    }
}
