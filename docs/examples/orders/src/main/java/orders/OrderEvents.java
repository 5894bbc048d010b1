package orders;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Publishes the ID of each paid order to Kafka at least once, through a transactional outbox. */
@Component
class OrderEvents {
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transactions;
    private final KafkaTemplate<String, String> kafka;

    OrderEvents(JdbcTemplate jdbc, PlatformTransactionManager manager, KafkaTemplate<String, String> kafka) {
        this.jdbc = jdbc;
        this.transactions = new TransactionTemplate(manager);
        this.kafka = kafka;
    }

    /** Stores the event in the caller's transaction. */
    void addToOutbox(String orderId) {
        jdbc.update("insert into outbox values (?)", orderId);
    }

    CompletableFuture<?> publish(String orderId) {
        return kafka.send("paid-orders", orderId);
    }

    /** The deletion commits only after Kafka has acknowledged every event. */
    @Scheduled(fixedDelay = 500)
    void relayOutbox() {
        transactions.executeWithoutResult(status -> {
            List<String> orderIds = jdbc.queryForList("delete from outbox returning order_id", String.class);
            orderIds.stream().map(this::publish).toList().forEach(CompletableFuture::join);
        });
    }
}
