package kafkatest;

import dev.ariadne.sim.harness.Sim;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Stores the sent and received records, and checks them against Kafka's guarantees. */
final class History {
    /** The result of a transaction, as its producer knows it. */
    enum Outcome {
        /** The producer has not requested a commit, or it has aborted the transaction after a failed commit. */
        ABORTED,
        INDETERMINATE,
        COMMITTED
    }

    /** A transaction, whose records must all become visible or all stay invisible. */
    static final class Transaction {
        final int id;
        private final List<Sent> records = new ArrayList<>();
        Outcome outcome = Outcome.ABORTED;

        private Transaction(int id) {
            this.id = id;
        }
    }

    /** A record that a producer has sent. Its ID is its index in the history. */
    record Sent(int id, String producer, Partition partition, boolean isIdempotent, Transaction transaction) {
        @Override
        public String toString() {
            return "record " + id + " from " + producer + " for " + partition;
        }
    }

    private record Position(Partition partition, long offset) {
        @Override
        public String toString() {
            return "offset " + offset + " of " + partition;
        }
    }

    private record Sighting(Sent sent, String client) {}

    private record Source(String producer, Partition partition) {}

    private final Sim sim;
    private final List<Sent> sent = new ArrayList<>();
    private final List<Transaction> transactions = new ArrayList<>();
    private final Map<Position, Sighting> sightings = new LinkedHashMap<>();
    private final Map<Sent, Position> acknowledged = new LinkedHashMap<>();

    /** The offsets that each consumer has received from each partition, in order of arrival. */
    private final Map<String, Map<Partition, List<Long>>> received = new LinkedHashMap<>();

    History(Sim sim) {
        this.sim = sim;
    }

    synchronized Transaction begin() {
        Transaction transaction = new Transaction(transactions.size());
        transactions.add(transaction);
        return transaction;
    }

    /** Registers a record before it is sent. The transaction is null for a record outside transactions. */
    synchronized Sent send(String producer, Partition partition, boolean isIdempotent, Transaction transaction) {
        Sent record = new Sent(sent.size(), producer, partition, isIdempotent, transaction);
        sent.add(record);
        if (transaction != null) {
            transaction.records.add(record);
        }
        return record;
    }

    synchronized void acknowledge(Sent record, long offset) {
        Position position = new Position(record.partition(), offset);
        acknowledged.put(record, position);
        sight(position, new Sighting(record, record.producer()));
    }

    synchronized void receive(String consumer, Partition partition, long offset, int id) {
        Sent record = sent.get(id);
        Position position = new Position(partition, offset);
        sim.always(
                "a record appears only in the partition that it was sent to",
                record.partition().equals(partition),
                () -> consumer + " received " + record + " at " + position);
        sight(position, new Sighting(record, consumer));
        offsets(consumer, partition).add(offset);
    }

    private void sight(Position position, Sighting now) {
        Sighting first = sightings.computeIfAbsent(position, unused -> now);
        sim.always(
                "all clients see the same record at an offset",
                first.sent().equals(now.sent()),
                () -> "At %s, %s saw %s, and then %s saw %s"
                        .formatted(position, first.client(), first.sent(), now.client(), now.sent()));
    }

    private List<Long> offsets(String consumer, Partition partition) {
        return received.computeIfAbsent(consumer, unused -> new LinkedHashMap<>())
                .computeIfAbsent(partition, unused -> new ArrayList<>());
    }

    /** Checks the history against the records of a consumer that has read all partitions after the producers finished. */
    void check(String lastConsumer) {
        Map<Sent, Position> log = new LinkedHashMap<>();
        for (Partition partition : Partition.ALL) {
            for (long offset : offsets(lastConsumer, partition)) {
                Position position = new Position(partition, offset);
                Sent record = sightings.get(position).sent();
                Position earlier = log.put(record, position);
                sim.always(
                        "an idempotent producer writes no duplicates",
                        earlier == null || !record.isIdempotent(),
                        () -> record + " is at " + earlier + " and at " + position);
            }
        }
        checkTransactions(log.keySet());
        checkAcknowledgements(lastConsumer);
        checkProducerOrder(log);
        checkConsumerOrder(lastConsumer);
        sim.sometimes("a send fails", acknowledged.size() < sent.size());
        sim.sometimes("a record is acknowledged", !acknowledged.isEmpty());
    }

    private void checkTransactions(Set<Sent> log) {
        for (Transaction transaction : transactions) {
            List<Sent> visible =
                    transaction.records.stream().filter(log::contains).toList();
            List<Sent> missing = transaction.records.stream()
                    .filter(record -> !log.contains(record))
                    .toList();
            sim.always(
                    "transactions are atomic",
                    switch (transaction.outcome) {
                        case ABORTED -> visible.isEmpty();
                        case COMMITTED -> missing.isEmpty();
                        case INDETERMINATE -> visible.isEmpty() || missing.isEmpty();
                    },
                    () -> "Transaction %d is %s for its producer. Visible: %s. Missing: %s."
                            .formatted(transaction.id, transaction.outcome, visible, missing));
            sim.sometimes("a transaction commits", transaction.outcome == Outcome.COMMITTED);
        }
    }

    private void checkAcknowledgements(String lastConsumer) {
        Set<Position> read = new LinkedHashSet<>();
        received.get(lastConsumer)
                .forEach((partition, offsets) -> offsets.forEach(offset -> read.add(new Position(partition, offset))));
        acknowledged.forEach((record, position) -> sim.always(
                "acknowledged records survive",
                record.transaction() != null || read.contains(position),
                () -> record + " was acknowledged at " + position + ", but is missing"));
    }

    /** A send that has failed may still take effect at any time, so only acknowledged records have an order. */
    private void checkProducerOrder(Map<Sent, Position> log) {
        Map<Source, Sent> latest = new LinkedHashMap<>();
        for (Sent record : log.keySet()) {
            if (record.isIdempotent() && acknowledged.containsKey(record)) {
                Sent previous = latest.put(new Source(record.producer(), record.partition()), record);
                sim.always(
                        "an idempotent producer's records stay in order",
                        previous == null || previous.id() < record.id(),
                        () -> record + " is at " + log.get(record) + ", after " + previous);
            }
        }
    }

    private void checkConsumerOrder(String lastConsumer) {
        received.forEach((consumer, partitions) -> partitions.forEach((partition, offsets) -> {
            List<Long> all = offsets(lastConsumer, partition);
            for (int i = 0; i < offsets.size(); i++) {
                Long actual = offsets.get(i);
                Long expected = i < all.size() ? all.get(i) : null;
                sim.always(
                        "consumers receive the same records in the same order",
                        actual.equals(expected) && (i == 0 || offsets.get(i - 1) < actual),
                        () -> "%s received offset %d of %s where %s received %s"
                                .formatted(consumer, actual, partition, lastConsumer, expected));
            }
        }));
    }
}
