package dev.ariadne.scenarios.lab.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Small races for {@code bench search}. The program runs on a machine, and exits with {@link #WRONG} if its result is wrong. */
@SuppressWarnings({"NonAtomicVolatileUpdate", "WaitNotInLoop"}) // these are the bugs
final class RaceProgram {
    static final int WRONG = 3;

    /** The program without a race. */
    static final String CONTROL = "correct";

    static final List<String> NAMES = List.of(
            "volatile-increment",
            "check-then-add",
            "register-after-send",
            "wait-without-loop",
            "use-after-close",
            "torn-pair-of-50-writers",
            CONTROL);

    private final AtomicBoolean isWrong = new AtomicBoolean();
    private volatile int first;
    private volatile int second;

    private RaceProgram() {}

    private interface Step {
        void run() throws Exception;
    }

    public static void main(String[] args) throws Exception {
        RaceProgram program = new RaceProgram();
        switch (args[0]) {
            case "volatile-increment" -> program.volatileIncrement();
            case "check-then-add" -> program.checkThenAdd();
            case "register-after-send" -> program.registerAfterSend();
            case "wait-without-loop" -> program.waitWithoutLoop();
            case "use-after-close" -> program.useAfterClose();
            case "torn-pair-of-50-writers" -> program.tornPair();
            case CONTROL -> program.correct();
            default -> throw new IllegalArgumentException("Unknown program " + args[0]);
        }
        System.exit(program.isWrong.get() ? WRONG : 0);
    }

    private void check(boolean condition) {
        if (!condition) {
            isWrong.set(true);
        }
    }

    private static void concurrently(List<Step> steps) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(steps.size());
        List<Future<?>> results = new ArrayList<>();
        for (Step step : steps) {
            results.add(threads.submit(() -> {
                step.run();
                return step;
            }));
        }
        for (Future<?> result : results) {
            result.get();
        }
    }

    private void volatileIncrement() throws Exception {
        concurrently(Collections.nCopies(2, () -> first++));
        check(first == 2);
    }

    private void checkThenAdd() throws Exception {
        List<String> names = Collections.synchronizedList(new ArrayList<>());
        concurrently(Collections.nCopies(2, () -> {
            if (names.isEmpty()) {
                names.add("first");
            }
        }));
        check(names.size() == 1);
    }

    private void registerAfterSend() throws Exception {
        Map<Integer, String> pending = new ConcurrentHashMap<>();
        BlockingQueue<Integer> requests = new LinkedBlockingQueue<>();
        Step caller = () -> {
            requests.add(1);
            pending.put(1, "caller");
        };
        Step responder = () -> {
            int id = requests.take();
            Thread.sleep(1);
            check(pending.containsKey(id));
        };
        concurrently(List.of(caller, responder));
    }

    private void waitWithoutLoop() throws Exception {
        Step waiter = () -> {
            synchronized (this) {
                if (first == 0) {
                    wait();
                }
                check(first == 1);
            }
        };
        Step notifier = () -> {
            Thread.sleep(1);
            synchronized (this) {
                first = 1;
                notifyAll();
            }
        };
        concurrently(List.of(waiter, notifier));
    }

    /**
     * The using thread checks the flag before it registers itself as a user, so the closing thread can overlook that
     * user. The bug needs two thread switches.
     */
    private void useAfterClose() throws Exception {
        AtomicBoolean isClosing = new AtomicBoolean();
        AtomicBoolean isFreed = new AtomicBoolean();
        AtomicInteger users = new AtomicInteger();
        Step user = () -> {
            if (!isClosing.get()) {
                users.incrementAndGet();
                check(!isFreed.get());
                users.decrementAndGet();
            }
        };
        Step closer = () -> {
            isClosing.set(true);
            if (users.get() == 0) {
                isFreed.set(true);
            }
        };
        concurrently(List.of(user, closer));
    }

    /**
     * The reader finds the second value missing only if every writer that has started is between its first and its
     * second write.
     */
    private void tornPair() throws Exception {
        List<Step> steps = new ArrayList<>(Collections.nCopies(50, () -> {
            first = 1;
            second = 1;
        }));
        steps.add(() -> check(first <= second));
        concurrently(steps);
    }

    private void correct() throws Exception {
        concurrently(Collections.nCopies(3, () -> {
            synchronized (this) {
                first++;
                notifyAll();
                while (first < 3) {
                    wait();
                }
            }
        }));
        check(first == 3);
    }
}
