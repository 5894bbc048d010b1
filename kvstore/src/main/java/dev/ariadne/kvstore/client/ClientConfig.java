package dev.ariadne.kvstore.client;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.membership.NodeId;
import java.util.List;

/**
 * The settings of a {@link KvClient}.
 *
 * @param nodes the nodes to contact, until {@link KvClient#follow} replaces them
 * @param operationNanos the timeout for a whole operation, including retries
 * @param attemptNanos the timeout for the reply to a single attempt
 * @param backoffNanosMin the backoff after the first failed attempt; it doubles after each further failure
 * @param backoffNanosMax the upper limit of the backoff
 * @param readsAnywhere whether to spread reads over random nodes instead of sending them to the presumed leader
 */
public record ClientConfig(
        List<NodeId> nodes,
        long operationNanos,
        long attemptNanos,
        long backoffNanosMin,
        long backoffNanosMax,
        boolean readsAnywhere) {
    public ClientConfig {
        nodes = List.copyOf(nodes);
        checkArgument(!nodes.isEmpty(), "the list of nodes must not be empty");
        checkArgument(operationNanos > 0 && attemptNanos > 0, "operationNanos and attemptNanos must be positive");
        checkArgument(
                0 < backoffNanosMin && backoffNanosMin <= backoffNanosMax,
                "the backoff must satisfy 0 < min <= max, but min is %s ns and max is %s ns",
                backoffNanosMin,
                backoffNanosMax);
    }
}
