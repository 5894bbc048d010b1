package orders;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Publishes the ID of each paid order to Kafka at least once, through a transactional outbox. Version 2 adds the
 * product as the record's key.
 */
@Component
class OrderEvents {
    /** The key is null for an event that version 1 has written or read. */
    record Event(String key, String orderId) {}

    private final JdbcTemplate jdbc;
    private final TransactionTemplate transactions;
    private final KafkaTemplate<String, String> kafka;
    private final int version;
    private final Bug bug;

    OrderEvents(
            JdbcTemplate jdbc,
            PlatformTransactionManager manager,
            KafkaTemplate<String, String> kafka,
            @Value("${orders.version}") int version,
            @Value("${orders.bug}") Bug bug) {
        this.jdbc = jdbc;
        this.transactions = new TransactionTemplate(manager);
        this.kafka = kafka;
        this.version = version;
        this.bug = bug;
    }

    /** Stores the event in the caller's transaction. */
    void addToOutbox(Order order) {
        if (version == 1) {
            jdbc.update("insert into outbox (order_id) values (?)", order.id);
        } else if (bug == Bug.CHANGED_FORMAT) {
            jdbc.update("insert into outbox (order_id) values (?)", order.product + "/" + order.id);
        } else {
            jdbc.update("insert into outbox (order_id, product) values (?, ?)", order.id, order.product);
        }
    }

    void publish(Order order) {
        send(new Event(version == 1 ? null : order.product, order.id));
    }

    /** The deletion commits only after Kafka has acknowledged every event. */
    @Scheduled(fixedDelay = 200)
    void relayOutbox() {
        transactions.executeWithoutResult(
                status -> takeFromOutbox().stream().map(this::send).toList().forEach(CompletableFuture::join));
    }

    private List<Event> takeFromOutbox() {
        if (version == 1) {
            return jdbc.query("delete from outbox returning order_id", (row, n) -> new Event(null, row.getString(1)));
        } else if (bug == Bug.CHANGED_FORMAT) {
            return jdbc.query("delete from outbox returning order_id", (row, n) -> parse(row.getString(1)));
        }
        return jdbc.query(
                "delete from outbox returning product, order_id",
                (row, n) -> new Event(row.getString(1), row.getString(2)));
    }

    /** Reads both formats, so a test of version 2 passes even with rows that version 1 has left behind. */
    private static Event parse(String text) {
        String[] parts = text.split("/", 2);
        return parts.length == 1 ? new Event(null, text) : new Event(parts[0], parts[1]);
    }

    private CompletableFuture<?> send(Event event) {
        return kafka.send("paid-orders", event.key(), event.orderId());
    }
}
