package shedlock;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.springframework.jdbc.core.JdbcTemplate;

/** An application that runs several periodic jobs under ShedLock, on one thread as Spring's default scheduler does. */
public final class JobNode {
    static final Duration LOCK_AT_MOST_FOR = Duration.ofSeconds(5);

    public static void main(String[] arguments) throws InterruptedException {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(arguments[0]);
        pool.setUsername("app");
        pool.setMaximumPoolSize(2);
        pool.setConnectionTimeout(3_000);
        pool.setInitializationFailTimeout(-1);
        var configuration = JdbcTemplateLockProvider.Configuration.builder().withJdbcTemplate(new JdbcTemplate(pool));
        if (Boolean.getBoolean("dbTime")) {
            configuration.usingDbTime();
        }
        LockingTaskExecutor executor =
                new DefaultLockingTaskExecutor(new JdbcTemplateLockProvider(configuration.build()));
        System.out.println("ready");
        for (int i = 0; ; i++) {
            Thread.sleep(ThreadLocalRandom.current().nextInt(1_000));
            tryToRun(executor, "job" + i % Integer.getInteger("jobs"));
        }
    }

    private static void tryToRun(LockingTaskExecutor executor, String job) {
        System.out.println("request " + job);
        try {
            Runnable task = () -> work(job);
            executor.executeWithLock(task, new LockConfiguration(Instant.now(), job, LOCK_AT_MOST_FOR, Duration.ZERO));
        } catch (RuntimeException e) {
            System.out.println("failed " + job + ": " + e);
        }
    }

    private static void work(String job) {
        System.out.println("begin " + job);
        try {
            Thread.sleep(ThreadLocalRandom.current().nextInt(2_000));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        System.out.println("end " + job);
    }
}
