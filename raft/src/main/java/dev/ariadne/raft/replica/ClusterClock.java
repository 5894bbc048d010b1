package dev.ariadne.raft.replica;

import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The time of day according to the members' reports, as part of the replicated state. It is the second highest of their
 * latest reports, so one member with a fast clock cannot advance it.
 */
final class ClusterClock {
    /**
     * A log entry with a member's time.
     *
     * @param isOnlyVoter whether the time counts without a second report
     * @param sessionsMax the member's limit, as in {@link Envelope.Header}
     */
    record Report(long member, long millis, boolean isOnlyVoter, int sessionsMax) {
        /** Follows {@link Envelope#MAGIC}, where an envelope has 0 or 1. */
        private static final int TAG = 2;

        static boolean isIn(Bytes data) {
            return Envelope.hasMagic(data)
                    && data.length() > Long.BYTES
                    && data.buffer().get(Long.BYTES) == TAG;
        }

        Bytes encode() {
            ByteWriter out = new ByteWriter().int64(Envelope.MAGIC).int8(TAG);
            return Bytes.wrap(out.int64(member)
                    .int64(millis)
                    .int8(isOnlyVoter ? 1 : 0)
                    .int32(sessionsMax)
                    .toByteArray());
        }

        static Report decode(Bytes data) throws CodecException {
            ByteReader in = new ByteReader(data.toByteArray(), Long.BYTES + 1, data.length());
            return new Report(in.int64("member"), in.int64("time"), in.bool("is the only voter"), in.int32("limit"));
        }
    }

    private record Reading(long member, long millis) {}

    static final ClusterClock UNSET = new ClusterClock(new Reading(0, 0), new Reading(0, 0));

    private final Reading highest;
    private final Reading second;

    private ClusterClock(Reading highest, Reading second) {
        this.highest = highest;
        this.second = second;
    }

    long millis() {
        return second.millis();
    }

    ClusterClock after(Report report) {
        Reading latest = new Reading(report.member(), report.millis());
        if (report.isOnlyVoter()) {
            return new ClusterClock(latest, new Reading(0, report.millis()));
        }
        List<Reading> readings = new ArrayList<>(List.of(highest, second));
        readings.removeIf(reading -> reading.member() == report.member());
        readings.add(latest);
        readings.sort(Comparator.comparingLong(Reading::millis).reversed());
        return new ClusterClock(readings.get(0), readings.get(1));
    }

    /** Forgets a removed member's reading, which its replacement could otherwise confirm with the same fast clock. */
    ClusterClock without(long member) {
        return highest.member() == member ? new ClusterClock(second, new Reading(0, second.millis())) : this;
    }

    void write(ByteWriter out) {
        out.int64(highest.member())
                .int64(highest.millis())
                .int64(second.member())
                .int64(second.millis());
    }

    static ClusterClock read(ByteReader in) throws CodecException {
        Reading highest = new Reading(in.int64("member"), in.int64("time"));
        return new ClusterClock(highest, new Reading(in.int64("member"), in.int64("time")));
    }
}
