package dev.ariadne.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.redis.Redis;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

class ServerConnectionsTest {
    static class WithServers {
        @SimulatedServer
        static Postgres db;

        @SimulatedServer
        static Redis cache;
    }

    static class Subclass extends WithServers {}

    static class WithInstanceField {
        @SimulatedServer
        Redis cache;
    }

    static class WithSecondRedis extends WithServers {
        @SimulatedServer
        static Redis other;
    }

    @Test
    void classes_with_the_same_fields_share_a_context() {
        assertThat(customizerOf(Subclass.class)).isNotNull().isEqualTo(customizerOf(WithServers.class));
        assertThat(customizerOf(String.class)).isNull();
    }

    @Test
    void invalid_field_is_rejected_by_name() {
        assertThatThrownBy(() -> customizerOf(WithInstanceField.class))
                .hasMessageContaining("WithInstanceField.cache must be static");
        assertThatThrownBy(() -> customizerOf(WithSecondRedis.class))
                .hasMessageContaining("is not the only one of its type");
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void context_outside_a_simulation_is_rejected() {
        assertThatThrownBy(() -> customize(Map.of())).hasMessageContaining("needs a simulation");
    }

    @Test
    @Tag("live")
    @OnMachine
    @EnabledIf(value = "hasServers", disabledReason = "PostgreSQL or Redis is not installed")
    @Tag("rotated")
    void properties_name_the_servers_and_keep_the_options_of_the_driver() {
        ConfigurableEnvironment environment = customize(Map.of(
                "spring.datasource.url",
                "jdbc:postgresql://production/shop?socketTimeout=3",
                "spring.flyway.url",
                "jdbc:postgresql://production/shop"));

        assertThat(environment.getProperty("spring.datasource.url"))
                .isEqualTo(WithServers.db.url() + "?socketTimeout=3");
        assertThat(environment.getProperty("spring.flyway.url")).isEqualTo(WithServers.db.url());
        assertThat(environment.containsProperty("spring.liquibase.url")).isFalse();
        assertThat(environment.getProperty("spring.data.redis.host")).isEqualTo("cache");
    }

    static boolean hasServers() {
        return Boolean.getBoolean("servers.required")
                || (Postgres.whyUnavailable().isEmpty()
                        && Redis.whyUnavailable().isEmpty());
    }

    private static ConfigurableEnvironment customize(Map<String, Object> properties) {
        GenericApplicationContext context = new GenericApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("own", properties));
        Objects.requireNonNull(customizerOf(WithServers.class))
                .customizeContext(context, new MergedContextConfiguration(WithServers.class, null, null, null, null));
        return context.getEnvironment();
    }

    private static ContextCustomizer customizerOf(Class<?> test) {
        return new ServerConnections().createContextCustomizer(test, List.of());
    }
}
