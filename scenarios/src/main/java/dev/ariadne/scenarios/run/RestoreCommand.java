package dev.ariadne.scenarios.run;

/**
 * The former name of {@link dev.ariadne.kvstore.cli.RestoreCommand}.
 *
 * @deprecated use the class in {@code dev.ariadne.kvstore.cli}
 */
@Deprecated
public final class RestoreCommand extends dev.ariadne.kvstore.cli.RestoreCommand {}
