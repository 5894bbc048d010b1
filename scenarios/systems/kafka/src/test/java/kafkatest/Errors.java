package kafkatest;

import dev.ariadne.sim.harness.Sim;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the producers' exceptions, and checks that a correct application would expect each of them. */
final class Errors {
    /** The exceptions that the documentation of {@code KafkaProducer} and {@code Callback} gives for outages, timeouts and fencing. */
    private static final List<String> EXPECTED = List.of(
            "TimeoutException",
            "BufferExhaustedException",
            "NetworkException",
            "NotLeaderOrFollowerException",
            "NotEnoughReplicasException",
            "NotEnoughReplicasAfterAppendException",
            "UnknownTopicOrPartitionException",
            "UnknownTopicIdException",
            "KafkaStorageException",
            "ConcurrentTransactionsException",
            "OutOfOrderSequenceException",
            "UnknownProducerIdException",
            "InvalidProducerEpochException",
            "ProducerFencedException",
            "TransactionAbortableException",
            "TransactionAbortedException");

    private record Kind(String call, String type) {}

    private final Sim sim;

    /** The first message of each kind of failure. */
    private final Map<Kind, String> failures = new LinkedHashMap<>();

    Errors(Sim sim) {
        this.sim = sim;
    }

    synchronized void add(String call, String client, Throwable exception) {
        Throwable cause = exception;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String type = cause.getClass().getSimpleName();
        if (String.valueOf(cause.getMessage()).contains("It is safe to abort the transaction and continue")) {
            type = "TransactionAbortableException"; // the producer throws a plain KafkaException here
        }
        failures.putIfAbsent(new Kind(call, type), client + ": " + cause.getMessage());
        if (!EXPECTED.contains(type)) {
            System.out.println(call + " failed: " + cause);
        }
    }

    /** The test calls this last, so that an exception does not hide the loss of data that follows it. */
    void check() {
        failures.forEach((kind, message) -> sim.always(
                "%s from %s is a documented error".formatted(kind.type(), kind.call()),
                EXPECTED.contains(kind.type()),
                () -> message));
    }
}
