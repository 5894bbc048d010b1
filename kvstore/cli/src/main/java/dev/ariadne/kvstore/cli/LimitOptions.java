package dev.ariadne.kvstore.cli;

import dev.ariadne.kvstore.host.HeapBudget;
import dev.ariadne.kvstore.host.HttpLimits;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that limit the resources that a node spends on its clients. */
final class LimitOptions {
    private static final HttpLimits USUAL = HttpLimits.DEFAULT;

    @Option(
            names = "--connections",
            description = "Maximum number of client connections. Further connections are rejected. Default: 4096, or a "
                    + "quarter of the open-file limit if that is less.")
    private @Nullable Integer connections;

    @Option(
            names = "--line-kib",
            defaultValue = "64",
            description = "Maximum size of a request line in KiB, including the percent-encoded key. Default: "
                    + "${DEFAULT-VALUE}.")
    private int lineKib;

    @Option(
            names = "--headers-kib",
            defaultValue = "16",
            description = "Maximum size of a request's headers in KiB. Default: ${DEFAULT-VALUE}.")
    private int headersKib;

    @Option(
            names = "--body-kib",
            defaultValue = "2053",
            description = "Maximum size of a request body in KiB. With a limit below the default, the node rejects some"
                    + " updates whose values are close to the maximum size. Default: ${DEFAULT-VALUE}.")
    private int bodyKib;

    @Option(
            names = "--bodies-mib",
            description = "Maximum total size in MiB of the bodies of all pending requests. Default: 1/16 of the"
                    + " heap, between 3 and 64, or the size of --body-kib if that is larger.")
    private @Nullable Integer bodiesMib;

    @Option(
            names = "--pipelined",
            defaultValue = "16",
            description = "Maximum number of pipelined requests that the node reads ahead on one connection. Default: "
                    + "${DEFAULT-VALUE}.")
    private int pipelined;

    @Option(
            names = "--operations",
            defaultValue = "1024",
            description = "Maximum number of client operations in flight. The same limit applies separately to requests"
                    + " from other nodes. Further requests are rejected. Default: ${DEFAULT-VALUE}.")
    private int operations;

    @Option(
            names = "--watches",
            defaultValue = "256",
            description = "Maximum number of open watches. Further watches are rejected. Default: ${DEFAULT-VALUE}.")
    private int watches;

    @Option(
            names = "--request-seconds",
            defaultValue = "10",
            description = "Time limit for receiving a request, from its first byte. Default: ${DEFAULT-VALUE}.")
    private int requestSeconds;

    @Option(
            names = "--answer-seconds",
            defaultValue = "30",
            description = "Time limit for a client to read a response. Default: ${DEFAULT-VALUE}.")
    private int answerSeconds;

    @Option(
            names = "--idle-seconds",
            defaultValue = "120",
            description = "Time after which an idle connection is closed. Default: ${DEFAULT-VALUE}.")
    private int idleSeconds;

    /** @throws IllegalArgumentException if a limit is invalid */
    HttpLimits read() {
        return new HttpLimits(
                connections == null ? USUAL.connectionsMax() : connections,
                bytes("--line-kib", lineKib),
                bytes("--headers-kib", headersKib),
                bytes("--body-kib", bodyKib),
                bodiesMib == null
                        ? Math.max(HeapBudget.ofThisJvm().bodiesBytes(), (long) bodyKib << 10)
                        : (long) bodiesMib << 20,
                pipelined,
                operations,
                watches,
                Duration.ofSeconds(requestSeconds).toNanos(),
                Duration.ofSeconds(answerSeconds).toNanos(),
                Duration.ofSeconds(idleSeconds).toNanos());
    }

    private static int bytes(String name, int kib) {
        int most = Integer.MAX_VALUE >> 10;
        if (kib < 1 || kib > most) {
            throw new UsageException(name + " must be between 1 and " + most + ", not " + kib);
        }
        return kib << 10;
    }
}
