package dev.ariadne.sim.loading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.install.Agent;
import org.junit.jupiter.api.Test;

class SpacePoolTest {
    private static SpacePool poolOfLargeSpaces() {
        Agent.install();
        ProgramSource source = ProgramSource.of(SpacePoolTest.class.getClassLoader(), RewriteOptions.plain(false));
        return Pools.ofLargeSpaces(source);
    }

    /** JUnit must not see a method that names ProgramSpace, because that class needs the agent. */
    private static final class Pools {
        static SpacePool ofLargeSpaces(ProgramSource source) {
            return new SpacePool(() -> new ProgramSpace(source), space -> true);
        }
    }

    @Test
    void service_keeps_its_classes_while_it_is_down() {
        SpacePool pool = poolOfLargeSpaces();
        pool.take("Broker");
        ProgramSpace service = pool.take("Service");
        pool.giveBack(service);

        assertThat(pool.take("Broker")).isNotSameAs(service);
        assertThat(pool.take("dev.ariadne.sim.machine.Services")).isNotSameAs(service);
        assertThat(pool.take("Service")).isSameAs(service);
    }

    @Test
    void program_of_a_later_test_inherits_the_classes() {
        SpacePool pool = poolOfLargeSpaces();
        ProgramSpace service = pool.take("Service");
        pool.giveBack(service);

        assertThat(pool.take("OtherService")).isSameAs(service);
    }
}
