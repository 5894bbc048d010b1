package dev.ariadne.sim.suite.requests;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The endpoints of an experiment, and whether they race or fail. */
public record Subject(Kind kind, List<String> endpoints) {
    public enum Kind {
        RACE,
        /** A write fails after an earlier one has been committed. */
        FAULT,
        /** A commit succeeds, but throws an exception. */
        LOST_RESPONSE
    }

    public static Subject race(String one, String other) {
        return new Subject(Kind.RACE, Stream.of(one, other).distinct().sorted().toList());
    }

    public static Subject fault(String endpoint) {
        return new Subject(Kind.FAULT, List.of(endpoint));
    }

    public static Subject lostResponse(String endpoint) {
        return new Subject(Kind.LOST_RESPONSE, List.of(endpoint));
    }

    public boolean isRace() {
        return kind == Kind.RACE;
    }

    /** Returns the other endpoint, if exactly one of two endpoints is a deletion. */
    Optional<String> racingWithDeletion() {
        List<String> others =
                endpoints.stream().filter(each -> !each.startsWith("DELETE ")).toList();
        return endpoints.size() == 2 && others.size() == 1 ? Optional.of(others.get(0)) : Optional.empty();
    }

    /** Returns a noun phrase. It is part of the IDs of findings, so it must not change. */
    public String text() {
        if (kind == Kind.FAULT) {
            return "a failure between the commits of " + endpoints.get(0);
        } else if (kind == Kind.LOST_RESPONSE) {
            return "a lost response to a commit of " + endpoints.get(0);
        }
        return endpoints.size() == 1
                ? "a race of two requests " + endpoints.get(0)
                : "a race of " + String.join(" and ", endpoints);
    }
}
