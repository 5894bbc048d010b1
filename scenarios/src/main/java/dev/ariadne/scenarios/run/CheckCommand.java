package dev.ariadne.scenarios.run;

/**
 * The former name of {@link dev.ariadne.scenarios.cli.check.CheckCommand}.
 *
 * @deprecated use the class in {@code dev.ariadne.scenarios.cli.check}
 */
@Deprecated
public final class CheckCommand extends dev.ariadne.scenarios.cli.check.CheckCommand {}
