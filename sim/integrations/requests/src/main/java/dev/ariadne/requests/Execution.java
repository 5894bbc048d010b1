package dev.ariadne.requests;

import dev.ariadne.sim.suite.requests.Anomaly.Fault;
import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One execution of a request. It lists the statements of the request's thread, and those of its background work. */
final class Execution implements Tracer {
    /** A request that takes longer never ends. */
    static final Duration HANG = Duration.ofMinutes(2);

    /** The status of a request whose exception has reached the web server. */
    private static final int SERVER_ERROR = 500;

    private static final int FIRST_ERROR_STATUS = 400;

    private static final ThreadLocal<@Nullable Execution> CURRENT = new ThreadLocal<>();

    final List<Statement> statements = new CopyOnWriteArrayList<>();

    /** The {@link Background} fills this list. */
    final List<Statement> background = new CopyOnWriteArrayList<>();

    private final Intervention intervention;
    private final boolean keepsStacks;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicInteger commitsOfChanges = new AtomicInteger();
    private final long startNanos = System.nanoTime();
    private volatile long latestNanos = startNanos;
    private volatile boolean isInStatement;
    private volatile boolean isFailing;
    private volatile int status = SERVER_ERROR;
    private volatile String content = "";
    private volatile String exception = "";

    /** Creates the execution of a test's own request. */
    Execution() {
        this(Intervention.none(), /* keepsStacks= */ false);
    }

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
                        latestNanos = System.nanoTime();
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

    @Override
    public boolean before(Step step) throws InterruptedException {
        isFailing = intervention.beforeStatement();
        latestNanos = System.nanoTime();
        isInStatement = true;
        return isFailing;
    }

    @Override
    public boolean after(Step step, Outcome outcome) {
        isInStatement = false;
        latestNanos = System.nanoTime();
        boolean isLost = outcome.commitsChange() && intervention.afterCommit();
        commitsOfChanges.addAndGet(outcome.commitsChange() ? 1 : 0);
        Fault fault = isFailing ? Fault.RESET : isLost ? Fault.LOST_RESPONSE : Fault.NONE;
        statements.add(outcome.of(step, fault, /* inBackground= */ false, keepsStacks));
        return isLost;
    }

    /** Returns the time at which the latest statement has begun or ended, or at which the request has begun or ended. */
    long latestNanos() {
        return latestNanos;
    }

    boolean isInStatement() {
        return isInStatement;
    }

    /** The request must have ended. */
    Duration duration() {
        return Duration.ofNanos(latestNanos - startNanos);
    }

    boolean hasEnded() {
        return ended.getCount() == 0;
    }

    Execution awaitEnd() throws InterruptedException, NotCheckableException {
        if (!ended.await(HANG.toSeconds(), TimeUnit.SECONDS)) {
            throw new NotCheckableException("A replayed request does not end.");
        }
        return this;
    }

    /** Returns whether the status is that of a success. The body may still report an error. */
    boolean isAcknowledged() {
        return status < FIRST_ERROR_STATUS;
    }

    int status() {
        return status;
    }

    String content() {
        return content;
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

    /** Returns how many of those commits have changed a row. */
    int commitsOfChanges() {
        return commitsOfChanges.get();
    }

    boolean hasBackgroundWork() {
        return background.stream().anyMatch(Statement::hasEffect);
    }

    /** Returns the statements of all its threads, in the order of their times. */
    List<Statement> allStatements() {
        return Stream.concat(statements.stream(), background.stream())
                .sorted(Comparator.comparingLong(Statement::nanos))
                .toList();
    }
}
