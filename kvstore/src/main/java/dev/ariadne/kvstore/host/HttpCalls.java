package dev.ariadne.kvstore.host;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import com.google.common.collect.Lists;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.internal.http.Batch;
import dev.ariadne.kvstore.internal.http.RpcOptions;
import dev.ariadne.kvstore.internal.http.V1Api;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * A transport that sends each request as a {@code POST /v1/rpc}, over pooled connections. The JDK's HTTP client does
 * not retry a POST that may have arrived, so requests are never duplicated, as {@link KvRequest} requires.
 *
 * <p>Clients may share a transport. When a client is closed, the transport releases its connections and threads unless it
 * is still in use. It remains usable, and reconnects for the next request.
 */
public final class HttpCalls implements Calls, AsyncCalls {
    private static final List<Integer> DENIALS = List.of(401, 403);
    private static final int ERROR_BYTES_MAX = 1_000;
    private static final Duration CONNECT_MAX = Duration.ofSeconds(1);

    /** The start of a node's response with status 503. The status is not enough, because a proxy may send it after the node has acted. */
    private static final String NOT_DONE = "{\"error\":\"not-done\"";

    private final Function<NodeId, @Nullable Address> addresses;
    private final Access access;
    private final ConnectionPool http;

    /** The connections for batches, if a {@link BatchingCalls} uses this transport. Guarded by {@code this}. */
    private @Nullable ConnectionPool batches;

    final DaemonThreads threads = CallbackExecutor.daemonThreads("kv-calls");

    /** Completes the futures. The JDK would use its common pool, where a few waiting callbacks can stop all responses. */
    private final Executor callbacks = new CallbackExecutor(threads);

    /**
     * Creates a transport that uses plain HTTP without credentials.
     *
     * @param addresses returns a server's current client address, or null if it is unknown
     */
    public HttpCalls(Function<NodeId, @Nullable Address> addresses) {
        this(addresses, Access.OPEN);
    }

    /**
     * Creates a transport with credentials.
     *
     * @param addresses returns a server's current client address, or null if it is unknown
     * @param access the credentials and TLS settings that the servers require
     */
    public HttpCalls(Function<NodeId, @Nullable Address> addresses, Access access) {
        this.addresses = addresses;
        this.access = access;
        this.http = newPool(threads);
    }

    private ConnectionPool newPool(Executor executor) {
        return new ConnectionPool(access.client().connectTimeout(CONNECT_MAX).executor(executor));
    }

    /** Releases the idle threads, and applies the action to each pool of connections. */
    synchronized void release(Consumer<ConnectionPool> retire) {
        threads.release();
        retire.accept(http);
        if (batches != null) {
            retire.accept(batches);
        }
    }

    /** Creates a transport to servers with fixed addresses, using plain HTTP without credentials. */
    public static HttpCalls to(Map<NodeId, Address> servers) {
        return to(servers, Access.OPEN);
    }

    /**
     * Creates a transport to servers with fixed addresses.
     *
     * @throws IllegalArgumentException if the access uses TLS and every host name has an underscore
     */
    public static HttpCalls to(Map<NodeId, Address> servers, Access access) {
        // A client may never contact some of the servers, so one usable address is enough.
        if (servers.values().stream().filter(Objects::nonNull).allMatch(HostNames::needsLookup)) {
            servers.values().stream().filter(Objects::nonNull).forEach(server -> HostNames.check(server, access));
        }
        return new HttpCalls(new TreeMap<>(servers)::get, access);
    }

    /** Parses a user's addresses, and numbers them from 1. A wrong number costs only a forwarded request. */
    static Map<NodeId, Address> numbered(Access access, String... addresses) {
        checkArgument(addresses.length > 0, "a client needs at least one address, such as 127.0.0.1:9121");
        Map<NodeId, Address> servers = new TreeMap<>();
        String scheme = access.scheme() + "://";
        for (String address : addresses) {
            String rest = address.startsWith(scheme) ? address.substring(scheme.length()) : address;
            checkArgument(
                    !rest.contains("://"),
                    "'%s' does not start with %s; an Access with a CA selects https, and any other selects http",
                    address,
                    scheme);
            servers.put(NodeId.of(servers.size() + 1L), Address.parse(rest));
        }
        return servers;
    }

    @Override
    public KvReply call(NodeId to, KvRequest request, long nanosMax) {
        return send(addresses.apply(to), Attempt.direct(to, request, nanosMax));
    }

    @Override
    public CompletableFuture<KvReply> callAsync(NodeId to, KvRequest request, long nanosMax) {
        return sendAsync(Attempt.direct(to, request, nanosMax));
    }

    /** Looks the address up on the calling thread, because the user's function may need that thread's locks. */
    CompletableFuture<KvReply> sendOnOwnThread(Attempt attempt) {
        Address address = addresses.apply(attempt.to());
        return CompletableFuture.supplyAsync(() -> send(address, attempt), threads);
    }

