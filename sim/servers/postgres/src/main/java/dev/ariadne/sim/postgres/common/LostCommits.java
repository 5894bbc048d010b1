package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.CauseFinder;
import dev.ariadne.sim.engine.cause.DisputedValues;
import dev.ariadne.sim.engine.cause.SideBySide;
import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.postgres.common.Transaction.Step;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds commits that succeeded although their client never received the response, and the retries that repeated their writes. */
final class LostCommits implements CauseFinder {
    // A lost response is not evidence by itself, because a correct client tolerates it.

    /**
     * How a client's wait for a response ended.
     *
     * @param activity the client's last activity on the connection, or null if its process ended
     */
    private record Outcome(long time, String text, @Nullable Activity activity) {}

    private final History history;
    private final int server;

    LostCommits(History history, int server) {
        this.history = history;
        this.server = server;
    }

    @Override
    public List<Cause> find(Chronicle chronicle) {
        List<Transaction> writers = history.committed(chronicle).stream()
                .filter(transaction -> !transaction.writes().isEmpty())
                .toList();
        DisputedValues disputed = DisputedValues.of(chronicle);
        Map<ClientConnection, List<Activity>> activities = new HashMap<>();
        List<Cause> causes = new ArrayList<>();
        for (Transaction lost : writers) {
            List<Activity> ofClient = activities.computeIfAbsent(
                    lost.client(), any -> lost.client().clientActivities(chronicle));
            Outcome outcome = outcome(lost, ofClient, chronicle);
            if (outcome != null) {
                Transaction retry = retryOf(lost, writers);
                retry = retry != null ? retry : partialRetryOf(lost, writers, disputed);
                causes.add(explain(chronicle.nameOf(server), lost, outcome, retry, lost.writesAnyOf(disputed)));
            }
        }
        return causes;
    }

