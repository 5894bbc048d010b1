package dev.ariadne.scenarios.steps;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Draws;
import java.util.List;
import java.util.SortedMap;

/** Generates the settings of a run under the step scheduler. The run itself generates its moves. */
public enum StepScenario implements PlanSource {
    STORE(StepScenario.STORE_NAME),
    REPLICA(StepScenario.REPLICA_NAME);

    public static final String STORE_NAME = "steps";
    public static final String REPLICA_NAME = "steps-replica";

    private final String text;

    StepScenario(String text) {
        this.text = text;
    }

    /** Returns the scenario with one of the two names. */
    public static StepScenario named(String name) {
        return name.equals(REPLICA_NAME) ? REPLICA : STORE;
    }

    @Override
    public String text() {
        return text;
    }

    /** Returns false, because the faults are moves, which a plan lists as operations. */
    @Override
    public boolean hasFaults() {
        return false;
    }

    @Override
    public Plan plan(long seed) {
        Draws draws = Draws.of(seed, "steps.knobs");
        SortedMap<String, String> knobs = limits(protocol(draws), draws)
                .with(Knob.LOG_GROWTH_BYTES, logGrowthBytes(seed))
                .toText();
        knobs.put(StepSettings.RANDOM_STEPS, Integer.toString(400 + draws.nextInt(2_200)));
        knobs.put(StepSettings.SHUFFLE, Long.toString(oneOf(draws, 0, 1, 1, 1)));
        knobs.put(StepSettings.REORDER_PERCENT, Long.toString(oneOf(draws, 0, 10, 50, 100)));
        knobs.put(StepSettings.REPORT_PROGRESS, Long.toString(oneOf(draws, 0, 1)));
        if (this == STORE) {
            knobs.put(StepSettings.REQUEST_PATH, Long.toString(oneOf(draws, 0, 0, 0, 1, 2)));
        }
        return new Plan(text, seed, knobs, List.of(), List.of());
    }

    /** Ticks are long, so that a stalled disk reaches its timeout within a few of them. */
    private static Knobs protocol(Draws draws) {
        long voters = oneOf(draws, 1, 2, 3, 3, 3, 3, 3, 4, 5, 5);
        long spares = voters < 3 || draws.nextBoolean() ? oneOf(draws, 1, 2) : 0;
        boolean checksQuorum = draws.nextBoolean();
        long tickMillis = oneOf(draws, 100, 200, 400, 800);
        long attemptMillis = tickMillis * oneOf(draws, 2, 4, 8);
        return Knobs.USUAL
                .with(Knob.NODES, voters)
                .with(Knob.SPARES, spares)
                .with(Knob.CLIENTS, 8)
                .with(Knob.TICK_MILLIS, tickMillis)
                .with(Knob.ELECTION_TICKS, oneOf(draws, 4, 5, 6))
                .with(Knob.HEARTBEAT_TICKS, oneOf(draws, 1, 2))
                // Without PreVote, a removed node can depose leaders indefinitely.
                .with(Knob.PRE_VOTE, spares > 0 ? 1 : oneOf(draws, 0, 1))
                .with(Knob.CHECK_QUORUM, checksQuorum ? 1 : 0)
                .with(Knob.LEASE, checksQuorum ? oneOf(draws, 0, 0, 0, 1, 1, 2) : 0)
                .with(Knob.LEASE_DRIFT_TICKS, oneOf(draws, 0, 1, 1, 2))
                .with(Knob.FORWARD_PROPOSALS, oneOf(draws, 0, 0, 0, 1))
                .with(Knob.ATTEMPT_MILLIS, attemptMillis)
                .with(Knob.OPERATION_MILLIS, attemptMillis * oneOf(draws, 1, 2, 4))
                .with(Knob.LATE_TICKETS, oneOf(draws, 0, 0, 0, 1))
                .with(Knob.BUGGIFY, oneOf(draws, 0, 1));
    }

    /** The limits are tiny, so that a few entries fill a message, a window or a segment, and cause a snapshot. */
    private static Knobs limits(Knobs knobs, Draws draws) {
        long valueBytes = oneOf(draws, 0, 0, 0, 0, 0, 100, 500, 2_500);
        return knobs.with(Knob.VALUE_BYTES, valueBytes)
                .with(Knob.MESSAGE_BYTES, draws.nextBoolean() ? 1 : 64L << draws.nextInt(5))
                .with(Knob.INFLIGHT_MESSAGES, 1L << draws.nextInt(5))
                .with(Knob.APPLY_BYTES, oneOf(draws, 1, 4_096))
                .with(Knob.UNCOMMITTED_BYTES, draws.nextInt(4) == 0 ? 64L << draws.nextInt(3) : 1 << 26)
                .with(Knob.SNAPSHOT_ENTRIES, 2L << draws.nextInt(7))
                .with(Knob.CATCH_UP_ENTRIES, oneOf(draws, 0, 1, 3))
                .with(Knob.CHUNK_BYTES, oneOf(draws, 64 + valueBytes, 128 + valueBytes, 1 << 16, 1 << 16))
                .with(Knob.SEGMENT_BYTES, 256L << draws.nextInt(6))
                .with(Knob.SESSIONS, oneOf(draws, 2, 16, 16, 16))
                .with(Knob.WAITING, 2L << draws.nextInt(5));
    }

    /** In a quarter of the seeds, the interval between snapshots grows. Small states reach only the lower limit. */
    private static long logGrowthBytes(long seed) {
        Draws draws = Draws.of(seed, "steps.log-growth");
        return draws.nextInt(4) == 0 ? oneOf(draws, 512, 8_192) : 0;
    }

    private static long oneOf(Draws draws, long... values) {
        return values[draws.nextInt(values.length)];
    }

    @Override
    public List<Count> counts() {
        return Count.ofMachines(
                Count.OPERATIONS_REFUSED,
                Count.VOTES,
                Count.COMMITS,
                Count.LOGS_TRUNCATED,
                Count.SNAPSHOTS_INSTALLED,
                Count.MEMBERSHIP_CHANGES,
                Count.TRANSFERS,
                Count.CORES,
                Count.CRASHES,
                Count.FAIL_STOPS,
                Count.MESSAGES_DUPLICATED,
                Count.MESSAGES_DAMAGED,
                Count.CPU_MICROS);
    }
}
