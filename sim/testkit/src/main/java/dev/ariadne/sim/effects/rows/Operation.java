package dev.ariadne.sim.effects.rows;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests with one ID. Those of the <em>prefix</em> have succeeded one after another. The <em>tail</em> is a failed request or a race, and the retries. */
@SuppressWarnings("serial")
public final class Operation implements Serializable {
    public final String id;
    public final List<Attempt> prefix = new ArrayList<>();
    public final List<Attempt> tail = new ArrayList<>();

    /** The values that the requests have saved, and the names of those that the prefix has saved. */
    public final Map<String, String> saved = new TreeMap<>();

    public final Set<String> savedByPrefix = new TreeSet<>();

    /** Whether the first attempt of the tail has overlapped with the second one, or with a read. */
    public boolean isRace;

    /** The step of that read, which changes no data and is therefore not part of the tail. */
    public @Nullable Integer racingRead;

    /** Whether the operation precedes the shared rows, so that only its own rows can be compared. */
    public boolean isPriming;

    /** The result of an attempt. Only an attempt that was not sent certainly has no effect. */
    public enum Outcome {
        ACKNOWLEDGED,
        REJECTED,
        FAILED,
        NOT_SENT
    }

    /** One sending of a request. It counts as failed until it has a result, because a crash can end its thread. */
    @SuppressWarnings("serial")
    public static final class Attempt implements Serializable {
        public final int step;
        public final long startNanos;
        public Outcome outcome = Outcome.FAILED;

        /** Completes the phrase "The request", such as "returned 201". */
        public String result = "got no response";

        /** The status, the body and the headers. They are kept only for the first operations of a run. */
        public String wholeResponse = "";

        /** The body of the response. It is kept only for the tail, and for the first operations of a run. */
        public String body = "";

        public Attempt(int step, long startNanos) {
            this.step = step;
            this.startNanos = startNanos;
        }

        public boolean isAcknowledged() {
            return outcome == Outcome.ACKNOWLEDGED;
        }
    }

    public Operation(String id) {
        this.id = id;
    }

    /** Must be called when the only request of the tail has succeeded. */
    public void extendPrefix() {
        Attempt attempt = tail.remove(0);
        attempt.body = isPriming ? attempt.body : "";
        prefix.add(attempt);
        savedByPrefix.addAll(saved.keySet());
    }

    public List<Attempt> attempts() {
        return Stream.concat(prefix.stream(), tail.stream()).toList();
    }

    /** Returns the attempts of the tail that may have executed a step. */
    public List<Attempt> copiesOf(int step) {
        return tail.stream()
                .filter(each -> each.step == step && each.outcome != Outcome.NOT_SENT)
                .toList();
    }

    public List<Integer> stepsOfTail() {
        return stepsOf(tail).stream().sorted().distinct().toList();
    }

    /** Returns a sentence with the results of the tail. */
    public String describeResponses(List<Request> requests) {
        if (tail.isEmpty()) {
            return "Each request of that operation succeeded at its first attempt.";
        }
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < tail.size(); i++) {
            Attempt attempt = tail.get(i);
            String name = requests.get(attempt.step).name();
            String retry = stepsOfTail().size() == 1 ? "a retry" : "a retry of " + name;
            parts.add((i < (isRace && racingRead == null ? 2 : 1) ? name : retry) + " " + attempt.result);
        }
        return "Responses: "
                + Stream.concat(parts.stream().limit(2), parts.stream().skip(2).distinct())
                        .collect(Collectors.joining("; "))
                + (racingRead == null
                        ? ""
                        : ", while " + requests.get(racingRead).name() + " was running")
                + ".";
    }

    public static List<Integer> stepsOf(List<Attempt> attempts) {
        return attempts.stream().map(each -> each.step).toList();
    }
}
