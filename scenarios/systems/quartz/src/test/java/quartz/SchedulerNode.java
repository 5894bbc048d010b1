package quartz;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import org.quartz.JobExecutionContext;
import org.quartz.JobExecutionException;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.impl.StdSchedulerFactory;
import org.quartz.listeners.JobListenerSupport;
import org.quartz.utils.ConnectionProvider;
import org.quartz.utils.DBConnectionManager;

/**
 * An application with a clustered Quartz scheduler. The test configures it with system properties, which can override
 * any setting of Quartz.
 */
public final class SchedulerNode {
    public static void main(String[] arguments) throws Exception {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(arguments[0]);
        pool.setUsername("app");
        pool.setMaximumPoolSize(6);
        pool.setMinimumIdle(1);
        pool.setConnectionTimeout(3_000);
        pool.setInitializationFailTimeout(-1);
        DBConnectionManager.getInstance().addConnectionProvider("pool", new PoolProvider(pool));

        Scheduler scheduler = new StdSchedulerFactory(settings()).getScheduler();
        if (Boolean.getBoolean("audit")) {
            scheduler.getListenerManager().addJobListener(new AuditListener(pool));
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDown(scheduler)));
        while (!register(scheduler)) {
            Thread.sleep(1_000);
        }
        System.out.println("instance " + scheduler.getSchedulerInstanceId());
        scheduler.start();
        System.out.println("ready");
        if (Boolean.getBoolean("orders")) {
            submitOrders(scheduler);
        }
    }

    private static Properties settings() {
        Properties settings = new Properties();
        settings.setProperty("org.quartz.scheduler.instanceId", "AUTO");
        settings.setProperty("org.quartz.threadPool.threadCount", "3");
        settings.setProperty("org.quartz.jobStore.class", "org.quartz.impl.jdbcjobstore.JobStoreTX");
        settings.setProperty(
                "org.quartz.jobStore.driverDelegateClass", "org.quartz.impl.jdbcjobstore.PostgreSQLDelegate");
        settings.setProperty("org.quartz.jobStore.dataSource", "pool");
        settings.setProperty("org.quartz.jobStore.isClustered", "true");
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("org.quartz."))
                .forEach(name -> settings.setProperty(name, System.getProperty(name)));
        return settings;
    }

    private static boolean register(Scheduler scheduler) {
        try {
            Jobs.registerPeriodic(scheduler, Integer.getInteger("jobs"), Integer.getInteger("triggersPerJob"));
            return true;
        } catch (SchedulerException e) {
            System.out.println("cannot register the jobs: " + e.getMessage());
            return false;
        }
    }

    /** Schedules a one-time job every few seconds. */
    private static void submitOrders(Scheduler scheduler) throws InterruptedException, SchedulerException {
        for (int i = 0; !scheduler.isShutdown(); i++) {
            Thread.sleep(ThreadLocalRandom.current().nextInt(60_000));
            String name = "order-" + scheduler.getSchedulerInstanceId() + "-" + i;
            try {
                Jobs.scheduleOnce(scheduler, name);
                System.out.println("scheduled " + name);
            } catch (SchedulerException e) {
                System.out.println("cannot schedule " + name + ": " + e.getMessage());
            }
        }
    }

    private static void shutDown(Scheduler scheduler) {
        try {
            scheduler.shutdown(Boolean.getBoolean("waitForJobs"));
        } catch (SchedulerException e) {
            throw new IllegalStateException(e);
        }
    }

    private record PoolProvider(HikariDataSource pool) implements ConnectionProvider {
        @Override
        public Connection getConnection() throws SQLException {
            return pool.getConnection();
        }

        @Override
        public void initialize() {}

        @Override
        public void shutdown() {
            pool.close();
        }
    }

    /** Records each finished execution in a table of the application. */
    private static final class AuditListener extends JobListenerSupport {
        private final HikariDataSource pool;

        AuditListener(HikariDataSource pool) {
            this.pool = pool;
        }

        @Override
        public String getName() {
            return "audit";
        }

        @Override
        public void jobWasExecuted(JobExecutionContext context, JobExecutionException failure) {
            try (Connection connection = pool.getConnection();
                    PreparedStatement insert = connection.prepareStatement("insert into audit values (?)")) {
                insert.setString(1, context.getFireInstanceId());
                insert.executeUpdate();
            } catch (SQLException e) {
                throw new IllegalStateException("cannot write the audit record", e);
            }
        }
    }
}
