package dev.ariadne.checker.transaction.isolation;

import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.history.TransactionRecorder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Generates a few transactions on a few keys of a weak database. Writes are installed in some order, and a read returns
 * some version, usually a recent one. The same seed gives the same history.
 */
final class RandomTransactions {
    private static final int TRANSACTIONS_MAX = 5;
    private static final int STEPS_MAX = 4;

    private record Step(boolean read, int key, int value) {}

    private static final class Client {
        final int process;

        @Nullable
        List<Step> steps;

        int transaction;

        Client(int process) {
            this.process = process;
        }
    }

    private final Random random;
    private final ObjectKind kind;
    private final TransactionRecorder recorder;
    private final int keys;

    /** All values that are ever written to each key, in installation order. */
    private final List<List<Integer>> versions = new ArrayList<>();

    private final List<List<Step>> planned = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();

    /** The current number of versions of each key, as well-behaved reads see it. */
    private final int[] current;

    /** The percentage of reads that return an arbitrary version. */
    private final int wild;

    private RandomTransactions(ObjectKind kind, long seed) {
        this.random = new Random(seed);
        this.kind = kind;
        this.recorder = new TransactionRecorder(kind);
        this.keys = 1 + random.nextInt(3);
        this.current = new int[keys];
        this.wild = random.nextInt(3) * 25;
    }

    static TransactionHistory of(ObjectKind kind, long seed) {
        return new RandomTransactions(kind, seed).play();
    }

    private TransactionHistory play() {
        for (int key = 0; key < keys; key++) {
            versions.add(new ArrayList<>());
        }
        boolean many = random.nextInt(10) == 0; // trying all orders of more transactions takes too long
        int count = many ? TRANSACTIONS_MAX : 2 + random.nextInt(TRANSACTIONS_MAX - 2);
        int value = 1;
        for (int i = 0; i < count; i++) {
            List<Step> steps = new ArrayList<>();
            int length = 1 + random.nextInt(STEPS_MAX);
            int luck = random.nextInt(20);
            Outcome outcome = luck == 0 ? Outcome.FAIL : luck < 3 ? Outcome.UNKNOWN : Outcome.OK;
            for (int j = 0; j < length; j++) {
                boolean read = random.nextBoolean();
                int key = random.nextInt(keys);
                steps.add(new Step(read, key, read ? 0 : value));
                if (!read) {
                    boolean installed = outcome == Outcome.OK || random.nextInt(4) == 0;
                    if (installed) {
                        versions.get(key).add(value);
                    }
                    value++;
                }
            }
            planned.add(steps);
            outcomes.add(outcome);
        }
        if (random.nextInt(4) == 0) {
            Collections.shuffle(versions.get(random.nextInt(keys)), random);
        }
        run(1 + random.nextInt(3));
        return recorder.history();
    }

    private void run(int clients) {
        List<Client> all = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            all.add(new Client(i));
        }
        int next = 0;
        while (next < planned.size() || all.stream().anyMatch(client -> client.steps != null)) {
            Client client = all.get(random.nextInt(clients));
            if (client.steps != null) {
                end(client, outcomes.get(client.transaction));
            } else if (next < planned.size()) {
                client.steps = planned.get(next++);
                client.transaction = recorder.invoke(client.process);
            }
        }
    }

    private void end(Client client, Outcome outcome) {
        List<Step> steps = client.steps == null ? List.of() : client.steps;
        int[] seen = new int[keys]; // the number of versions, plus 1
        List<List<Integer>> own = new ArrayList<>();
        for (int key = 0; key < keys; key++) {
            own.add(new ArrayList<>());
        }
        for (Step step : steps) {
            if (!step.read) {
                recorder.write(step.key, step.value);
                own.get(step.key).add(step.value);
            } else if (outcome != Outcome.OK) {
                recorder.readUnknown(step.key);
            } else {
                if (seen[step.key] == 0 || random.nextInt(40) == 0) {
                    seen[step.key] = 1 + version(step.key);
                }
                read(step.key, seen[step.key] - 1, own.get(step.key));
            }
        }
        for (Step step : steps) {
            if (!step.read && outcome == Outcome.OK) {
                current[step.key] =
                        Math.max(current[step.key], 1 + versions.get(step.key).indexOf(step.value));
            }
        }
        recorder.complete(client.transaction, outcome);
        client.steps = null;
    }

    private int version(int key) {
        int all = versions.get(key).size();
        if (random.nextInt(100) < wild) {
            return random.nextInt(all + 1);
        }
        return Math.min(all, Math.max(0, current[key] - (random.nextInt(6) == 0 ? 1 : 0)));
    }

    private void read(int key, int seen, List<Integer> own) {
        List<Integer> list = new ArrayList<>(versions.get(key).subList(0, seen));
        list.removeAll(own);
        list.addAll(own);
        if (kind == ObjectKind.LIST_APPEND) {
            recorder.read(key, list);
        } else {
            recorder.read(key, list.isEmpty() ? null : list.get(list.size() - 1));
        }
    }
}
