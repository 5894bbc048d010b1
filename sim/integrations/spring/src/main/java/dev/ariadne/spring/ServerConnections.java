package dev.ariadne.spring;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.kafka.Kafka;
import dev.ariadne.sim.mongodb.MongoDb;
import dev.ariadne.sim.mysql.MySql;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.redis.Redis;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertyResolver;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/** Starts the servers of the {@link SimulatedServer} fields, and passes their addresses to Spring Boot as properties. */
final class ServerConnections implements ContextCustomizerFactory {
    private static final Map<Class<?>, BiFunction<Sim, String, Object>> SERVERS = Map.of(
            Postgres.class, Postgres::on,
            MySql.class, MySql::on,
            MongoDb.class, (sim, host) -> MongoDb.replicaSet(sim, host, 1),
            Redis.class, Redis::on,
            Kafka.class, Kafka::on);

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> test, List<ContextConfigurationAttributes> attributes) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> type = test;
                type != null;
                type = Modifier.isStatic(type.getModifiers()) ? null : type.getEnclosingClass()) {
            ReflectionUtils.doWithFields(type, fields::add, field -> field.isAnnotationPresent(SimulatedServer.class));
        }
        for (Field field : fields) {
            Assert.state(
                    Modifier.isStatic(field.getModifiers()) && SERVERS.containsKey(field.getType()),
                    () -> describe(field)
                            + " must be static, and must have the type Postgres, MySql, MongoDb, Redis or Kafka.");
            Assert.state(
                    fields.stream()
                                    .filter(other -> other.getType() == field.getType())
                                    .count()
                            == 1,
                    () -> describe(field)
                            + " is not the only one of its type. Connect further servers with @DynamicPropertySource.");
        }
        return fields.isEmpty() ? null : new Customizer(fields);
    }

    private static String describe(Field field) {
        return "The @SimulatedServer field " + field.getDeclaringClass().getName() + "." + field.getName();
    }

    /** A record, because Spring's cache of contexts compares customizers. */
    private record Customizer(List<Field> fields) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            Sim sim = (Agent.tryInstall() ? TestMachine.current() : Optional.<TestMachine>empty())
                    .orElseThrow(() -> new IllegalStateException(describe(fields.get(0))
                            + " needs a simulation. Put @OnMachine on the class, or replace @Test with @SimTest."))
                    .sim();
            Map<String, Object> properties = new LinkedHashMap<>();
            for (Field field : fields) {
                addProperties(serverIn(field, sim), context.getEnvironment(), properties);
            }
            sim.awaitReady();
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("simulatedServers", properties));
        }
    }

    private static Object serverIn(Field field, Sim sim) {
        ReflectionUtils.makeAccessible(field);
        Object server = ReflectionUtils.getField(field, null);
        if (server == null) {
            String host = field.getName().replaceAll("[^A-Za-z0-9]", "-");
            server = Objects.requireNonNull(SERVERS.get(field.getType())).apply(sim, host);
            ReflectionUtils.setField(field, null, server);
        }
        return server;
    }

    private static void addProperties(Object server, PropertyResolver usual, Map<String, Object> properties) {
        if (server instanceof Postgres postgres) {
            addDataSource(postgres.url(), "app", "org.postgresql.Driver", usual, properties);
        } else if (server instanceof MySql mysql) {
            addDataSource(mysql.url(), "", "com.mysql.cj.jdbc.Driver", usual, properties);
        } else if (server instanceof MongoDb mongo) {
            properties.put("spring.mongodb.uri", mongo.url());
            properties.put("spring.data.mongodb.uri", mongo.url()); // before Spring Boot 4
        } else if (server instanceof Redis redis) {
            // The host name of the URL follows a failover.
            properties.put("spring.data.redis.host", URI.create(redis.url()).getHost());
            properties.put("spring.data.redis.port", Redis.PORT);
            overrideIfSet(usual, properties, redis.url(), "spring.data.redis.url");
        } else if (server instanceof Kafka kafka) {
            properties.put("spring.kafka.bootstrap-servers", kafka.bootstrapServers());
            for (String client : List.of("producer", "consumer", "streams")) {
                overrideIfSet(
                        usual, properties, kafka.bootstrapServers(), "spring.kafka." + client + ".bootstrap-servers");
            }
        }
    }

    private static void addDataSource(
            String url, String password, String driver, PropertyResolver usual, Map<String, Object> properties) {
        // The driver's options, such as timeouts, decide how the service handles faults.
        String own = usual.resolvePlaceholders("${spring.datasource.url:}");
        String options = own.startsWith(url.substring(0, url.indexOf("//"))) ? own.replaceFirst("[^?]*", "") : "";
        properties.put("spring.datasource.url", url + (url.contains("?") ? options.replace('?', '&') : options));
        properties.put("spring.datasource.username", "app");
        properties.put("spring.datasource.password", password);
        properties.put("spring.datasource.driver-class-name", driver);
        properties.put("spring.r2dbc.url", url.replace("jdbc:", "r2dbc:"));
        properties.put("spring.r2dbc.username", "app");
        properties.put("spring.test.database.replace", "none");
        overrideIfSet(usual, properties, url, "spring.flyway.url", "spring.liquibase.url");
    }

    private static void overrideIfSet(
            PropertyResolver usual, Map<String, Object> properties, String value, String... names) {
        for (String name : names) {
            if (usual.containsProperty(name)) {
                properties.put(name, value);
            }
        }
    }
}
