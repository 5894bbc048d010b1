package dev.ariadne.sim.stack;

import static com.google.common.base.Preconditions.checkArgument;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The buffer sizes and timeouts of a {@link NetworkStack}. Times are measured on the host's clock.
 *
 * @param segmentBytes the maximum payload of a TCP segment
 * @param sendBufferBytes a connection's capacity for data that the peer has not acknowledged
 * @param receiveBufferBytes the capacity of a connection or UDP socket for data that the program has not read
 * @param ackDelayNanos how long a delayed acknowledgement waits for an outgoing packet to carry it
 * @param retryMinNanos the minimum time that the retransmission timeout adds to the round-trip time
 * @param retryMaxNanos the maximum retransmission timeout; the timeout doubles with each retry up to this value
 * @param connectNanos the timeout of a connection attempt
 * @param giveUpNanos how long a connection waits for an acknowledgement before it times out
 * @param orphanNanos how long a locally closed connection waits for the peer to close its end
 * @param loopbackNanos the delay of a packet from a host to itself
 */
@Internal
public record StackSettings(
        int segmentBytes,
        int sendBufferBytes,
        int receiveBufferBytes,
        long ackDelayNanos,
        long retryMinNanos,
        long retryMaxNanos,
        long connectNanos,
        long giveUpNanos,
        long orphanNanos,
        long loopbackNanos) {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    /** Settings that approximate the Linux defaults, except that segments are larger. */
    public static final StackSettings USUAL = new StackSettings(
            16 << 10,
            64 << 10,
            64 << 10,
            40 * MILLI,
            200 * MILLI,
            120 * SECOND,
            127 * SECOND,
            15 * 60 * SECOND,
            60 * SECOND,
            10_000);

    public StackSettings {
        checkArgument(segmentBytes > 0, "segmentBytes must be positive, is %s", segmentBytes);
        checkArgument(sendBufferBytes > 0, "sendBufferBytes must be positive, is %s", sendBufferBytes);
        checkArgument(receiveBufferBytes > 0, "receiveBufferBytes must be positive, is %s", receiveBufferBytes);
        checkArgument(ackDelayNanos >= 0, "ackDelayNanos must not be negative, is %s", ackDelayNanos);
        checkArgument(
                retryMinNanos > 0 && retryMinNanos <= retryMaxNanos,
                "times between tries must be positive and in order, are %s to %s",
                retryMinNanos,
                retryMaxNanos);
        checkArgument(connectNanos > 0, "connectNanos must be positive, is %s", connectNanos);
        checkArgument(giveUpNanos > 0, "giveUpNanos must be positive, is %s", giveUpNanos);
        checkArgument(orphanNanos > 0, "orphanNanos must be positive, is %s", orphanNanos);
        checkArgument(loopbackNanos >= 0, "loopbackNanos must not be negative, is %s", loopbackNanos);
    }

    /** Returns a copy with the given segment and buffer sizes. */
    public StackSettings withSizes(int segment, int sendBuffer, int receiveBuffer) {
        return new StackSettings(
                segment,
                sendBuffer,
                receiveBuffer,
                ackDelayNanos,
                retryMinNanos,
                retryMaxNanos,
                connectNanos,
                giveUpNanos,
                orphanNanos,
                loopbackNanos);
    }

    /** Returns a copy with the given timeouts. */
    public StackSettings withPatience(long retryMax, long connect, long giveUp) {
        return new StackSettings(
                segmentBytes,
                sendBufferBytes,
                receiveBufferBytes,
                ackDelayNanos,
                Math.min(retryMinNanos, retryMax),
                retryMax,
                connect,
                giveUp,
                orphanNanos,
                loopbackNanos);
    }
}
