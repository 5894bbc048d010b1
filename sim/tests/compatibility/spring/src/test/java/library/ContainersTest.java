package library;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.utility.MountableFile;

/** An ordinary test with Testcontainers. */
@SpringBootTest
@Testcontainers
class ContainersTest {
    @Container
    @ServiceConnection
    static final PostgreSQLContainer postgres = new PostgreSQLContainer("postgres:17-alpine")
            .withDatabaseName("books")
            .withCopyFileToContainer(
                    MountableFile.forClasspathResource("shelf.sql"), "/docker-entrypoint-initdb.d/shelf.sql");

    @Container
    @ServiceConnection(name = "redis")
    static final GenericContainer<?> redis = new GenericContainer<>("redis:7").withExposedPorts(6379);

    @Container
    @ServiceConnection
    static final KafkaContainer kafka = new KafkaContainer("apache/kafka:4.1.0").withEnv("KAFKA_NUM_PARTITIONS", "2");

    @Autowired
    Loans loans;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    StringRedisTemplate cache;

    @Autowired
    KafkaTemplate<String, String> events;

    @Autowired
    ConsumerFactory<String, String> consumers;

    @Test
    void uses_all_three_servers() throws Exception {
        loans.lend("ada");
        cache.opsForValue().set("copies", loans.copies());
        events.send("loans", 1, "ada", cache.opsForValue().get("copies")).get();

        assertThat(jdbc.queryForObject("select current_database()", String.class))
                .isEqualTo("books");
        try (Consumer<String, String> consumer = consumers.createConsumer()) {
            TopicPartition second = new TopicPartition("loans", 1);
            consumer.assign(List.of(second));
            consumer.seek(second, 0);
            assertThat(consumer.poll(Duration.ofSeconds(30)))
                    .singleElement()
                    .matches(event -> event.value().equals("9"));
        }
    }
}
