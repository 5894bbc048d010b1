package orders;

import static dev.ariadne.sim.nemesis.FaultKind.*;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.kafka.Kafka;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.redis.Redis;

/**
 * Searches the running service for rare bugs; run it with {@code mvn test -Dtest=OrdersEpisodes}. {@link OrdersTest} boots the service for
 * every seed instead, and so also tests its startup and its upgrade.
 */
class OrdersEpisodes {
    /** An episode sells about 30 of the 1,000 books. */
    private static final int EPISODES = Integer.getInteger("episodes", 20);

    private static final String BACKLOG = """
            select (select count(*) from outbox)
                 + (select count(*) from orders where paid and id not in (select order_id from invoice))""";

    @SimTest(seeds = 2, hangSeconds = 600)
    void every_order_is_processed_once(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        Redis.on(sim, "redis");
        Kafka kafka = Kafka.on(sim, "kafka").topic("paid-orders");
        sim.awaitReady();
        var servers = sim.cluster("orders", 2, OrdersApplication.class)
                .readyOnPort(8080)
                .machines();
        Shop shop = new Shop(ofSeconds(1)); // shorter than an outage, so that a retry can overtake its request

        sim.episodes(EPISODES, () -> {
            shop.beginEpisode();
            sim.clients(3, shop::buyBooks);
            boolean crashes = sim.draws("crashes").nextInt(3) == 0; // restarts take most of the CPU time
            Faults faults = crashes ? Faults.of(CRASH, PAUSE, PARTITION) : Faults.of(PAUSE, PARTITION);
            faults = faults.plus(db.lostCommitResponse()).on(servers);
            sim.run(faults.during(ofSeconds(3)).lasting(ofSeconds(3)));
            sim.awaitQuiet(ofMillis(500), () -> db.queryLong(BACKLOG));

            String[] paid = shop.confirmedOrders();
            assertThat(db.queryColumn("select id from orders where paid")).containsExactlyInAnyOrder(paid);
            assertThat(db.queryLong("select stock from product")).as("stock").isEqualTo(1000 - paid.length);
            assertThat(db.queryColumn("select order_id from charge"))
                    .as("charges")
                    .containsExactlyInAnyOrder(paid);
            assertThat(db.queryColumn("select order_id from invoice"))
                    .as("invoice")
                    .containsExactlyInAnyOrder(paid);
            assertThat(kafka.values("paid-orders")).as("events").containsOnly(paid);
        });
    }
}
