package com.github.kagkarlsson;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.STOP;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import dev.ariadne.sim.workload.Workload;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;

class ClusterTest {
    private static final String TABLE = """
            create table scheduled_tasks (task_name text, task_instance text, primary key (task_name, task_instance),
                version bigint, task_data bytea, picked boolean, picked_by text, consecutive_failures int,
                execution_time timestamptz, last_heartbeat timestamptz, last_success timestamptz, last_failure timestamptz)""";

    private final Map<String, String> runners = new HashMap<>();
    private final Set<String> finished = new HashSet<>();

    // After a pause or a partition, the library starts a second execution by design.
    @SimTest
    void each_task_finishes_and_runs_on_one_node_at_a_time(Sim sim) {
        String url = Postgres.on(sim, "db", Schema.sql(TABLE)).url();
        List<Machine> nodes = Stream.of("node1", "node2")
                .map(name -> sim.server(
                        name,
                        () -> Scheduler.create(pool(url), task(name))
                                .pollingInterval(ofSeconds(1))
                                .heartbeatInterval(ofSeconds(1))
                                .registerShutdownHook()
                                .build()
                                .start()))
                .toList();
        Workload jobs = sim.workload("job", () -> {
                    SchedulerClient scheduler =
                            SchedulerClient.Builder.create(pool(url)).build();
                    return id -> scheduler.schedule(task("job").instance(id), Instant.now());
                })
                .threads(1)
                .every(ofSeconds(5));
        sim.run(Faults.of(CRASH, STOP).on(nodes));
        sim.await("all tasks have finished", ofMinutes(2), () -> finished.containsAll(jobs.acknowledged()));
    }

    /** Returns a task that works for up to 10 s. */
    private OneTimeTask<Void> task(String node) {
        return Tasks.oneTime("work").execute((instance, context) -> {
            runners.put(instance.getId(), node);
            for (int steps = new Random().nextInt(20); steps >= 0; steps--) {
                try {
                    Thread.sleep(500);
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
                assertThat(runners.get(instance.getId()))
                        .as("node that runs " + instance.getId())
                        .isEqualTo(node);
            }
            finished.add(instance.getId());
        });
    }

    private static DataSource pool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setUsername("app");
        pool.setMaximumPoolSize(2);
        return pool;
    }
}
