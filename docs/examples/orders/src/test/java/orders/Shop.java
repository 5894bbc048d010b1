package orders;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Ordinary clients of the service and of its Kafka topic. */
final class Shop {
    private Shop() {}

    /** Orders a book from a random instance, as a load balancer would choose it. */
    static void order(String id) throws IOException {
        String host = "orders" + ThreadLocalRandom.current().nextInt(1, 3);
        URI uri = URI.create("http://" + host + ":8080/orders/" + id + "?product=book");
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
        http.setRequestMethod("PUT");
        http.setConnectTimeout(1000);
        http.setReadTimeout(3000);
        http.getInputStream().close(); // throws if the status is 400 or higher
    }

    /** Reads the whole topic. */
    static List<String> events() {
        Map<String, Object> config = Map.of("bootstrap.servers", "kafka:9092", "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            TopicPartition topic = new TopicPartition("paid-orders", 0);
            consumer.assign(List.of(topic));
            long end = consumer.endOffsets(List.of(topic)).get(topic);
            List<String> events = new ArrayList<>();
            while (consumer.position(topic) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> events.add(record.value()));
            }
            return events;
        }
    }
}
