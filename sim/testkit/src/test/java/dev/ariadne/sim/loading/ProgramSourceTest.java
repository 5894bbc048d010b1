package dev.ariadne.sim.loading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.install.Agent;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;

class ProgramSourceTest {
    @Test
    void process_gets_the_classes_that_last_ran_its_main_class_or_else_any_idle_ones() throws IOException {
        Agent.install();
        try (URLClassLoader parent = new URLClassLoader(new URL[0], getClass().getClassLoader())) {
            ProgramSource source = ProgramSource.of(parent, RewriteOptions.plain(false));
            ProgramSpace broker = source.take("Broker");
            ProgramSpace service = source.take("Service");
            source.giveBack(broker);
            source.giveBack(service);

            assertThat(source.take("Broker")).isSameAs(broker);
            assertThat(source.take("Tool")).isSameAs(service);
        }
    }
}
