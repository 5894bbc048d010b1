package dev.ariadne.requests;

import dev.ariadne.sim.suite.requests.Anomaly.Fault;
import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One execution of a request. It lists the statements of the request's thread, and can hold or fail one of them. */
final class Execution {
    /** The status of a request whose exception has reached the web server. */
    private static final int SERVER_ERROR = 500;

    private static final int FIRST_ERROR_STATUS = 400;

    /** A request without a new statement for this time waits for a lock. A higher value would exceed H2's lock timeout of two seconds. */
    private static final Duration BLOCKED = Duration.ofMillis(100);

    private static final Duration HANG = Duration.ofMinutes(2);
    private static final ThreadLocal<@Nullable Execution> CURRENT = new ThreadLocal<>();

    /** The time of the latest statement. No two statements have the same time, so that a report can order them. */
    private static final AtomicLong LATEST_NANOS = new AtomicLong(Long.MIN_VALUE);

    /** The treatment of one statement. */
    record Intervention(Kind kind, int index) {
        static final Intervention NONE = new Intervention(Kind.NONE, 0);

        enum Kind {
            NONE,
            HOLD,
            FAIL
        }

        boolean is(Kind other, int at) {
            return kind == other && index == at;
        }
    }

    final List<Statement> statements = new CopyOnWriteArrayList<>();

    /** Whether a statement is in progress. A data source that wraps another one passes each statement through two traced connections. */
    boolean isInStatement;

    private final Intervention intervention;
    private final boolean keepsStacks;
    private final CountDownLatch heldOrEnded = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile int status = SERVER_ERROR;
    private volatile String content = "";
    private volatile String exception = "";
    private volatile boolean hasIntervened;

    Execution(Intervention intervention, boolean keepsStacks) {
        this.intervention = intervention;
        this.keepsStacks = keepsStacks;
    }

    static @Nullable Execution current() {
        return CURRENT.get();
    }

    /** Handles a request on the current thread. */
    void perform(Callable<Integer> handler) throws Exception {
        CURRENT.set(this);
        try {
            status = handler.call();
        } finally {
            CURRENT.remove();
        }
    }

    /** Sends a request on a new thread. */
    Execution start(Request request) {
        Callable<Request.Response> sender = request.sender();
        Thread thread = new Thread(
                () -> {
                    try {
                        perform(() -> {
                            Request.Response response = sender.call();
                            content = response.content();
                            return response.status();
                        });
                    } catch (Exception | AssertionError e) { // the stub of a test's mock may make an assertion
                        exception = rootOf(e).toString();
                    } finally {
                        heldOrEnded.countDown();
                        ended.countDown();
                    }
                },
                "replayed request");
        thread.setDaemon(true);
        thread.start();
        return this;
    }

    private static Throwable rootOf(Throwable thrown) {
        return thrown.getCause() == null ? thrown : rootOf(thrown.getCause());
    }

    /** Records a statement that is about to run, and returns whether it must fail instead. */
    boolean before(String sql, boolean writes, boolean commits) throws InterruptedException {
        int index = statements.size();
        if (intervention.is(Intervention.Kind.HOLD, index)) {
            hasIntervened = true;
            heldOrEnded.countDown();
            released.await();
        }
        boolean fails = intervention.is(Intervention.Kind.FAIL, index);
        hasIntervened |= fails;
        List<StackTraceElement> stack = keepsStacks ? List.of(new Throwable().getStackTrace()) : List.of();
        long nanos = LATEST_NANOS.updateAndGet(latest -> Math.max(latest + 1, System.nanoTime()));
        statements.add(new Statement(
                nanos, sql, writes, commits, fails ? Fault.RESET : Fault.NONE, OptionalLong.empty(), false, stack));
        return fails;
    }

    void awaitHold() throws InterruptedException, NotCheckableException {
        await(heldOrEnded);
    }

    /** Waits until the request has ended, or is blocked by the request that is held. */
    void awaitEndOrBlock() throws InterruptedException {
        int known;
        do {
            known = statements.size();
        } while (!ended.await(BLOCKED.toMillis(), TimeUnit.MILLISECONDS) && statements.size() > known);
    }

    void release() {
        released.countDown();
    }

    Execution awaitEnd() throws InterruptedException, NotCheckableException {
        await(ended);
        return this;
    }

    private static void await(CountDownLatch latch) throws InterruptedException, NotCheckableException {
        if (!latch.await(HANG.toSeconds(), TimeUnit.SECONDS)) {
            throw new NotCheckableException("A replayed request does not end.");
        }
    }

    boolean isAcknowledged() {
        return status < FIRST_ERROR_STATUS;
    }

    String content() {
        return content;
    }

    boolean hasIntervened() {
        return hasIntervened;
    }

    /** Returns a phrase such as "returns 409". */
    String result() {
        return exception.isEmpty() ? "returns " + status : "throws " + exception;
    }

    /** Returns the indexes of the statements that have made a write durable. */
    List<Integer> commits() {
        return IntStream.range(0, statements.size())
                .filter(index -> statements.get(index).commits())
                .boxed()
                .toList();
    }
}
