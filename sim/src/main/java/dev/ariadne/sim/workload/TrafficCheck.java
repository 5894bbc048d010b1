package dev.ariadne.sim.workload;

import dev.ariadne.sim.check.GenericCheck;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Detects operations that still succeed after the faults but no longer send their data, for example because they only fill a buffer. */
final class TrafficCheck {
    private static final String BYTES = "bytes-per-operation";
    private static final int SHORT_SERIES_MAX = 100;

    private final Load load;
    private final Harness harness;
    private final Totals atStart;
    private Totals atEndOfFaults;

    private record Totals(long bytes, long successes) {
        OptionalLong bytesPerSuccessSince(Totals earlier) {
            return successes == earlier.successes
                    ? OptionalLong.empty()
                    : OptionalLong.of((bytes - earlier.bytes) / (successes - earlier.successes));
        }
    }

    /** Must be called when the load starts. */
    TrafficCheck(Load load, Harness harness) {
        this.load = load;
        this.harness = harness;
        atStart = totals();
        atEndOfFaults = atStart;
    }

    private Totals totals() {
        return new Totals(load.sentBytes(), load.workload.acknowledged.size());
    }

    void faultsEnded() {
        atEndOfFaults = totals();
    }

    /** Must be called when the load has recovered. */
    void check() {
        OptionalLong before = atEndOfFaults.bytesPerSuccessSince(atStart);
        OptionalLong after = totals().bytesPerSuccessSince(atEndOfFaults);
        int length = (int) (totals().successes - atEndOfFaults.successes);
        if (load.isEmbedded || before.isEmpty() || after.isEmpty()) {
            return; // a crash resets the count of bytes
        } else if (harness.reference().isBeingMeasured()) {
            harness.reference().put(load.measurement(BYTES), leastBytesPerSuccess(length, after.getAsLong()));
            for (int shorter = 1; shorter < Math.min(length, SHORT_SERIES_MAX); shorter++) {
                harness.reference()
                        .put(load.measurement(BYTES + shorter), leastBytesPerSuccess(shorter, after.getAsLong()));
            }
        } else if (2 * after.getAsLong() <= before.getAsLong() && before.getAsLong() > 0) {
            long usual = harness.reference().get(load.measurement(BYTES)).orElse(0);
            if (4 * after.getAsLong() < usual && isQuieterThanEverySeries(length, after.getAsLong())) {
                harness.alarms()
                        .raise(
                                GenericCheck.TRAFFIC_COLLAPSE,
                                "After the faults, " + load.workload.name + " sends " + after.getAsLong()
                                        + " bytes for each successful operation, but at least " + usual
                                        + " without faults. The operations may no longer have an effect.");
            }
        }
    }

    /** A recovery from faults can have fewer operations than that of the reference run, so it may lack the large ones. */
    private boolean isQuieterThanEverySeries(int length, long bytes) {
        return bytes == 0
                || 4 * bytes
                        < harness.reference()
                                .get(load.measurement(BYTES + length))
                                .orElse(Long.MAX_VALUE);
    }

    /** Operations differ in size, and a recovery has only a few. It is therefore compared with the quietest series of that length in the reference run. */
    private long leastBytesPerSuccess(int length, long ofLastSeries) {
        List<Long> sent = load.bytesAtSuccesses;
        return IntStream.range(length, sent.size())
                .mapToLong(end -> (sent.get(end) - sent.get(end - length)) / length)
                .reduce(ofLastSeries, Math::min);
    }
}
