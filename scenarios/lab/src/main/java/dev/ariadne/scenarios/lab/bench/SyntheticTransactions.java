package dev.ariadne.scenarios.lab.bench;

import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.history.TransactionRecorder;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Generates a strictly serializable history in which twenty clients read lists and append to them. Each transaction has
 * one to four steps, and takes effect at one instant between its invocation and its completion. Eight keys are active
 * at a time, and a key is replaced after 32 appends. 1 % of the transactions are indeterminate and 3 % abort. The same
 * arguments give the same history.
 *
 * @param size the number of transactions
 * @param skew whether to add write skew in the middle: two transactions read each other's key before either appends to
 *     its own
 */
record SyntheticTransactions(int size, boolean skew) {
    private static final int CLIENTS = 20;
    private static final int KEYS = 8;
    private static final int APPENDS_EACH = 32;
    private static final int STEPS_MAX = 4;

    /** A read, or the append of an element. */
    private record Step(int key, int element) {}

    /** A client's transaction: its steps and, once it has taken effect, its outcome and the results of its reads. */
    private static final class Open {
        final int number;
        final List<Step> steps;

        @Nullable
        Outcome outcome;

        List<List<Integer>> read = List.of();

        Open(int number, List<Step> steps) {
            this.number = number;
            this.steps = steps;
        }
    }

    TransactionHistory play(long seed) {
        return new Players(new SplittableRandom(seed)).play();
    }

    private final class Players {
        private final SplittableRandom random;
        private final TransactionRecorder recorder = new TransactionRecorder(ObjectKind.LIST_APPEND);
        private final Open[] open = new Open[CLIENTS];
        private final int[] keys = new int[KEYS];
        private final List<List<Integer>> lists = new ArrayList<>();
        private final int[] appends = new int[KEYS];
        private int begun;

        Players(SplittableRandom random) {
            this.random = random;
            for (int slot = 0; slot < KEYS; slot++) {
                renew(slot);
            }
        }

        private void renew(int slot) {
            keys[slot] = lists.size();
            lists.add(new ArrayList<>());
            appends[slot] = 0;
        }

        TransactionHistory play() {
            int busy = 0;
            boolean skewed = !skew;
            while (begun < size || busy > 0) {
                int client = random.nextInt(CLIENTS);
                Open transaction = open[client];
                if (transaction == null) {
                    if (begun == size) {
                        continue;
                    }
                    if (!skewed && begun >= size / 2) {
                        int other = (client + 1) % CLIENTS;
                        if (open[other] != null) {
                            continue;
                        }
                        skew(client, other);
                        skewed = true;
                        busy += 2;
                        continue;
                    }
                    begin(client, steps());
                    busy++;
                } else if (transaction.outcome == null) {
                    takeEffect(transaction);
                } else {
                    end(client, transaction, transaction.outcome);
                    busy--;
                }
            }
            return recorder.history();
        }

        private Open begin(int client, List<Step> steps) {
            Open transaction = new Open(recorder.invoke(client), steps);
            open[client] = transaction;
            begun++;
            return transaction;
        }

        private List<Step> steps() {
            List<Step> steps = new ArrayList<>();
            for (int left = 1 + random.nextInt(STEPS_MAX); left > 0; left--) {
                int slot = random.nextInt(KEYS);
                steps.add(random.nextBoolean() ? new Step(keys[slot], 0) : append(slot));
            }
            return steps;
        }

        private Step append(int slot) {
            if (appends[slot] == APPENDS_EACH) {
                renew(slot);
            }
            return new Step(keys[slot], ++appends[slot]);
        }

        private void skew(int client, int other) {
            Step first = append(0);
            Step second = append(1);
            Open one = begin(client, List.of(new Step(second.key, 0), first));
            Open two = begin(other, List.of(new Step(first.key, 0), second));
            one.read = List.of(List.copyOf(lists.get(second.key)));
            two.read = List.of(List.copyOf(lists.get(first.key)));
            for (Open each : List.of(one, two)) {
                each.outcome = Outcome.OK;
                Step append = each.steps.get(1);
                lists.get(append.key).add(append.element);
            }
        }

        private void takeEffect(Open transaction) {
            int luck = random.nextInt(100);
            Outcome outcome = luck == 0 ? Outcome.UNKNOWN : luck < 4 ? Outcome.FAIL : Outcome.OK;
            transaction.outcome = outcome;
            if (outcome == Outcome.FAIL || (outcome == Outcome.UNKNOWN && random.nextBoolean())) {
                return;
            }
            List<List<Integer>> read = new ArrayList<>();
            for (Step step : transaction.steps) {
                if (step.element == 0) {
                    read.add(List.copyOf(lists.get(step.key)));
                } else {
                    lists.get(step.key).add(step.element);
                }
            }
            transaction.read = read;
        }

        private void end(int client, Open transaction, Outcome outcome) {
            int reads = 0;
            for (Step step : transaction.steps) {
                if (step.element != 0) {
                    recorder.write(step.key, step.element);
                } else if (outcome == Outcome.OK) {
                    recorder.read(step.key, transaction.read.get(reads++));
                } else {
                    recorder.readUnknown(step.key);
                }
            }
            recorder.complete(transaction.number, outcome);
            open[client] = null;
        }
    }
}
