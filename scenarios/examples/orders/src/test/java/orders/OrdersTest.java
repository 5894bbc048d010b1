package orders;

import static dev.ariadne.sim.nemesis.FaultKind.*;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.kafka.Kafka;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.redis.Redis;

class OrdersTest {
    @SimTest(seeds = 20, hangSeconds = 600)
    void every_order_is_processed_once(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        Redis.on(sim, "redis");
        Kafka kafka = Kafka.on(sim, "kafka").topic("paid-orders");
        sim.awaitReady();
        JavaProgram v1 = JavaProgram.of(OrdersApplication.class);
        var servers = sim.cluster("orders", 2, v1).readyOnPort(8080).machines();
        Shop shop = new Shop(ofSeconds(3));
        sim.clients(3, shop::buyBooks);
        Faults faults = Faults.of(CRASH, PAUSE, PARTITION).plus(db.lostCommitResponse());
        faults = faults.on(servers).during(ofSeconds(3)).lasting(ofSeconds(3));
        sim.run(faults.duringStartup().rollingUpgrade(servers, v1.withProperty("orders.version", "2")));
        sim.clients(3, shop::buyBooks); // a second phase without restarts, in which both instances are busy
        sim.run(Faults.of(PAUSE, PARTITION).on(servers).during(ofSeconds(10)).lasting(ofSeconds(3)));
        sim.runFor(ofSeconds(10)); // for the outbox and the invoices

        String[] paid = shop.confirmedOrders();
        assertThat(db.queryColumn("select id from orders where paid")).containsExactlyInAnyOrder(paid);
        assertThat(db.queryLong("select stock from product")).as("stock").isEqualTo(1000 - paid.length);
        assertThat(db.queryColumn("select order_id from charge")).as("charges").containsExactlyInAnyOrder(paid);
        assertThat(db.queryColumn("select order_id from invoice")).as("invoice").containsExactlyInAnyOrder(paid);
        assertThat(kafka.values("paid-orders")).as("events").containsOnly(paid);
    }
}
