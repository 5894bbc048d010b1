package dev.ariadne.scenarios.lab.bench;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Generates a history of atomic registers. Half of the operations are reads, and each operation takes effect at a
 * separate instant between its invocation and its completion. For a store, the history also has deletes and
 * compare-and-sets. The same arguments give the same history.
 *
 * @param operations the number of operations
 * @param clients the number of concurrent clients; a crashed client is replaced
 * @param keys the number of registers; 1 for a single unnamed register
 * @param values the number of distinct written values; 0 if each value is written once
 * @param crashedWrites the number of evenly spread writes that never complete; half of them take effect
 * @param staleAfter the number of operations after which one read is stale, or {@code NEVER} for no stale read. The
 *     stale read returns a value that was overwritten before the read began. If each value is written once, that makes
 *     the history non-linearizable.
 * @param store whether the clients use the operation mix of the simulator's clients and report indeterminate
 *     operations; such a history has no stale read
 */
record SyntheticHistory(
        int operations, int clients, int keys, int values, int crashedWrites, int staleAfter, boolean store) {
    static final int NEVER = Integer.MAX_VALUE;

    /** Returns the settings for one register with unique values and no crashed clients. */
    static SyntheticHistory register(int operations, int clients) {
        return new SyntheticHistory(operations, clients, 1, 0, 0, NEVER, false);
    }

    /** Like {@link #register}, for a store. */
    static SyntheticHistory store(int operations, int clients) {
        return new SyntheticHistory(operations, clients, 1, 0, 0, NEVER, true);
    }

    SyntheticHistory withValues(int some) {
        return new SyntheticHistory(operations, clients, keys, some, crashedWrites, staleAfter, store);
    }

    SyntheticHistory withKeys(int some) {
        return new SyntheticHistory(operations, clients, some, values, crashedWrites, staleAfter, store);
    }

    SyntheticHistory withCrashedWrites(int some) {
        return new SyntheticHistory(operations, clients, keys, values, some, staleAfter, store);
    }

    SyntheticHistory withStaleRead() {
        return new SyntheticHistory(
                operations, clients, keys, values, crashedWrites, operations - operations / 10, store);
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

        /** For each key and client, the value that the client last observed. */
        private final @Nullable Object[] seen = new Object[keys * clients];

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
                        if (store) {
                            recorder.complete(call.id, Outcome.UNKNOWN, null, 0);
                        }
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
            String function = store ? function(random.nextInt(100)) : random.nextBoolean() ? "get" : "put";
            boolean reads = function.equals("get");
            boolean deletes = function.equals("delete");
            Object fresh = reads || deletes ? null : fresh();
            Object expected = seen[key * clients + client];
            Object input = function.equals("cas") ? Arrays.asList(expected, fresh) : fresh;
            // a crashed client continues under a new process number
            long process = client + (long) clients * crashed;
            int id = recorder.invoke(process, named() ? "k" + key : null, named() ? function : plain(reads), input, 0);
            boolean crashes =
                    !reads && doomed < crashedWrites && doomed * (long) operations <= asked * (long) crashedWrites;
            doomed += crashes ? 1 : 0;
            asked++;
            return new Call(id, function, client, key, expected, fresh, reads ? replaced[key] : written[key], crashes);
        }

        /** Chooses the type of an operation, with the same probabilities as the simulator's workload. */
        private static String function(int percent) {
            return percent < 40 ? "put" : percent < 75 ? "get" : percent < 95 ? "cas" : "delete";
        }

        private static String plain(boolean reads) {
            return reads ? "read" : "write";
        }

        private boolean named() {
            return store || keys > 1;
        }

        private Object fresh() {
            long number = values > 0 ? 1 + random.nextInt(values) : asked + 1L;
            return named() ? "v" + number : (Object) number;
        }

        private Effect apply(Call call) {
            Object found = value[call.key];
            boolean applies = !call.function.equals("get") && !(call.crashes && random.nextBoolean());
            boolean swaps = !call.function.equals("cas") || Objects.equals(found, call.expected);
            if (applies && swaps) {
                value[call.key] = call.written;
            }
            Object answer = switch (call.function) {
                case "get" -> found;
                case "delete" -> found != null;
                case "cas" -> swaps ? (Object) true : Arrays.asList(false, found);
                default -> null;
            };
            return new Effect(answer, applies && swaps ? call.written : found);
        }

        private void complete(Call call, Effect effect) {
            seen[call.key * clients + call.client] = effect.learned;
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
     * @param expected the expected value of a compare-and-set
     * @param written the value to write; null for a read or a delete
     * @param earlier a value that was written before this operation began. For a read, it had also been overwritten by then.
     */
    private record Call(
            int id,
            String function,
            int client,
            int key,
            @Nullable Object expected,
            @Nullable Object written,
            @Nullable Object earlier,
            boolean crashes) {}

    /** The result of a call that has taken effect, and the value that the client then knows. */
    private record Effect(@Nullable Object answer, @Nullable Object learned) {}
}
