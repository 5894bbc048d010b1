package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Explains requests whose client got no response: the request was late, or the response was lost. */
final class UnansweredRequests {
    /** Bounds the work for a long run. The latest unanswered requests are examined. */
    private static final int EXAMINED_MAX = 2_000;

    /** The number of later requests that are searched for a retry. */
    private static final int RETRY_DISTANCE_MAX = 2_000;

    /** A file write that follows a request this closely is attributed to it. */
    private static final long HANDLING_NANOS = 100_000_000;

    private static final Pattern READ_ONLY = Pattern.compile("(?i)(get|head|read|ping|select|show)\\b");

    private final RunQueries run;
    private final List<Exchange> exchanges;

    private UnansweredRequests(RunQueries run) {
        this.run = run;
        exchanges = Exchange.allOf(run.chronicle);
    }

    static List<Cause> find(RunQueries run) {
        return new UnansweredRequests(run).find();
    }

    private List<Cause> find() {
        List<Cause> found = new ArrayList<>();
        int examined = 0;
        for (int i = exchanges.size() - 1; i >= 0 && examined < EXAMINED_MAX; i--) {
            Exchange exchange = exchanges.get(i);
            if (!exchange.isAnswered && !READ_ONLY.matcher(exchange.requestText).lookingAt()) {
                examined++;
                int index = i;
                lateRequest(i).or(() -> lostResponse(exchange, retryOf(index))).ifPresent(found::add);
            }
        }
        return found;
    }

    // A late request.

    /** Explains a request that the server read only after its client had given up, and had received the response to a newer request. */
    private Optional<Cause> lateRequest(int index) {
        Exchange old = exchanges.get(index);
        Activity delivery = old.delivery;
        Activity end = old.end;
        if (old.isAnswered || delivery == null || end == null || delivery.time() <= end.time()) {
            return Optional.empty();
        }
        List<Exchange> newer =
                exchanges.subList(index + 1, Math.min(exchanges.size(), index + RETRY_DISTANCE_MAX)).stream()
                        .filter(later -> later.server() == old.server()
                                && later.isAnswered
                                && later.request.time() >= end.time())
                        .filter(later -> later.response != null && later.response.time() < delivery.time())
                        .toList();
        if (newer.isEmpty()) {
            return Optional.empty();
        }
        // The request that was overtaken most recently by one of its own kind shows what the old one undoes.
        Exchange latest = newer.stream()
                .filter(later -> Places.isSameStack(later.request, old.request))
                .reduce((earlier, later) -> later)
                .orElse(newer.get(newer.size() - 1));
        String server = run.name(old.server());
        Activity write = writeFor(old);
        CauseBuilder builder = new CauseBuilder();
        builder.detail(sent(old), old.request);
        builder.detail(stoppedWaiting(old, end));
        builder.detail(sent(latest) + ", and received the response", latest.request);
        builder.detail("at " + Quantities.seconds(delivery.time()) + ", " + server + " read the old request");
        if (write != null) {
            builder.detail(server + " wrote to " + write.target() + " at " + CauseBuilder.where(write), write);
        }
        if (old.response != null) {
            builder.detail(server + " responded " + Excerpts.quote(old.responseText), old.response);
        }
        return Optional.of(builder.cause(
                Cause.Kind.LATE_REQUEST,
                delivery,
                "A request that " + run.name(old.client()) + " had abandoned reached " + server + " "
                        + Quantities.duration(delivery.time() - old.request.time()) + " late, after "
                        + Quantities.count(newer.size(), "newer request") + ", and " + server
                        + " still processed it."));
    }

    // A lost response.

    /**
     * Returns the client's first later request that has the same content and that a server read. If there is none, returns a similar request or null.
     */
    private @Nullable Exchange retryOf(int index) {
        Exchange first = exchanges.get(index);
        if (first.delivery == null) {
            return null;
        }
        Exchange similar = null;
        for (Exchange later : exchanges.subList(index + 1, Math.min(exchanges.size(), index + RETRY_DISTANCE_MAX))) {
            if (later.client() != first.client() || later.delivery == null) {
                continue;
            }
            if (isSameRequest(first, later)) {
                return later;
            }
            // Encryption and request IDs make a retry differ from the original.
            if (similar == null
                    && later.requestBytes == first.requestBytes
                    && later.request
                            .origin()
                            .line()
                            .equals(first.request.origin().line())) {
                similar = later;
            }
            if (later.request
                    .origin()
                    .withoutCallers()
                    .equals(first.request.origin().withoutCallers())) {
                break; // the thread has moved on, so a later request with the same content is a new one
            }
        }
        return similar;
    }

