package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.process.Supervisor;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Lists the disk calls that a {@link Fault.CrashInCall} can target. These are the calls that servers made while the test allowed faults. */
@Internal
public final class DiskCallLog {
    /**
     * The kinds of calls to list. Reads are omitted because they change nothing, so a crash during a read is equivalent
     * to a crash at the next call of another kind.
     */
    private static final List<DiskCall> KINDS = List.of(DiskCall.WRITE, DiskCall.SYNC, DiskCall.META);

    /** Identifies the {@code count}-th disk call of the given kind on one node, counted from the time {@code from}. */
    public record Call(int node, DiskCall kind, long from, int count) {}

    /** The calls of one kind that one node made during one period of faults, stored as a range of the disk's call counter. */
    private static final class Period {
        final Call first;
        final long begin;
        long end = -1;

        Period(Call first, long begin) {
            this.first = first;
            this.begin = begin;
        }
    }

    private final Supervisor supervisor;
    private final List<Period> periods = new ArrayList<>();

    DiskCallLog(Supervisor supervisor) {
        this.supervisor = supervisor;
    }

    /** Begins a period in which the given nodes may crash, unless a period is already open. */
    public void open(long now, List<Integer> nodes) {
        if (periods.stream().anyMatch(period -> period.end < 0)) {
            return;
        }
        for (int node : nodes) {
            for (DiskCall kind : KINDS) {
                Call first = new Call(node, kind, now, 1);
                periods.add(new Period(first, counter(first)));
            }
        }
    }

    void close() {
        periods.stream().filter(period -> period.end < 0).forEach(period -> period.end = counter(period.first));
    }

    /** Ends the current period, and returns the calls of all periods. */
    public List<Call> calls() {
        close();
        List<Call> calls = new ArrayList<>();
        for (Period period : periods) {
            for (int count = 1; count <= period.end - period.begin; count++) {
                calls.add(new Call(period.first.node(), period.first.kind(), period.first.from(), count));
            }
        }
        return calls;
    }

    private long counter(Call call) {
        return supervisor.process(call.node()).disk().faults().calls(call.kind());
    }
}
