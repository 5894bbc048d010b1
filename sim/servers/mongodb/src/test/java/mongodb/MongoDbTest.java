package mongodb;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.DRIFT;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.model.ReplaceOptions;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.mongodb.MongoDb;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live")
class MongoDbTest {
    private static final String SCHEMA = "{create: 'orders'}";

    @BeforeAll
    static void requireServer() {
        MongoDb.whyUnavailable().ifPresent(reason -> {
            assertThat(Boolean.getBoolean("servers.required")).as(reason).isFalse();
            Assumptions.abort(reason);
        });
    }

    @SimTest(seeds = 2)
    void no_acknowledged_order_is_lost(Sim sim) {
        MongoDb db = MongoDb.on(sim, "db", "{create: 'orders'}");
        sim.clients(2, client -> client.retry(() -> order(db.url(), client.name())));
        sim.run(Faults.of(CRASH, POWER_LOSS, PARTITION));
        assertThat(db.values("orders", "_id")).containsExactly("client1", "client2");
    }

    private static void order(String uri, String id) {
        try (MongoClient mongo = MongoClients.create(uri + "?timeoutMS=5000&journal=true")) {
            Document order = new Document("_id", id);
            mongo.getDatabase("app")
                    .getCollection("orders")
                    .replaceOne(order, order, new ReplaceOptions().upsert(true));
        }
    }

    @SimTest(seeds = 1)
    @Tag("rotated")
    void the_test_can_query_the_server(Sim sim) {
        MongoDb db = MongoDb.on(sim, "db", SCHEMA);
        String documents = IntStream.range(0, 150)
                .mapToObj(id -> "{_id: " + id + ", name: 'n" + id + "'}")
                .collect(Collectors.joining(","));
        db.command("{insert: 'orders', documents: [" + documents + "]}");
        assertThat(db.find("orders", "{_id: 3}")).containsExactly("{\"_id\": 3, \"name\": \"n3\"}");
        assertThat(db.values("orders", "name")).hasSize(150).startsWith("n0", "n1");
        assertThatThrownBy(() -> db.command("{insert: 'orders', documents: [{_id: 3}]}"))
                .hasMessageContaining("E11000 duplicate key");
        assertThatThrownBy(() -> db.find("orders", "paid")).hasMessageStartingWith("'paid' must be a JSON document");
    }

    @Test
    @Tag("rotated")
    void the_trace_shows_commands_and_does_not_change_the_hash() {
        Simulation insert = sim -> MongoDb.on(sim, "db", SCHEMA).command("{insert: 'orders', documents: [{_id: 7}]}");
        List<String> lines = new ArrayList<>();
        Sim traced = Sim.play(insert, 1, Budget.USUAL, new Trace(lines::add, new Chronicle()));
        assertThat(traced.violation()).isNull();
        assertThat(String.join("\n", lines))
                .contains("{\"insert\": \"orders\", \"documents\": [{\"_id\": 7}]}", "{\"n\": 1, \"ok\": 1.0}");
        assertThat(Sim.play(insert, 1, Budget.USUAL, new Trace())
                        .world()
                        .trace()
                        .hashText())
                .isEqualTo(traced.world().trace().hashText());
    }

    @SimTest(seeds = 1)
    @Tag("nightly")
    void a_replica_set_keeps_every_write_that_a_majority_has_acknowledged(Sim sim) {
        MongoDb db = MongoDb.replicaSet(sim, "mongo", 3, SCHEMA);
        assertThat(lostOrders(sim, db, "majority", Faults.of(CRASH, POWER_LOSS, PARTITION)))
                .isEmpty();
    }

    @SimTest(seeds = 1)
    @Tag("nightly")
    void a_replica_set_rolls_back_a_write_that_only_an_isolated_primary_has_acknowledged(Sim sim) {
        MongoDb db = MongoDb.replicaSet(sim, "mongo", 3, SCHEMA);
        assertThat(lostOrders(sim, db, "1", Faults.of(DRIFT))).isNotEmpty();
    }

    /** Isolates the primary from the other members for longer than an election takes, in addition to the given faults. */
    private static List<String> lostOrders(Sim sim, MongoDb db, String writeConcern, Faults faults) {
        List<String> acknowledged = new ArrayList<>();
        Machine first = db.primary();
        List<Machine> others =
                db.machines().stream().filter(member -> !member.equals(first)).toList();
        sim.after(Duration.ofSeconds(1), () -> others.forEach(first::disconnect));
        sim.after(Duration.ofSeconds(6), () -> others.forEach(first::reconnect));
        sim.clients(1, client -> {
            try (MongoClient mongo = MongoClients.create(db.url() + "&timeoutMS=2000&w=" + writeConcern)) {
                for (int number = 0; client.faultsAreActive(); number++) {
                    String id = Integer.toString(number);
                    if (client.attempt(() ->
                            mongo.getDatabase("app").getCollection("orders").insertOne(new Document("_id", id)))) {
                        acknowledged.add(id);
                    }
                    Thread.sleep(200);
                }
            }
        });
        sim.run(faults.during(Duration.ofSeconds(8))
                .every(Duration.ofSeconds(3))
                .lasting(Duration.ofSeconds(2)));
        assertThat(acknowledged).isNotEmpty();
        acknowledged.removeAll(db.values("orders", "_id"));
        return acknowledged;
    }
}