    private static boolean isSameRequest(Exchange one, Exchange other) {
        return one.requestBytes == other.requestBytes
                && Excerpts.payload(one.requestText).equals(Excerpts.payload(other.requestText));
    }

    /** Returns the file write with which the server acted on a request, or null. */
    private @Nullable Activity writeFor(Exchange exchange) {
        Activity delivery = exchange.delivery;
        Activity response = exchange.response;
        if (delivery == null) {
            return null;
        }
        return run.after(delivery)
                .takeWhile(next -> !next.equals(response) && next.time() - delivery.time() <= HANDLING_NANOS)
                .filter(next -> next.machine() == delivery.machine() && next.kind() == Kind.WRITE)
                .findFirst()
                .orElse(null);
    }

    private Optional<Cause> lostResponse(Exchange exchange, @Nullable Exchange retry) {
        Activity request = exchange.request;
        Activity response = exchange.response;
        Activity write = writeFor(exchange);
        Activity action = response != null ? response : write;
        Activity end = exchange.end != null || retry == null ? exchange.end : retry.request;
        if (action == null || end == null) {
            return Optional.empty();
        }
        Optional<String> disruption =
                run.disruptions.between(exchange.client(), exchange.server(), request.time(), end.time());
        boolean isClosedNormally = end.kind() == Kind.CLOSE || end.kind() == Kind.REQUEST;
        if (disruption.isEmpty() && (response == null || (isClosedNormally && retry == null))) {
            return Optional.empty(); // the server never responded, or the client may not have wanted a response
        }

        String client = run.name(exchange.client());
        String server = run.name(exchange.server());
        boolean isRepeated = retry != null && isSameRequest(exchange, retry);
        CauseBuilder builder = new CauseBuilder();
        builder.concernsFailureIf(run.failureQuotes(exchange.requestText));
        builder.detail(sent(exchange), request);
        if (write != null) {
            builder.detail(server + " wrote to " + write.target() + " at " + CauseBuilder.where(write), write);
        }
        if (response != null) {
            builder.detail(
                    server + " responded " + Excerpts.quote(exchange.responseText) + " at "
                            + CauseBuilder.where(response),
                    response);
        }
        String outcome = exchange.end == null ? client + " received no response" : stoppedWaiting(exchange, end);
        builder.detail(outcome + disruption.map(text -> "; " + text).orElse(""), end);
        if (retry != null) {
            addRetry(exchange, retry, write, builder);
        }
        String summary =
                "A response from " + server + " to " + client + " was lost at " + Quantities.seconds(action.time())
                        + " after " + server + " had acted on the request"
                        + (isRepeated ? ", and the retry was processed as well." : ".");
        return Optional.of(builder.cause(Cause.Kind.LOST_RESPONSE, action, summary));
    }

    private void addRetry(Exchange first, Exchange retry, @Nullable Activity firstWrite, CauseBuilder builder) {
        boolean isSame = isSameRequest(first, retry);
        Activity secondWrite = writeFor(retry);
        boolean hasWrittenTwice = firstWrite != null
                && secondWrite != null
                && secondWrite.target().equals(firstWrite.target())
                && secondWrite.position() > firstWrite.position();
        builder.detail(
                "at " + Quantities.seconds(retry.request.time()) + ", " + run.name(first.client())
                        + (isSame ? " retried the same request" : " sent a similar request, possibly a retry,") + " at "
                        + retry.request.origin().line()
                        + (isSame && hasWrittenTwice ? "; " + run.name(retry.server()) + " wrote again" : "")
                        + (retry.response == null ? "" : "; the response was " + Excerpts.quote(retry.responseText)),
                isSame || Excerpts.isBinary(first.requestText) ? new Activity[] {retry.request} : new Activity[0]);
        if (isSame && hasWrittenTwice && secondWrite != null) {
            builder.refer(secondWrite);
        }
    }

    private String sent(Exchange exchange) {
        Activity request = exchange.request;
        String what =
                exchange.requestBytes == 0 ? " began to connect" : " sent " + Excerpts.quote(exchange.requestText);
        return "at " + Quantities.seconds(request.time()) + ", " + run.name(exchange.client()) + what + " to "
                + request.target() + " at " + CauseBuilder.where(request);
    }

    private String stoppedWaiting(Exchange exchange, Activity end) {
        String after = " after " + Quantities.duration(end.time() - exchange.request.time());
        String what = end.kind() == Kind.TIMEOUT
                ? " timed out" + after
                : end.kind() == Kind.CLOSE ? " closed the connection" + after : " got \"" + end.text() + "\"" + after;
        return run.name(exchange.client())
                + what
                + (end.origin().frames().isEmpty() ? "" : " at " + end.origin().line());
    }
}
