package postgres;

import static dev.ariadne.sim.nemesis.FaultKind.KILL;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.References;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import dev.ariadne.sim.stub.HttpStub;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example of the guide "Test a service with a database". */
@NeedsPostgres
@Tag("rotated")
class BookShopTest {
    private static void test(Sim sim, String... fixes) {
        JavaProgram program = JavaProgram.of(BookShop.class);
        Postgres db = Postgres.on(sim, "db", Schema.migration(program, "migrate"));
        HttpStub provider = HttpStub.on(sim, "provider")
                .respond("POST", "/charges", 201, "{\"id\": \"{uuid}\"}")
                .deduplicatingBy("Idempotency-Key");
        var shop = sim.server("shop", program, fixes).readyOnPort(8080);

        HttpScript script = HttpScript.to("http://shop:8080")
                .header("Authorization", "Bearer {token}")
                .post("/login", "{\"user\": \"test\"}")
                .saveJson("token", "/token")
                .asLogin()
                .put("/orders/{id}", "{\"book\": \"Emma\"}")
                .delete("/orders/{id}");
        sim.workload("user", script).threads(2).checkingEffects();

        Faults faults = Faults.of(KILL, RESET).on(shop).during(ofSeconds(5));
        sim.run(faults.plus(db.lostCommitResponse()).plus(provider.errorAfterActing()));
    }

    @SimTest(seeds = 2, strict = true)
    void corrected_shop_passes(Sim sim) {
        if (Boolean.getBoolean(InFallback.PROPERTY)) {
            sim.ignoreViolation("runs in the fallback mode");
        }
        test(sim, "key", "lock");
    }

    @Test
    void faults_find_the_double_charge_and_races_find_the_second_voucher() {
        References references = new References();
        Function<RunSpec, Sim> run =
                spec -> Simulator.play(BookShopTest::test, spec, Budget.USUAL, new Trace(), references, null);

        assertThat(LongStream.rangeClosed(1, 10)
                        .mapToObj(RunSpec::ofSeed)
                        .map(run)
                        .map(Runs::outcome)
                        .filter(each -> !each.equals("passed"))
                        .findFirst())
                .get()
                .asString()
                .startsWith("Wrong data: PUT /orders/{id} left extra rows in provider");
        Sim raced = run.apply(RunSpec.withRaces(1));
        assertThat(Runs.outcome(raced))
                .startsWith("Wrong data: Two concurrent copies of DELETE /orders/{id} left extra rows in voucher");
        assertThat(Runs.hash(run.apply(RunSpec.replaying(Simulator.of(raced).plan()))))
                .isEqualTo(Runs.hash(raced));
    }

    @Test
    void the_manual_shows_this_test() throws IOException {
        String guide = Files.readString(Path.of("../../../docs/database-service.md"));
        assertThat(Files.readString(Path.of("src/test/java/postgres/BookShopTest.java"))
                        .replace(", fixes", ""))
                .containsIgnoringWhitespaces(guide.substring(guide.indexOf("Postgres db"), guide.indexOf("\n}")));
    }
}
