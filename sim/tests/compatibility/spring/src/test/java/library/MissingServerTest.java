package library;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import org.springframework.boot.test.context.SpringBootTest;

/** Must be rejected, because its context connects to the database of application.properties. */
@SpringBootTest(properties = {"spring.sql.init.mode=always", "spring.sql.init.schema-locations=classpath:shelf.sql"})
class MissingServerTest {
    @SimTest(seeds = 1)
    void is_rejected(Sim sim) {}
}
