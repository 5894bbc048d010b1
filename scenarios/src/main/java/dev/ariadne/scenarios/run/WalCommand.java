package dev.ariadne.scenarios.run;

/**
 * The former name of {@link dev.ariadne.kvstore.cli.WalCommand}.
 *
 * @deprecated use the class in {@code dev.ariadne.kvstore.cli}
 */
@Deprecated
public final class WalCommand extends dev.ariadne.kvstore.cli.WalCommand {}
