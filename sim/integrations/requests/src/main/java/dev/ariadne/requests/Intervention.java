package dev.ariadne.requests;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The treatment of one statement in one experiment. */
final class Intervention {
    enum Kind {
        NONE,
        /** Holds a statement until {@link #release}. */
        HOLD,
        /** Fails a statement. */
        FAIL,
        /** Lets a commit succeed, and then throws an exception. */
        LOSE_RESPONSE
    }

    /**
     * Selects a statement.
     *
     * @param index counts the commits that change rows for {@link Kind#LOSE_RESPONSE}, and otherwise the statements that can be held
     */
    record Point(boolean inBackground, int index) {}

    final Point point;
    private final Kind kind;
    private final AtomicInteger statements = new AtomicInteger();
    private final AtomicInteger commits = new AtomicInteger();
    private final CountDownLatch reached = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    Intervention(Kind kind, Point point) {
        this.kind = kind;
        this.point = point;
    }

    static Intervention none() {
        return new Intervention(Kind.NONE, new Point(false, 0));
    }

    /** Counts a statement that is about to run, and returns whether it must fail instead. */
    boolean beforeStatement() throws InterruptedException {
        if (statements.getAndIncrement() != point.index || (kind != Kind.HOLD && kind != Kind.FAIL)) {
            return false;
        }
        reached.countDown();
        if (kind == Kind.HOLD) {
            released.await();
        }
        return kind == Kind.FAIL;
    }

    /** Counts a commit that has changed rows, and returns whether its response is lost. */
    boolean afterCommit() {
        boolean isLost = commits.getAndIncrement() == point.index && kind == Kind.LOSE_RESPONSE;
        if (isLost) {
            reached.countDown();
        }
        return isLost;
    }

    boolean hasHappened() {
        return reached.getCount() == 0;
    }

    boolean await(Duration time) throws InterruptedException {
        return reached.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    void release() {
        released.countDown();
    }
}
