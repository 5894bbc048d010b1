package org.redisson;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.redis.Redis;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.redisson.api.RLock;
import org.redisson.config.Config;

class LockTest {
    @SimTest
    void locks_are_exclusive_and_renewed(Sim sim) {
        Redis.on(sim, "redis").setting("appendonly", "yes").setting("appendfsync", "always");
        sim.workload("app", () -> {
                    Config config = new Config()
                            .setLockWatchdogTimeout(3000)
                            .setNettyThreads(2)
                            .setThreads(2);
                    config.useSingleServer()
                            .setAddress("redis://redis:6379")
                            .setConnectionMinimumIdleSize(1)
                            .setConnectionPoolSize(2)
                            .setTimeout(1000);
                    var redisson = Redisson.create(config);
                    Map<String, Long> leases = new ConcurrentHashMap<>();
                    return id -> {
                        RLock lock = redisson.getLock("lock" + id.hashCode() % 2);
                        long earliestExpiry = System.currentTimeMillis() + 2900;
                        if (!lock.tryLock(30, id.endsWith("3") ? 3 : -1, SECONDS)) {
                            throw new TimeoutException("The lock is not available");
                        }
                        Long previous = leases.put(lock.getName(), earliestExpiry);
                        assertThat(previous == null || Math.min(previous, earliestExpiry) < System.currentTimeMillis())
                                .as("the lock is exclusive")
                                .isTrue();
                        Thread.sleep(id.endsWith("2") || id.endsWith("7") ? 4000 : id.endsWith("5") ? 1000 : 1);
                        leases.remove(lock.getName(), earliestExpiry);
                        lock.unlockAsync()
                                .handle((done, e) -> Optional.ofNullable(e == null ? id : null))
                                .toCompletableFuture()
                                .get()
                                .orElseThrow(IOException::new);
                    };
                })
                .threads(3);
        sim.run(Faults.usual());
    }
}
