package dev.ariadne.kvstore.internal.http;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import com.google.common.primitives.Longs;
import dev.ariadne.raft.membership.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of an RPC or a batch, as in {@code Rpc-Options: wait=5000, forward=3}. They are in a header, which
 * earlier versions ignore.
 *
 * @param waitNanos how long the sender waits for the reply
 * @param forwardTo if one of these nodes is the leader, the receiver forwards the request instead of rejecting it
 */
public record RpcOptions(long waitNanos, List<NodeId> forwardTo) {
    public static final String HEADER = "Rpc-Options";

    /** The longest wait. A request occupies a connection and a permit of the receiver for that time. */
    public static final long WAIT_NANOS_MAX = Duration.ofSeconds(30).toNanos();

    /** The options of a request without the header. */
    public static final RpcOptions DEFAULT =
            new RpcOptions(Duration.ofSeconds(3).toNanos(), List.of());

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final String WAIT = "wait=";
    private static final String FORWARD = "forward=";
    private static final Splitter COMMA = Splitter.on(',').trimResults();

    /** Parses the header's value, and ignores the options of later versions. */
    static RpcOptions parse(@Nullable String value) {
        if (value == null) {
            return DEFAULT;
        }
        long waitNanos = DEFAULT.waitNanos;
        List<NodeId> forwardTo = new ArrayList<>();
        for (String option : COMMA.split(value)) {
            if (option.startsWith(WAIT)) {
                waitNanos = Math.min(number(option), WAIT_NANOS_MAX / NANOS_PER_MILLI) * NANOS_PER_MILLI;
            } else if (option.startsWith(FORWARD)) {
                forwardTo.add(NodeId.of(number(option)));
            }
        }
        return new RpcOptions(waitNanos, forwardTo);
    }

    private static long number(String option) {
        Long number = Longs.tryParse(option.substring(option.indexOf('=') + 1));
        checkArgument(
                number != null && number > 0, "'%s' in the header %s must have a positive number", option, HEADER);
        return number;
    }

    public boolean isDefault() {
        return forwardTo.isEmpty() && waitNanos == DEFAULT.waitNanos;
    }

    /** Returns the header's value. */
    public String toText() {
        StringBuilder text = new StringBuilder(WAIT).append((waitNanos - 1) / NANOS_PER_MILLI + 1);
        forwardTo.forEach(node -> text.append(", ").append(FORWARD).append(node.value()));
        return text.toString();
    }
}
