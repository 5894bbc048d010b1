package quartz;

import static org.quartz.JobBuilder.newJob;
import static org.quartz.SimpleScheduleBuilder.repeatSecondlyForever;
import static org.quartz.TriggerBuilder.newTrigger;

import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Properties;
import org.quartz.DisallowConcurrentExecution;
import org.quartz.Job;
import org.quartz.JobExecutionContext;
import org.quartz.JobExecutionException;
import org.quartz.JobKey;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.impl.StdSchedulerFactory;
import org.quartz.listeners.JobListenerSupport;
import org.quartz.utils.ConnectionProvider;
import org.quartz.utils.DBConnectionManager;

/**
 * Reproduces defects of clustered Quartz with real processes, signals and PostgreSQL. It does not use Ariadne.
 *
 * <p>The arguments are a scenario (blocked, acquired, overlap or listener) and the JDBC URL of a scratch database, whose
 * Quartz tables are dropped and created again. System properties that begin with {@code org.quartz.} are passed to the
 * nodes. All other settings have their default values.
 */
public final class Reproducer {
    private static final List<Process> NODES = new ArrayList<>();
    private static String url;

    public static void main(String[] arguments) throws Exception {
        url = arguments[1];
        if (arguments[0].equals("node")) {
            runNode(arguments[2]);
            return;
        }
        createTables();
        Scheduler admin = scheduler("admin"); // It only stores jobs, and is never started.
        try {
            switch (arguments[0]) {
                case "blocked" -> blocked(admin);
                case "acquired" -> acquired(admin);
                case "overlap" -> overlap(admin);
                case "listener" -> listener(admin);
                default -> throw new IllegalArgumentException("Unknown scenario " + arguments[0]);
            }
        } finally {
            NODES.forEach(Process::destroyForcibly);
            admin.shutdown();
        }
    }

    /** Node A pauses while it has acquired the trigger. Both nodes are redeployed shortly after A has resumed. */
    private static void blocked(Scheduler admin) throws Exception {
        schedule(admin, "report", 8, "every30s", 20);
        Process a = start("A");
        awaitRecord("instance_name = 'A' and state = 'ACQUIRED'");
        signal(a, "STOP", "A pauses");
        Process b = start("B");
        awaitRecord("instance_name = 'B' and state = 'EXECUTING'");
        awaitRecord("instance_name = 'B' and state = 'ACQUIRED'");
        signal(a, "CONT", "A resumes");
        await("select 1 from qrtz_triggers where trigger_state = 'BLOCKED'", 20);
        redeployAndWatch(a, b);
    }

    /** Node A resumes from a pause while node B is recovering it. A is stopped before its next trigger is due. */
    private static void acquired(Scheduler admin) throws Exception {
        schedule(admin, "export", 600, "long", 0);
        Process a = start("A");
        awaitRecord("instance_name = 'A' and state = 'EXECUTING'");
        Thread.sleep(2_000);
        signal(a, "STOP", "A pauses");
        Thread.sleep(30_000);
        Process b;
        try (Connection slow = DriverManager.getConnection(url);
                Statement sql = slow.createStatement()) {
            // This row lock stands in for a slow database. It delays one UPDATE in B's clusterRecover.
            schedule(admin, "report", 1, "every30s", 35);
            slow.setAutoCommit(false);
            sql.execute("select 1 from qrtz_triggers where trigger_name = 'long' for update");
            b = start("B");
            await("select 1 from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'", 60);
            Thread.sleep(5_000);
            signal(a, "CONT", "A resumes while B is recovering it");
            await("select 1 from qrtz_triggers where trigger_state = 'ACQUIRED'", 10);
            slow.rollback();
        }
        await("select 1 from qrtz_scheduler_state where instance_name = 'B'", 10);
        admin.deleteJob(new JobKey("export"));
        redeployAndWatch(a, b);
    }

    /** One job has two triggers. No fault occurs. */
    private static void overlap(Scheduler admin) throws Exception {
        schedule(admin, "report", 10, "first", 25);
        schedule(admin, "report", 10, "second", 27);
        start("A");
        start("B");
        Thread.sleep(45_000);
    }

    /** A job listener throws an exception once. */
    private static void listener(Scheduler admin) throws Exception {
        schedule(admin, "report", 1, "every30s", 0);
        start("with-listener");
        Thread.sleep(100_000);
        printTables();
    }

    private static void redeployAndWatch(Process a, Process b) throws Exception {
        signal(a, "TERM", "A shuts down");
        signal(b, "TERM", "B shuts down");
        a.waitFor();
        b.waitFor();
        start("C");
        start("D");
        Thread.sleep(100_000);
        printTables();
    }

    @DisallowConcurrentExecution
    public static final class Work implements Job {
        @Override
        public void execute(JobExecutionContext context) throws JobExecutionException {
            try {
                String job = context.getJobDetail().getKey().getName();
                String node = context.getScheduler().getSchedulerInstanceId();
                print(node + " begins " + job + ", scheduled for "
                        + context.getScheduledFireTime().toInstant());
                Thread.sleep(1_000L * context.getMergedJobDataMap().getInt("seconds"));
                print(node + " ends " + job);
            } catch (InterruptedException | SchedulerException e) {
                throw new JobExecutionException(e);
            }
        }
    }

