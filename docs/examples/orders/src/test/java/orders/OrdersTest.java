package orders;

import static dev.ariadne.sim.nemesis.FaultKind.*;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.kafka.Kafka;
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
        var service = sim.cluster("orders", 2, OrdersApplication.class).readyOnPort(8080);
        sim.clients(3, client -> {
            for (int i = 0; i < 10; i++) {
                String id = client.id() + "-" + i;
                client.retry(() -> Shop.order(id));
                Thread.sleep(100);
            }
        });
        Faults faults = Faults.of(CRASH, PAUSE, PARTITION).plus(db.lostCommitResponse());
        sim.run(faults.on(service.machines()).during(ofSeconds(3)).lasting(ofSeconds(3)));
        sim.runFor(ofSeconds(10)); // for the outbox and the invoices

        var paid = db.queryColumn("select id from orders where paid").toArray(String[]::new);
        assertThat(paid).as("paid orders").hasSize(30);
        assertThat(db.queryLong("select stock from product")).as("stock").isEqualTo(1000 - 30);
        assertThat(db.queryColumn("select order_id from charge")).as("charges").containsExactlyInAnyOrder(paid);
        assertThat(db.queryColumn("select order_id from invoice")).as("invoice").containsExactlyInAnyOrder(paid);
        assertThat(kafka.values("paid-orders")).as("events").containsOnly(paid);
    }
}
