package races;

import static dev.ariadne.sim.workload.Concurrently.run;

import dev.ariadne.sim.machine.Task;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.ref.WeakReference;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.StampedLock;
import java.util.stream.IntStream;

/** The programs of {@link RaceDetectorTest}. The methods whose names begin with "ordered" have no data race. */
final class Orderings {
    private static long total;
    private static Orderings latest;

    private final Map<String, String> map = new HashMap<>();
    private final Map<String, String> cache = new LinkedHashMap<>(4, 1, true);
    private final long[] cells = new long[2];
    private volatile long flag;
    private List<int[]> published;
    int value;

    @SuppressWarnings("ArrayRecordComponent") // the final field must protect mutable data
    private record Frozen(int[] content) {}

    private static final class Holder {
        static final Orderings INSTANCE = latest;
    }

    /** Passes the field to a thread that polls. Without an edge from the signal to the poll, the two increments race. */
    private void handOver(Task signal, Callable<Boolean> poll) throws Exception {
        run(
                () -> {
                    Thread.sleep(50);
                    value++;
                    signal.run();
                },
                () -> {
                    while (!poll.call()) {
                        Thread.sleep(100);
                    }
                    value++;
                });
    }

    private static void inTurn(Task first, Task second) throws Exception {
        run(
                () -> {
                    Thread.sleep(100);
                    first.run();
                },
                () -> {
                    Thread.sleep(500);
                    second.run();
                });
    }

    void orderedByVolatile() throws Exception {
        handOver(() -> flag = 1, () -> flag == 1);
    }

    void orderedByHandle() throws Exception {
        VarHandle handle = MethodHandles.lookup().findVarHandle(Orderings.class, "flag", long.class);
        handOver(() -> handle.compareAndSet(this, 0L, 1L), () -> flag == 1);
    }

    void orderedByConcurrentMap() throws Exception {
        Map<String, String> shared = new ConcurrentHashMap<>();
        handOver(() -> shared.put("", ""), () -> shared.containsKey(""));
    }

    void orderedBySynchronizedList() throws Exception {
        List<String> list = Collections.synchronizedList(new ArrayList<>());
        handOver(() -> list.add(""), () -> !list.isEmpty());
    }

    void orderedByWait() throws Exception {
        inTurn(
                () -> {
                    synchronized (this) {
                        while (value == 0) {
                            wait();
                        }
                    }
                },
                () -> {
                    synchronized (this) {
                        notifyAll();
                        value++;
                    }
                });
    }

    void orderedByFutures() {
        value++;
        CompletableFuture.runAsync(() -> value++).thenRunAsync(() -> value++).join();
        value++;
    }

    void orderedByInterruptAndJoin() throws Exception {
        Thread thread = new Thread(() -> {
            try {
                Thread.sleep(60_000);
            } catch (InterruptedException e) {
                value++;
            }
        });
        thread.start();
        value++;
        thread.interrupt();
        thread.join();
        value++;
    }

    void orderedBySocket() throws Exception {
        try (ServerSocket server = new ServerSocket(7000);
                Socket one = new Socket("localhost", 7000);
                Socket other = server.accept()) {
            handOver(
                    () -> one.getOutputStream().write(1),
                    () -> other.getInputStream().read() == 1);
        }
    }

    void orderedByPipe() throws Exception {
        Pipe pipe = Pipe.open();
        handOver(
                () -> pipe.sink().write(ByteBuffer.allocate(1)),
                () -> pipe.source().read(ByteBuffer.allocate(1)) == 1);
    }

    void orderedBySelector() throws Exception {
        try (Selector selector = Selector.open()) {
            handOver(selector::wakeup, () -> selector.select() == 0);
        }
    }

    void orderedByFileName() throws Exception {
        Path file = Path.of("ready");
        handOver(() -> Files.createFile(file), () -> Files.exists(file));
    }

    void orderedByFileContent() throws Exception {
        Path file = Files.createFile(Path.of("log"));
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE);
                FileChannel in = FileChannel.open(file)) {
            handOver(() -> out.write(ByteBuffer.allocate(1)), () -> in.read(ByteBuffer.allocate(1)) == 1);
        }
    }

    void orderedByInitializer() throws Exception {
        inTurn(
                () -> {
                    value++;
                    latest = this;
                    Holder.INSTANCE.cells[0]++;
                },
                () -> Holder.INSTANCE.value++);
    }

    void orderedByFinalField() throws Exception {
        Map.Entry<String, Frozen> unchecked = new AbstractMap.SimpleEntry<>("", null);
        inTurn(() -> unchecked.setValue(new Frozen(new int[] {1})), () -> value = unchecked.getValue().content[0]);
    }

    void orderedByValidation() throws Exception {
        StampedLock lock = new StampedLock();
        inTurn(
                () -> {
                    long stamp = lock.tryOptimisticRead();
                    int seen = value;
                    total = lock.validate(stamp) ? seen : 0;
                },
                () -> {
                    long stamp = lock.writeLock();
                    value++;
                    lock.unlockWrite(stamp);
                });
    }

    void orderedAmongManyThreads() throws Exception {
        run(IntStream.range(0, 140)
                .<Task>mapToObj(any -> () -> {
                    synchronized (this) {
                        value++;
                    }
                })
                .toArray(Task[]::new));
    }

    void orderedBecauseNothingConflicts() throws Exception {
        inTurn(
                () -> cells[0] = map.size(),
                () -> cells[1] = map.getOrDefault("", "").length());
    }

    void field() throws Exception {
        inTurn(() -> value++, () -> value++);
    }

    void staticField() throws Exception {
        inTurn(() -> total++, () -> total++);
    }

    void element() throws Exception {
        inTurn(() -> cells[1]++, () -> cells[1]++);
    }

    void unlockedGet() throws Exception {
        inTurn(
                () -> {
                    synchronized (this) {
                        map.put("", "");
                    }
                },
                () -> value = map.get("").length());
    }

    void lruCache() throws Exception {
        inTurn(() -> cache.get(""), () -> cache.get(""));
    }

    void digest() throws Exception {
        MessageDigest digest = MessageDigest.getInstance("MD5");
        inTurn(() -> digest.update((byte) 1), () -> digest.update((byte) 2));
    }

    void publication() throws Exception {
        inTurn(() -> published = List.of(new int[] {1}), () -> value = published.get(0)[0]);
    }

    void busyWait() throws Exception {
        inTurn(
                () -> {
                    for (int i = 0; i < 1_700_000; i++) {
                        total += value;
                    }
                },
                () -> value = 1);
    }

    /** Prints the facts that a detector could change: the identity hash and the collection of a checked object. */
    void observeObjects() throws Exception {
        WeakReference<Orderings> garbage = new WeakReference<>(new Orderings());
        garbage.get().value++;
        field();
        System.gc();
        System.out.println(hashCode() + " " + garbage.refersTo(null));
    }
}
