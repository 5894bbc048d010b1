package kafkatest;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** A partition of one of the test's topics. */
record Partition(String topic, int index) {
    static final List<String> TOPICS = List.of("orders", "payments");
    static final int PER_TOPIC = 3;
    static final List<Partition> ALL = TOPICS.stream()
            .flatMap(topic -> IntStream.range(0, PER_TOPIC).mapToObj(index -> new Partition(topic, index)))
            .toList();

    static Partition any(Random random) {
        return ALL.get(random.nextInt(ALL.size()));
    }

    @Override
    public String toString() {
        return topic + "-" + index;
    }
}
