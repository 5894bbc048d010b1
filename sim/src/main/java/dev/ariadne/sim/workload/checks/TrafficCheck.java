package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.workload.load.Call;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.LoadCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Detects operations that still succeed after the faults but no longer send their data, for example because they only fill a buffer. */
final class TrafficCheck implements LoadCheck {
    private static final String BYTES = "bytes-per-operation";
    private static final int SHORT_SERIES_MAX = 100;

    private final Load load;
    private final Harness harness;

    /** In the reference run, the bytes that the load had sent after each successful operation. */
    private final List<Long> bytesAtSuccesses = new ArrayList<>();

    private Totals atStart = new Totals(0, 0);
    private Totals atEndOfFaults = atStart;

    private record Totals(long bytes, long successes) {
        OptionalLong bytesPerSuccessSince(Totals earlier) {
            return successes == earlier.successes
                    ? OptionalLong.empty()
                    : OptionalLong.of((bytes - earlier.bytes) / (successes - earlier.successes));
        }
    }

    TrafficCheck(Load load) {
        this.load = load;
        harness = load.harness();
    }

    @Override
    public void operationEnded(Call call, @Nullable Throwable thrown, boolean counts) {
        if (thrown == null && harness.reference().isBeingMeasured()) {
            bytesAtSuccesses.add(load.sentBytes());
        }
    }

    @Override
    public void loadStarted() {
        atStart = totals();
    }

    private Totals totals() {
        return new Totals(load.sentBytes(), load.ids().acknowledged().size());
    }

    @Override
    public void faultsEnded() {
        atEndOfFaults = totals();
    }

    @Override
    public void recoveryEnded() {
        OptionalLong before = atEndOfFaults.bytesPerSuccessSince(atStart);
        OptionalLong after = totals().bytesPerSuccessSince(atEndOfFaults);
        int length = (int) (totals().successes - atEndOfFaults.successes);
        if (load.settings().isEmbedded() || before.isEmpty() || after.isEmpty()) {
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
                        .report(Observation.certain(
                                GenericCheck.TRAFFIC_COLLAPSE,
                                "After the faults, " + load.name() + " sends " + after.getAsLong()
                                        + " bytes for each successful operation, but at least " + usual
                                        + " without faults. The operations may no longer have an effect."));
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
        return IntStream.range(length, bytesAtSuccesses.size())
                .mapToLong(end -> (bytesAtSuccesses.get(end) - bytesAtSuccesses.get(end - length)) / length)
                .reduce(ofLastSeries, Math::min);
    }
}
