package dev.ariadne.sim.network;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * The latency, bandwidth and fault rates of one direction of a link. Messages with different delays can overtake each other unless {@code
 * inOrder} is set.
 *
 * @param latency the delay between a message's departure and its arrival
 * @param loss the probability that a message is lost
 * @param duplicate the probability that a message arrives a second time, up to {@code duplicateNanos} after the first
 * @param corrupt the probability that one byte of a message is changed
 * @param bytesPerSecond the bandwidth, at which messages depart one at a time; 0 for no limit
 * @param queueBytes the capacity of the send queue, or 0 for no limit; a message that does not fit behind queued messages is dropped
 * @param inOrder whether messages arrive in the order in which they were sent; duplicates can still arrive out of order
 */
public record LinkQuality(
        Latency latency,
        double loss,
        double duplicate,
        long duplicateNanos,
        double corrupt,
        long bytesPerSecond,
        int queueBytes,
        boolean inOrder) {
    /** A healthy local network: delays are 100 to 300 µs, and 1% of messages are up to 5 ms late. */
    public static final LinkQuality GOOD = of(
            new Latency.Bimodal(new Latency.Uniform(100_000, 300_000), new Latency.Uniform(100_000, 5_300_000), 0.01));

    public LinkQuality {
        checkArgument(duplicateNanos >= 0, "duplicateNanos must not be negative, is %s", duplicateNanos);
        checkArgument(bytesPerSecond >= 0, "bytesPerSecond must not be negative, is %s", bytesPerSecond);
        checkArgument(queueBytes >= 0, "queueBytes must not be negative, is %s", queueBytes);
        checkProbability("loss", loss);
        checkProbability("duplicate", duplicate);
        checkProbability("corrupt", corrupt);
    }

    /** Returns a quality with the given latency, no faults and unlimited bandwidth. */
    public static LinkQuality of(Latency latency) {
        return new LinkQuality(latency, 0, 0, 1_000_000_000, 0, 0, 0, false);
    }

    private static void checkProbability(String name, double value) {
        checkArgument(value >= 0 && value <= 1, "%s must be from 0 to 1, is %s", name, value);
    }

    public LinkQuality withLatency(Latency other) {
        return new LinkQuality(other, loss, duplicate, duplicateNanos, corrupt, bytesPerSecond, queueBytes, inOrder);
    }

    public LinkQuality withLoss(double probability) {
        return new LinkQuality(
                latency, probability, duplicate, duplicateNanos, corrupt, bytesPerSecond, queueBytes, inOrder);
    }

    public LinkQuality withDuplicates(double probability, long upToNanos) {
        return new LinkQuality(latency, loss, probability, upToNanos, corrupt, bytesPerSecond, queueBytes, inOrder);
    }

    public LinkQuality withCorruption(double probability) {
        return new LinkQuality(
                latency, loss, duplicate, duplicateNanos, probability, bytesPerSecond, queueBytes, inOrder);
    }

    public LinkQuality withBandwidth(long perSecond, int queue) {
        return new LinkQuality(latency, loss, duplicate, duplicateNanos, corrupt, perSecond, queue, inOrder);
    }

    public LinkQuality withOrder() {
        return new LinkQuality(latency, loss, duplicate, duplicateNanos, corrupt, bytesPerSecond, queueBytes, true);
    }
}
