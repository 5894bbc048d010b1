package programs;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** Loops that are endless, and loops that only look like that. The argument names a method, and the program prints the milliseconds that it took. */
@SuppressWarnings({"ThreadPriorityCheck", "UnusedVariable", "NonAtomicVolatileUpdate", "EmptyBlock", "unused"})
public final class LongLoops {
    /** Each loop that ends by itself is examined several times before it has made this many iterations. */
    private static final int MANY = 150_000;

    private static final ThreadLocal<int[]> HIDDEN = ThreadLocal.withInitial(() -> new int[1]);

    private static int staticCount;

    private final AtomicBoolean isLocked = new AtomicBoolean(true);
    private final AtomicLong atomic = new AtomicLong();
    private final Queue<String> queue = new ConcurrentLinkedQueue<>();
    private volatile boolean isDone;
    private volatile int count;

    private static final class Node implements Iterator<Node> {
        final int value;
        Node next = this;

        Node(int value) {
            this.value = value;
        }

        static Node cycle(int length) {
            Node last = new Node(0);
            Node first = last;
            for (int i = 1; i < length; i++) {
                Node added = new Node(i);
                added.next = first;
                first = added;
            }
            last.next = first;
            return first;
        }

        @Override
        public boolean hasNext() {
            return next.value >= 0;
        }

        @Override
        public Node next() {
            next = next.next;
            return next;
        }
    }

    private interface Flags {
        AtomicBoolean IS_OPEN = new AtomicBoolean();
    }

    private LongLoops() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        long start = System.nanoTime();
        LongLoops.class.getDeclaredMethod(arguments[0]).invoke(new LongLoops());
        System.out.println((System.nanoTime() - start) / 1_000_000);
    }

    // Endless loops.

    void spinLock() {
        new Thread(this::lock).start();
        new Thread(this::lock).start();
        lock();
    }

    private void lock() {
        while (!isLocked.compareAndSet(false, true)) {
            Thread.onSpinWait();
        }
    }

    void tryLock() throws InterruptedException {
        ReentrantLock lock = new ReentrantLock();
        Thread owner = new Thread(lock::lock);
        owner.start();
        owner.join();
        long spins = 0;
        while (!lock.tryLock()) {
            if (++spins > 100) {
                Thread.yield();
            }
        }
    }

    void flagWithStatistics() {
        while (!isDone) {
            count++;
            atomic.incrementAndGet();
        }
    }

    void emptyQueue() {
        while (queue.poll() == null) {
            LockSupport.parkNanos(1);
        }
    }

    void cyclicList() {
        Node node = Node.cycle(37);
        while (node.value >= 0) {
            node = node.next;
        }
    }

    void cyclicIterator() {
        Node cursor = new Node(0);
        cursor.next = Node.cycle(3);
        while (cursor.hasNext()) {
            cursor.next();
        }
    }

    void retryWithHandle() throws ReflectiveOperationException {
        VarHandle handle = MethodHandles.lookup().findVarHandle(LongLoops.class, "count", int.class);
        for (int done = 0; done < 2; ) {
            if (handle.compareAndSet(this, 1, 2)) {
                done++;
            }
        }
    }

    void innerLoop() {
        while (!Flags.IS_OPEN.get()) {
            for (int i = 0; i < 50; i++) {
                Thread.onSpinWait();
            }
        }
    }

    void synchronizedCheck() {
        new Thread(this::checkUnderLock).start();
        checkUnderLock();
    }

    private void checkUnderLock() {
        while (true) {
            synchronized (this) {
                if (isDone) {
                    return;
                }
            }
        }
    }

    void lambda() {
        spinUntil(() -> isDone);
    }

    private static void spinUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            Thread.onSpinWait();
        }
    }

    // Loops that change the variables of their own condition.

    void localCounter() {
        long total = 0;
        int next = 0;
        while (!isDone && next < MANY) {
            total += next++;
        }
    }

    void fieldCounter() {
        while (!isDone && count != MANY) {
            count++;
        }
    }

    void atomicCounter() {
        while (atomic.incrementAndGet() != MANY) {}
    }

    void counterThatSetsTheFlag() {
        int spins = 0;
        while (!isDone) {
            if (++spins == MANY) {
                isDone = true;
            }
        }
    }

    void staticCounterInLambda() {
        BooleanSupplier isLast = () -> isDone || ++staticCount == MANY;
        while (!isLast.getAsBoolean()) {}
    }

    void counterWithDeadline() {
        long deadline = System.nanoTime() + 60_000_000_000L;
        int next = 0;
        while (!isDone && next < MANY && System.nanoTime() < deadline) {
            next++;
        }
    }

    void draining() {
        for (int i = 0; i < MANY; i++) {
            queue.add("same");
        }
        while (queue.poll() != null) {}
    }

    /** The wait is bounded, and ends in time only if time passes in it. */
    void countingWait() {
        setFlagAfter(10);
        int spins = 0;
        while (!isDone && spins++ < 500_000) {}
        if (!isDone) {
            throw new IllegalStateException("no time has passed");
        }
    }

    // Loops that end for a reason that their condition does not show.

    void counterInCallee() {
        while (!isDone) {
            step();
        }
    }

    private void step() {
        count++;
        isDone = count == MANY;
    }

    void threadLocalCounter() {
        while (!isDone && ++HIDDEN.get()[0] != MANY) {}
    }

    void random() {
        int hits = 0;
        while (!isDone && hits < 20) {
            hits += ThreadLocalRandom.current().nextInt(MANY / 20) == 0 ? 1 : 0;
        }
    }

    void exception() {
        int index = 0;
        try {
            while (!isDone) {
                Math.toIntExact(Integer.MAX_VALUE - (long) MANY + index++);
            }
        } catch (ArithmeticException expected) {
            // ends the loop
        }
    }

    void counterOfAnotherSpinner() {
        new Thread(() -> {
                    while (count < 2 * MANY) {
                        Thread.onSpinWait();
                    }
                    isDone = true;
                })
                .start();
        while (!isDone) {
            count++;
        }
    }

    void sleeper() {
        setFlagAfter(100_000);
        spinUntil(() -> isDone);
    }

    private void setFlagAfter(long millis) {
        new Thread(() -> {
                    LockSupport.parkNanos(millis * 1_000_000);
                    isDone = true;
                })
                .start();
    }
}