    private static final class FailsOnce extends JobListenerSupport {
        private volatile boolean failed;

        @Override
        public String getName() {
            return "fails once";
        }

        @Override
        public void jobWasExecuted(JobExecutionContext context, JobExecutionException failure) {
            if (!failed) {
                failed = true;
                throw new IllegalStateException("the audit database is unreachable");
            }
        }
    }

    private static void runNode(String name) throws SchedulerException {
        Scheduler scheduler = scheduler(name);
        if (name.equals("with-listener")) {
            scheduler.getListenerManager().addJobListener(new FailsOnce());
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                scheduler.shutdown();
            } catch (SchedulerException e) {
                throw new IllegalStateException(e);
            }
        }));
        scheduler.start();
    }

    private static Scheduler scheduler(String name) throws SchedulerException {
        DBConnectionManager.getInstance().addConnectionProvider("db", new ConnectionProvider() {
            @Override
            public Connection getConnection() throws SQLException {
                return DriverManager.getConnection(url);
            }

            @Override
            public void initialize() {}

            @Override
            public void shutdown() {}
        });
        Properties settings = new Properties();
        settings.put("org.quartz.scheduler.instanceId", name);
        settings.put("org.quartz.threadPool.threadCount", "3");
        settings.put("org.quartz.jobStore.class", "org.quartz.impl.jdbcjobstore.JobStoreTX");
        settings.put("org.quartz.jobStore.driverDelegateClass", "org.quartz.impl.jdbcjobstore.PostgreSQLDelegate");
        settings.put("org.quartz.jobStore.dataSource", "db");
        settings.put("org.quartz.jobStore.isClustered", "true");
        quartzProperties().forEach(key -> settings.put(key, System.getProperty(key)));
        return new StdSchedulerFactory(settings).getScheduler();
    }

    private static List<String> quartzProperties() {
        return System.getProperties().stringPropertyNames().stream()
                .filter(key -> key.startsWith("org.quartz."))
                .toList();
    }

    private static void schedule(Scheduler admin, String job, int workSeconds, String trigger, int delaySeconds)
            throws SchedulerException {
        admin.addJob(
                newJob(Work.class)
                        .withIdentity(job)
                        .usingJobData("seconds", workSeconds)
                        .storeDurably()
                        .build(),
                true);
        admin.scheduleJob(newTrigger()
                .withIdentity(trigger)
                .forJob(job)
                .startAt(Date.from(Instant.now().plusSeconds(delaySeconds)))
                .withSchedule(repeatSecondlyForever(Math.max(30, 2 * workSeconds)))
                .build());
    }

    private static Process start(String name) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        quartzProperties().forEach(key -> command.add("-D" + key + "=" + System.getProperty(key)));
        command.addAll(
                List.of("-cp", System.getProperty("java.class.path"), Reproducer.class.getName(), "node", url, name));
        print(name + " starts");
        Process node = new ProcessBuilder(command)
                .redirectOutput(Redirect.INHERIT)
                .redirectError(Path.of(name + ".log").toFile())
                .start();
        NODES.add(node);
        return node;
    }

    private static void signal(Process node, String signal, String description) throws Exception {
        print(description);
        new ProcessBuilder("kill", "-" + signal, String.valueOf(node.pid()))
                .start()
                .waitFor();
    }

    private static void awaitRecord(String condition) throws Exception {
        await("select 1 from qrtz_fired_triggers where " + condition, 90);
    }

    /** Continues after the timeout too, so that a scenario also runs to its end with a fixed Quartz. */
    private static void await(String query, int seconds) throws Exception {
        long deadline = System.nanoTime() + seconds * 1_000_000_000L;
        try (Connection connection = DriverManager.getConnection(url)) {
            while (rows(connection, query).isEmpty()) {
                if (System.nanoTime() - deadline > 0) {
                    print("no result within " + seconds + " s: " + query);
                    return;
                }
                Thread.sleep(200);
            }
        }
    }

    private static void printTables() throws SQLException {
        try (Connection db = DriverManager.getConnection(url)) {
            print(
                    "QRTZ_TRIGGERS: "
                            + rows(
                                    db,
                                    "select (trigger_name, trigger_state, to_timestamp(next_fire_time / 1000)::time) from qrtz_triggers"));
            print("QRTZ_FIRED_TRIGGERS: "
                    + rows(db, "select (trigger_name, instance_name, state) from qrtz_fired_triggers"));
            print("QRTZ_SCHEDULER_STATE: " + rows(db, "select instance_name from qrtz_scheduler_state order by 1"));
        }
    }

    private static List<String> rows(Connection connection, String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement sql = connection.createStatement();
                ResultSet result = sql.executeQuery(query)) {
            while (result.next()) {
                rows.add(result.getString(1));
            }
        }
        return rows;
    }

    private static void createTables() throws Exception {
        try (InputStream script = Scheduler.class.getResourceAsStream("impl/jdbcjobstore/tables_postgres.sql");
                Connection connection = DriverManager.getConnection(url);
                Statement sql = connection.createStatement()) {
            sql.execute(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static void print(String text) {
        System.out.println(String.format("%tT %s", System.currentTimeMillis(), text));
    }
}
