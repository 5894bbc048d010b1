package dev.ariadne.scenarios.run;

/**
 * The former name of {@link dev.ariadne.kvstore.cli.NodeCommand}.
 *
 * @deprecated use the class in {@code dev.ariadne.kvstore.cli}
 */
@Deprecated
public final class NodeCommand extends dev.ariadne.kvstore.cli.NodeCommand {}
