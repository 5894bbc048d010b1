package library;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.spring.SimulatedServer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest(properties = {"spring.sql.init.mode=always", "spring.sql.init.schema-locations=classpath:shelf.sql"})
class FaultsTest {
    @SimulatedServer
    static Postgres db;

    @Autowired
    Loans loans;

    @SimTest(seeds = 3)
    void each_reader_borrows_one_copy(Sim sim) {
        sim.clients(3, client -> client.retry(() -> loans.lend(client.name())));
        sim.run(Faults.of(CRASH, PARTITION).plus(db.lostCommitResponse()));
        assertThat(db.queryLong("select copies from shelf")).isEqualTo(7);
    }
}
