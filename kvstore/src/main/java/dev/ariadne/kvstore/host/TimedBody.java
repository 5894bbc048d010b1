package dev.ariadne.kvstore.host;

import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Receives the body of an HTTP response with a timeout. The timeout of the JDK's client ends when the headers arrive, so that client waits
 * indefinitely for a server that falls silent afterwards.
 */
final class TimedBody<T> implements BodySubscriber<T> {
    private final BodySubscriber<T> body;
    private final long nanos;
    private final boolean restartsOnData;
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private volatile long start;
    private volatile CompletableFuture<Boolean> timer = new CompletableFuture<>();

    private TimedBody(BodySubscriber<T> body, long start, long nanos, boolean restartsOnData) {
        this.body = body;
        this.start = start;
        this.nanos = nanos;
        this.restartsOnData = restartsOnData;
    }

    /** Requires the whole body to arrive within the given time from now. */
    static <T> BodyHandler<T> within(long nanos, BodyHandler<T> handler) {
        long start = System.nanoTime();
        return response -> new TimedBody<>(handler.apply(response), start, nanos, false);
    }

    /** Lets the body take any time, unless no data arrives for the given time. */
    static <T> BodyHandler<T> unlessSilentFor(Duration silence, BodyHandler<T> handler) {
        return response -> new TimedBody<>(handler.apply(response), System.nanoTime(), silence.toNanos(), true);
    }

    @Override
    public CompletionStage<T> getBody() {
        return body.getBody();
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        body.onSubscribe(subscription);
        checkTime(subscription);
    }

    private void checkTime(Flow.Subscription subscription) {
        long left = nanos - (System.nanoTime() - start);
        if (left > 0 && !hasEnded.get()) {
            timer = new CompletableFuture<>();
            var unused =
                    timer.completeOnTimeout(true, left, TimeUnit.NANOSECONDS).thenRun(() -> checkTime(subscription));
        } else if (!hasEnded.getAndSet(true)) {
            body.onError(new HttpTimeoutException("the server stopped sending its response"));
            subscription.cancel();
        }
    }

    @Override
    public void onNext(List<ByteBuffer> data) {
        if (restartsOnData) {
            start = System.nanoTime();
        }
        body.onNext(data);
    }

    @Override
    public void onError(Throwable error) {
        end(() -> body.onError(error));
    }

    @Override
    public void onComplete() {
        end(body::onComplete);
    }

    private void end(Runnable notification) {
        if (!hasEnded.getAndSet(true)) {
            timer.complete(false); // removes the timer from its queue
            notification.run();
        }
    }
}
