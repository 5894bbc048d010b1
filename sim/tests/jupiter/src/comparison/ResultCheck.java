package comparison;

import comparison.Launch.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares the results of a fixture with those of plain Jupiter. */
record ResultCheck(Fixture fixture, Launch plain, Launch simulated) {
    private static final Pattern PLANTED = Pattern.compile("planted in (the test|[A-Z_]+)");
    private static final Pattern NAME_OR_NUMBER = Pattern.compile("(?<=:)(test|sibling)(?=\\()|#\\d+");

    Optional<String> findDifference() {
        List<String> expected = causes(plain);
        List<String> actual = causes(simulated);
        if (expected.isEmpty() != actual.isEmpty() || !expected.containsAll(actual)) {
            return Optional.of("Jupiter fails with " + expected + ", but Ariadne with " + actual);
        }
        // A run includes the callbacks of its class, so a test reports the exception that Jupiter reports for the
        // class.
        if (plain.results().stream().anyMatch(result -> !result.isTest() && result.isFailure())) {
            return Optional.empty();
        }
        Map<String, String> ofJupiter = statuses(plain);
        Map<String, String> ofAriadne = statuses(simulated);
        if (plain.results().stream()
                .anyMatch(result -> !result.isTest() && result.status().equals("ABORTED"))) {
            ofAriadne
                    .entrySet()
                    .removeIf(test -> !ofJupiter.containsKey(test.getKey())
                            && test.getValue().matches("ABORTED|DISABLED"));
        }
        return ofJupiter.equals(ofAriadne)
                ? Optional.empty()
                : Optional.of("Jupiter reports " + ofJupiter + ", but Ariadne " + ofAriadne);
    }

    /** Returns the planted failures that the reports show, and the first line of any other failure. */
    private static List<String> causes(Launch launch) {
        return launch.results().stream()
                .filter(Result::isFailure)
                .map(Result::exception)
                .flatMap(text -> PLANTED.matcher(text).find()
                        ? PLANTED.matcher(text).results().map(MatchResult::group)
                        : text.lines().limit(1))
                .distinct()
                .toList();
    }

    /** Returns the statuses by the name of the method and the numbers of its invocations. A test that is reported twice has two statuses. */
    private Map<String, String> statuses(Launch launch) {
        return launch.results().stream()
                .filter(Result::isTest)
                .collect(
                        Collectors.toMap(this::keyOf, Result::status, (one, other) -> one + "+" + other, TreeMap::new));
    }

    private String keyOf(Result result) {
        // The seeds of a @SimTest are one invocation of a template.
        String id = fixture.has(Fixture.Template.SINGLE)
                ? result.id().replace("/[test-template-invocation:#1]", "")
                : result.id();
        return NAME_OR_NUMBER.matcher(id).results().map(MatchResult::group).collect(Collectors.joining(" "));
    }
}
