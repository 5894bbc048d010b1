package dev.ariadne.scenarios.lab.bench;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Generates a history of atomic registers. Half of the operations are reads, and each operation takes effect at a
 * separate instant between its invocation and its completion. The same arguments give the same history.
 *
 * @param operations the number of operations
 * @param clients the number of concurrent clients; a crashed client is replaced
 * @param keys the number of registers; 1 for a single unnamed register
 * @param values the number of distinct written values; 0 if each value is written once
 * @param crashedWrites the number of evenly spread writes that never complete; half of them take effect
 * @param staleAfter the number of operations after which one read is stale, or {@code NEVER} for no stale read. The
 *     stale read returns a value that was overwritten before the read began. If each value is written once, that makes
 *     the history non-linearizable.
 */
record SyntheticHistory(int operations, int clients, int keys, int values, int crashedWrites, int staleAfter) {
    static final int NEVER = Integer.MAX_VALUE;

    /** Returns the settings for one register with unique values and no crashed clients. */
    static SyntheticHistory register(int operations, int clients) {
        return new SyntheticHistory(operations, clients, 1, 0, 0, NEVER);
    }

    SyntheticHistory withValues(int some) {
        return new SyntheticHistory(operations, clients, keys, some, crashedWrites, staleAfter);
    }

    SyntheticHistory withKeys(int some) {
        return new SyntheticHistory(operations, clients, some, values, crashedWrites, staleAfter);
    }

    SyntheticHistory withCrashedWrites(int some) {
        return new SyntheticHistory(operations, clients, keys, values, some, staleAfter);
    }

    SyntheticHistory withStaleRead() {
        return new SyntheticHistory(operations, clients, keys, values, crashedWrites, operations - operations / 10);
    }

    History play(long seed) {
        return new Players(new Random(seed)).play();
    }

    private final class Players {
        private final Random random;
        private final Recorder recorder = new Recorder();
        private final @Nullable Call[] open = new Call[clients];
        private final @Nullable Effect[] effects = new Effect[clients];

        /** The current value of each key. */
        private final @Nullable Object[] value = new Object[keys];

        /** For each key, the value of the write that completed last. */
        private final @Nullable Object[] written = new Object[keys];

        /** For each key, a value that a completed write has certainly replaced. */
        private final @Nullable Object[] replaced = new Object[keys];

        private int asked;
        private int doomed;
        private int crashed;
        private int busy;
        private boolean stale;

        Players(Random random) {
            this.random = random;
        }

        History play() {
            while (asked < operations || busy > 0) {
                int client = random.nextInt(clients);
                Call call = open[client];
                Effect effect = effects[client];
                if (call == null) {
                    if (asked < operations) {
                        open[client] = invoke(client);
                        busy++;
                    }
                } else if (effect == null) {
                    effects[client] = apply(call);
                } else {
                    if (call.crashes) {
                        crashed++;
                    } else {
                        complete(call, effect);
                    }
                    open[client] = null;
                    effects[client] = null;
                    busy--;
                }
            }
            return recorder.history();
        }

        private Call invoke(int client) {
            int key = random.nextInt(keys);
            boolean reads = random.nextBoolean();
            Object fresh = reads ? null : fresh();
            // a crashed client continues under a new process number
            long process = client + (long) clients * crashed;
            int id = recorder.invoke(process, named() ? "k" + key : null, function(reads), fresh, 0);
            boolean crashes =
                    !reads && doomed < crashedWrites && doomed * (long) operations <= asked * (long) crashedWrites;
            doomed += crashes ? 1 : 0;
            asked++;
            return new Call(id, key, fresh, reads ? replaced[key] : written[key], crashes);
        }

        private String function(boolean reads) {
            if (named()) {
                return reads ? "get" : "put";
            }
            return reads ? "read" : "write";
        }

        private boolean named() {
            return keys > 1;
        }

        private Object fresh() {
            long number = values > 0 ? 1 + random.nextInt(values) : asked + 1L;
            return named() ? "v" + number : (Object) number;
        }

        private Effect apply(Call call) {
            if (call.written != null && !(call.crashes && random.nextBoolean())) {
                value[call.key] = call.written;
            }
            return new Effect(call.written == null ? value[call.key] : null);
        }

        private void complete(Call call, Effect effect) {
            if (call.written != null) {
                replaced[call.key] = call.earlier;
                written[call.key] = call.written;
                recorder.complete(call.id, Outcome.OK, effect.answer, 0);
                return;
            }
            boolean lies = !stale && asked > staleAfter && call.earlier != null;
            stale |= lies;
            recorder.complete(call.id, Outcome.OK, lies ? call.earlier : effect.answer, 0);
        }
    }

    /**
     * An operation in flight.
     *
     * @param written the value to write; null for a read
     * @param earlier a value that was written before this operation began. For a read, it had also been overwritten by then.
     */
    private record Call(
            int id,
            int key,
            @Nullable Object written,
            @Nullable Object earlier,
            boolean crashes) {}

    /** The result of a call that has taken effect. */
    private record Effect(@Nullable Object answer) {}
}
