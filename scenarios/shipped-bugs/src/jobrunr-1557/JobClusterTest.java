package org.jobrunr;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jobrunr.jobs.Job;
import org.jobrunr.jobs.JobId;
import org.jobrunr.jobs.lambdas.JobRequest;
import org.jobrunr.jobs.lambdas.JobRequestHandler;
import org.jobrunr.jobs.mappers.JobMapper;
import org.jobrunr.jobs.states.ScheduledState;
import org.jobrunr.jobs.states.StateName;
import org.jobrunr.scheduling.JobRequestScheduler;
import org.jobrunr.server.BackgroundJobServer;
import org.jobrunr.server.BackgroundJobServerConfiguration;
import org.jobrunr.storage.InMemoryStorageProvider;
import org.jobrunr.storage.Paging;
import org.jobrunr.storage.StorageProvider;
import org.jobrunr.storage.StorageProviderUtils.DatabaseOptions;
import org.jobrunr.storage.sql.postgres.PostgresStorageProvider;
import org.jobrunr.utils.mapper.gson.GsonJsonMapper;

public class JobClusterTest {
    @SimTest(strict = true)
    void jobs_continue_when_the_master_restarts(Sim sim) {
        sim.workload("app", () -> {
                    StorageProvider storage = withMapper(new InMemoryStorageProvider());
                    JobRequestScheduler scheduler = new JobRequestScheduler(storage);
                    // The server timeout of 30 s exceeds every stall, so a running master is never replaced.
                    List<BackgroundJobServer> servers =
                            List.of(server(storage, ofMillis(500), 60), server(storage, ofMillis(500), 60));
                    return id -> {
                        Random random = new Random(id.hashCode());
                        try {
                            scheduler.scheduleRecurrently(
                                    id, random.nextInt(3) == 0 ? "*/2 * * * * *" : "* * * * * *", new Work());
                            JobId job = scheduler.schedule(Instant.now().plusMillis(random.nextInt(2000)), new Work());
                            await(
                                    "one master",
                                    () -> servers.stream()
                                                    .filter(BackgroundJobServer::isMaster)
                                                    .count()
                                            == 1);
                            Thread.sleep(100L * random.nextInt(15));
                            servers.stream()
                                    .filter(BackgroundJobServer::isMaster)
                                    .findFirst()
                                    .ifPresent(master -> {
                                        master.stop();
                                        master.start();
                                    });
                            awaitJobs(storage, job, id);
                        } finally {
                            scheduler.deleteRecurringJob(id);
                            storage.deleteJobsPermanently(StateName.SUCCEEDED, Instant.now());
                        }
                    };
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void jobs_continue_when_servers_crash(Sim sim) {
        String url = Postgres.on(sim, "db", JobTables.schema()).url();
        Machine[] workers = new Machine[2];
        for (int i = 0; i < workers.length; i++) {
            workers[i] = sim.server("worker" + i, () -> {
                BackgroundJobServer server = server(postgres(url), ofSeconds(5), 6);
                Runtime.getRuntime().addShutdownHook(new Thread(server::stop));
                Thread.sleep(Long.MAX_VALUE);
            });
        }
        sim.workload("app", () -> {
                    StorageProvider storage = postgres(url);
                    JobRequestScheduler scheduler = new JobRequestScheduler(storage);
                    scheduler.scheduleRecurrently("cron", "*/5 * * * * *", new Work());
                    scheduler.scheduleRecurrently("interval", ofSeconds(12), new Work());
                    return id ->
                            awaitJobs(storage, scheduler.schedule(Instant.now().plusSeconds(2), new Work()), "cron");
                })
                .threads(1)
                .withoutDenseRuns();
        sim.run(Faults.of(FaultKind.CRASH, FaultKind.STOP, FaultKind.PAUSE)
                .on(workers)
                .lasting(ofSeconds(8)));
    }

    private static void awaitJobs(StorageProvider storage, JobId scheduled, String recurring) throws Exception {
        Instant began = Instant.now();
        await("the scheduled job", () -> storage.getJobById(scheduled).hasState(StateName.SUCCEEDED));
        await(
                "the recurring job",
                () -> succeeded(storage).stream()
                        .anyMatch(job -> job.getRecurringJobId().orElse("").equals(recurring)
                                && job.getCreatedAt().isAfter(began)));
        assertThat(succeeded(storage).stream()
                        .filter(job -> job.getRecurringJobId().isPresent())
                        .map(job -> job.getRecurringJobId().get() + " at "
                                + ((ScheduledState) job.getJobState(0)).getScheduledAt()))
                .as("executed occurrences of recurring jobs")
                .doesNotHaveDuplicates();
    }

    private static List<Job> succeeded(StorageProvider storage) {
        return storage.getJobList(StateName.SUCCEEDED, Paging.AmountBasedList.descOnUpdatedAt(20));
    }

    private static void await(String description, BooleanSupplier condition) throws Exception {
        for (int attempt = 1; !condition.getAsBoolean(); attempt++) {
            if (attempt > 35) {
                throw new TimeoutException("Timed out waiting for " + description);
            }
            Thread.sleep(250L * attempt);
        }
    }

    private static BackgroundJobServer server(StorageProvider storage, Duration poll, int pollsUntilTimeout) {
        BackgroundJobServer server = new BackgroundJobServer(
                storage,
                new GsonJsonMapper(),
                null,
                BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration()
                        .andName("worker")
                        .andWorkerCount(2)
                        .andPollInterval(poll)
                        .andServerTimeoutPollIntervalMultiplicand(pollsUntilTimeout));
        server.start();
        return server;
    }

    private static StorageProvider postgres(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url + "?user=app&socketTimeout=30&options=-c%20idle_in_transaction_session_timeout=20s");
        pool.setMinimumIdle(0);
        return withMapper(new PostgresStorageProvider(pool, DatabaseOptions.SKIP_CREATE));
    }

    private static StorageProvider withMapper(StorageProvider storage) {
        storage.setJobMapper(new JobMapper(new GsonJsonMapper()));
        return storage;
    }

    public static class Work implements JobRequest, JobRequestHandler<Work> {
        @Override
        public Class<Work> getJobRequestHandler() {
            return Work.class;
        }

        @Override
        public void run(Work request) throws InterruptedException {
            Thread.sleep(10);
        }
    }
}
