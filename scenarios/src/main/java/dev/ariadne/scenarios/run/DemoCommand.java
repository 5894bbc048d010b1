package dev.ariadne.scenarios.run;

/**
 * The former name of {@link dev.ariadne.scenarios.cli.DemoCommand}.
 *
 * @deprecated use the class in {@code dev.ariadne.scenarios.cli}
 */
@Deprecated
public final class DemoCommand extends dev.ariadne.scenarios.cli.DemoCommand {}