    private KvReply send(@Nullable Address address, Attempt attempt) {
        if (address == null) {
            return withoutAddress(attempt);
        }
        try {
            return reply(address, attempt, http.send(post(address, attempt), attempt));
        } catch (IOException e) {
            return failure(address, attempt, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return attempt.unknown();
        }
    }

    CompletableFuture<KvReply> sendAsync(Attempt attempt) {
        Address address = addresses.apply(attempt.to());
        if (address == null) {
            return CompletableFuture.completedFuture(withoutAddress(attempt));
        }
        // The lookup of a host name must not block the caller.
        CompletableFuture<HttpResponse<byte[]>> sent = HostNames.needsLookup(address)
                ? CompletableFuture.completedFuture(address)
                        .thenComposeAsync(named -> exchange(named, attempt), callbacks)
                : exchange(address, attempt);
        return sent.handleAsync(
                (response, error) ->
                        error == null ? reply(address, attempt, response) : failure(address, attempt, error),
                callbacks);
    }

    private CompletableFuture<HttpResponse<byte[]>> exchange(Address address, Attempt attempt) {
        try {
            return http.sendAsync(post(address, attempt), attempt);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Returns a batch sender that uses blocking calls. With asynchronous calls on two or fewer processors, the JDK
     * would start a new thread for each response. The sender's HTTP client runs no user code, so it needs no thread
     * pool.
     */
    synchronized BatchingCalls.BatchSender carrier() {
        if (batches == null) {
            batches = newPool(Runnable::run);
        }
        ConnectionPool direct = batches;
        return (attempts, batch) -> {
            Attempt combined = Attempt.combine(attempts);
            Address address = addresses.apply(combined.to());
            if (address == null) {
                return attempts.stream().map(HttpCalls::withoutAddress).toList();
            }
            try {
                HttpRequest post = post(address, V1Api.BATCH, batch, combined);
                return replies(address, attempts, direct.send(post, combined));
            } catch (IOException | CodecException e) {
                return attempts.stream()
                        .map(attempt -> failure(address, attempt, e))
                        .toList();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Lists.transform(attempts, Attempt::unknown);
            }
        };
    }

    private static List<KvReply> replies(Address address, List<Attempt> attempts, HttpResponse<byte[]> response)
            throws CodecException {
        if (response.statusCode() != 200) {
            return attempts.stream()
                    .map(attempt -> reply(address, attempt, response))
                    .toList();
        }
        List<KvReply> replies = new ArrayList<>();
        for (Bytes form : Batch.split(Bytes.wrap(response.body()))) {
            replies.add(KvCodec.decodeReply(form));
        }
        if (replies.size() != attempts.size()) {
            throw new CodecException("a batch of " + attempts.size() + " requests got " + replies.size() + " replies");
        }
        return replies;
    }

    private HttpRequest post(Address address, Attempt attempt) throws ConnectException {
        return post(address, V1Api.RPC, KvCodec.encode(attempt.request()), attempt);
    }

    private HttpRequest post(Address address, String path, Bytes body, Attempt attempt) throws ConnectException {
        return access.request(HostNames.forUri(address, access), path)
                .timeout(Duration.ofNanos(attempt.nanosMax()))
                .header(RpcOptions.HEADER, attempt.options().toText())
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()))
                .build();
    }

    private static KvReply reply(Address address, Attempt attempt, HttpResponse<byte[]> response) {
        if (response.statusCode() == 200) {
            try {
                return KvCodec.decodeReply(Bytes.wrap(response.body()));
            } catch (CodecException e) {
                return failure(address, attempt, e);
            }
        }
        String line = firstLine(response.body());
        String message = "the server at " + address + " returned " + response.statusCode() + ": " + line;
        if (DENIALS.contains(response.statusCode())) {
            throw new DeniedException(message);
        }
        attempt.errors().accept(new IOException(message));
        return line.startsWith(NOT_DONE) ? attempt.refused(KvReply.Reason.BUSY) : attempt.unknown();
    }

    private static KvReply failure(Address address, Attempt attempt, Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        attempt.errors().accept(new IOException(address + ": " + describe(cause), cause));
        if (cause instanceof ConnectException
                || cause instanceof HttpConnectTimeoutException
                || cause instanceof SSLHandshakeException) {
            return neverSent(attempt);
        }
        return attempt.unknown();
    }

    /** Describes an error of the JDK's client, whose exceptions for failed connections have no message. */
    static String describe(Throwable error) {
        if (Throwables.getRootCause(error) instanceof UnresolvedAddressException) {
            return "the host name is unknown";
        } else if (error instanceof SSLException) {
            return "TLS failed: " + error.getMessage();
        } else if (error instanceof CodecException) {
            return "the response is not a reply of the store: " + error.getMessage();
        }
        return Objects.requireNonNullElse(
                error.getMessage(), error instanceof ConnectException ? "connection refused" : error.toString());
    }

    private static String firstLine(byte[] body) {
        String text = new String(body, 0, Math.min(body.length, ERROR_BYTES_MAX), UTF_8);
        return text.lines().findFirst().orElse("(empty body)");
    }

    private static KvReply withoutAddress(Attempt attempt) {
        attempt.errors().accept(new IOException("the address of node " + attempt.to() + " is unknown"));
        return neverSent(attempt);
    }

    private static KvReply neverSent(Attempt attempt) {
        return attempt.refused(KvReply.Reason.STOPPED);
    }
}
