package orders;

import static dev.ariadne.sim.nemesis.FaultKind.*;
import static java.time.Duration.ofSeconds;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.kafka.Kafka;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.redis.Redis;
import dev.ariadne.sim.workload.HttpScript;

/** Tests the same service as {@link OrdersTest}, without any assertion. */
class EffectsTest {
    @SimTest(seeds = 20, hangSeconds = 600)
    void data_equals_a_serial_order(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        Redis.on(sim, "redis");
        Kafka.on(sim, "kafka").topic("paid-orders");
        sim.awaitReady();
        JavaProgram v1 = JavaProgram.of(OrdersApplication.class);
        var servers = sim.cluster("orders", 2, v1).readyOnPort(8080).machines();

        HttpScript shop = HttpScript.to("http://orders1:8080", "http://orders2:8080");
        sim.workload("order", shop.put("/orders/{id}?product=book", ""))
                .threads(3)
                .recoveringWithin(ofSeconds(30))
                .checkingEffects()
                .ignoring("paid-orders.key"); // only version 2 sets it
        Faults faults = Faults.of(CRASH, PAUSE, PARTITION).plus(db.lostCommitResponse());
        faults = faults.on(servers).during(ofSeconds(13)).lasting(ofSeconds(3));
        sim.run(faults.duringStartup().rollingUpgrade(servers, v1.withProperty("orders.version", "2")));
    }
}
