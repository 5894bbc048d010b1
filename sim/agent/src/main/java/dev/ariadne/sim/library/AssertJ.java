package dev.ariadne.sim.library;

import java.util.List;

/** The internal names of the classes with which AssertJ creates its errors. Tested with AssertJ 3.27.7. */
public final class AssertJ {
    /** This class creates an error from a message factory. */
    public static final String FAILURES = "org/assertj/core/internal/Failures";

    public static final String MESSAGE_FACTORY = "org/assertj/core/error/ErrorMessageFactory";

    /** The message factories of the assertions that reject both a lower and a higher number, and whose errors have no actual and expected value. */
    public static final List<String> TWO_SIDED_FACTORIES = List.of(
            "org/assertj/core/error/ShouldBeBetween",
            "org/assertj/core/error/ShouldBeEqualWithinOffset",
            "org/assertj/core/error/ShouldBeEqualWithinPercentage",
            "org/assertj/core/error/ShouldHaveLineCount",
            "org/assertj/core/error/ShouldHaveSameSizeAs",
            "org/assertj/core/error/ShouldHaveSize",
            "org/assertj/core/error/ShouldHaveSizeBetween",
            "org/assertj/core/error/ShouldHaveValue");

    private AssertJ() {}
}