    /** Returns null if the client received the response, or was still waiting for it when the run ended. */
    private static @Nullable Outcome outcome(Transaction transaction, List<Activity> ofClient, Chronicle chronicle) {
        if (ofClient.stream()
                .anyMatch(next -> next.kind() == Activity.Kind.RECEIVE
                        && next.position() + next.bytes() > transaction.acknowledgement())) {
            return null;
        }
        Activity request = transaction.last().send();
        if (request == null) {
            return null;
        }
        for (Activity next : ofClient) {
            String text = switch (next.kind()) {
                case DISCONNECT -> "got \"" + next.text() + "\"";
                case TIMEOUT -> "timed out";
                case CLOSE -> "closed the connection";
                default -> "";
            };
            if (next.number() > request.number() && !text.isEmpty()) {
                return new Outcome(next.time(), text, next);
            }
        }
        return chronicle.events().stream()
                .filter(event -> event.is(EventKind.CRASH) && event.subject() == request.machine())
                .filter(event -> event.time() >= request.time())
                .map(event -> new Outcome(event.time(), "crashed", null))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns a later transaction that repeats the writes, or null. A retry can generate new IDs and timestamps. A transaction therefore counts as a
     * retry if it shares one value with the lost transaction that no other transaction of this kind has.
     */
    private static @Nullable Transaction retryOf(Transaction lost, List<Transaction> writers) {
        List<String> shape = shape(lost);
        List<Transaction> similar = writers.stream()
                .filter(other -> !other.equals(lost) && shape(other).equals(shape))
                .toList();
        List<Transaction> later = similar.stream()
                .filter(other -> other.last().order() > lost.last().order())
                .sorted(Comparator.comparing(other -> !other.actor().equals(lost.actor())))
                .toList();
        Set<String> values = values(lost);
        for (Transaction other : later) {
            if (values(other).equals(values)) {
                return other;
            }
        }
        for (String value : values) {
            List<Transaction> sharing = similar.stream()
                    .filter(other -> values(other).contains(value))
                    .toList();
            if (sharing.size() == 1 && later.contains(sharing.get(0)) && similar.size() > 1) {
                return sharing.get(0);
            }
        }
        return null;
    }

    /**
     * Returns a later transaction that repeats one write exactly, or null. A retry can omit some writes, because an ORM skips an update that the first
     * attempt has already made. The repeated write must have a disputed value, or occur in no third transaction.
     */
    private static @Nullable Transaction partialRetryOf(
            Transaction lost, List<Transaction> writers, DisputedValues disputed) {
        for (Step write : lost.writes()) {
            String text = write.statement().wholeText();
            List<Transaction> repeating = writers.stream()
                    .filter(other ->
                            !other.equals(lost) && other.writes().stream().anyMatch(step -> isSame(step, write)))
                    .toList();
            for (Transaction other : repeating) {
                if (other.last().order() > lost.last().order()
                        && (repeating.size() == 1 || disputed.inData(text).isPresent())) {
                    return other;
                }
            }
        }
        return null;
    }

    private static boolean isSame(Step one, Step other) {
        return one.statement().sql.equals(other.statement().sql)
                && one.statement().wholeText().equals(other.statement().wholeText());
    }

    /** Returns the writes without their values. */
    static List<String> shape(Transaction transaction) {
        return tokens(transaction)
                .map(token -> token.isLiteral() ? "?" : token.text())
                .toList();
    }

    /** Returns the values in the writes, each with its position, as in {@code 3=order-17}. */
    private static Set<String> values(Transaction transaction) {
        Set<String> values = new LinkedHashSet<>();
        for (Step step : transaction.writes()) {
            step.statement().parameters.forEach(value -> values.add(values.size() + "=" + value.text()));
        }
        tokens(transaction)
                .filter(SqlToken::isLiteral)
                .forEach(token -> values.add(values.size() + "=" + token.value()));
        return values;
    }

    private static Stream<SqlToken> tokens(Transaction transaction) {
        return transaction.writes().stream().flatMap(step -> SqlToken.split(step.statement().sql).stream());
    }

    private Cause explain(
            String database, Transaction lost, Outcome outcome, @Nullable Transaction retry, boolean isDisputed) {
        long committedAt = lost.last().statement().completedAt;
        List<Step> left = lost.keySteps(step -> step.statement().hasWritten());
        List<Step> right = retry == null
                ? List.of()
                : retry.keySteps(step -> step.statement().hasWritten());
        List<String> details = new ArrayList<>();
        details.add(lost.machine() + " committed" + lost.last().at() + ", but " + outcome.text
                + " before the response arrived, so it could not know that the commit had succeeded.");
        SideBySide table = null;
        if (retry == null) {
            lost.writes().stream()
                    .filter(left::contains)
                    .forEach(step -> details.add("The transaction ran " + step.statement() + step.at()));
        } else {
            details.add("To make a retry safe, write a unique key of the request in the same transaction.");
            List<SideBySide.Step> rows = new ArrayList<>(Transaction.interleave(left, right));
            rows.add(new SideBySide.Step(
                    Math.max(committedAt, outcome.time),
                    true,
                    "The response is lost: " + lost.machine() + " " + outcome.text,
                    ""));
            rows.sort(Comparator.comparingLong(SideBySide.Step::time));
            table = new SideBySide("First attempt: " + lost.actor(), "Retry: " + retry.actor(), rows);
        }
        List<Activity> evidence = new ArrayList<>(Transaction.sends(left, right));
        if (outcome.activity != null) {
            evidence.add(outcome.activity);
            evidence.sort(Comparator.comparingInt(Activity::number));
        }
        String summary = String.format(
                Locale.ROOT,
                "A commit of %s succeeded on %s at %.3f s, but its response was lost%s.",
                lost.machine(),
                database,
                committedAt / 1e9,
                retry == null ? "" : ", and a retry committed the writes again");
        return new Cause(Cause.Kind.LOST_RESPONSE, server, committedAt, summary, details, evidence, isDisputed, table);
    }
}
