package dev.ariadne.kvstore.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Lists;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.internal.http.Batch;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * A transport that sends each request as a {@code POST /v1/rpc}, over pooled connections. The JDK's HTTP client does
 * not retry a POST that may have arrived, so requests are never duplicated, as {@link KvRequest} requires.
 */
public final class HttpCalls implements Calls, AsyncCalls {
    private static final List<Integer> DENIALS = List.of(401, 403);
    private static final int DENIAL_BYTES_MAX = 1_000;
    private static final Duration CONNECT_MAX = Duration.ofSeconds(1);

    private final Function<NodeId, @Nullable Address> addresses;
    private final Access access;
    private final ConnectionPool http;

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
        this.http = new ConnectionPool(access.client().connectTimeout(CONNECT_MAX));
    }

    /** Creates a transport to servers with fixed addresses, using plain HTTP without credentials. */
    public static HttpCalls to(Map<NodeId, Address> servers) {
        return to(servers, Access.OPEN);
    }

    /** Creates a transport to servers with fixed addresses. */
    public static HttpCalls to(Map<NodeId, Address> servers, Access access) {
        return new HttpCalls(new TreeMap<>(servers)::get, access);
    }

    @Override
    public KvReply call(NodeId to, KvRequest request, long nanosMax) {
        Address address = addresses.apply(to);
        if (address == null) {
            return neverSent(request);
        }
        try {
            return reply(address, request, http.send(post(address, request, nanosMax)), null);
        } catch (IOException e) {
            return reply(address, request, null, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new KvReply.Unknown(request.id());
        }
    }

    @Override
    public CompletableFuture<KvReply> callAsync(NodeId to, KvRequest request, long nanosMax) {
        Address address = addresses.apply(to);
        return address == null
                ? CompletableFuture.completedFuture(neverSent(request))
                : http.sendAsync(post(address, request, nanosMax))
                        .handle((response, error) -> reply(address, request, response, error));
    }

    /**
     * Returns a batch sender that uses blocking calls. With asynchronous calls on two or fewer processors, the JDK
     * would start a new thread for each response. The sender's HTTP client runs no user code, so it needs no thread
     * pool.
     */
    BatchingCalls.BatchSender carrier() {
        ConnectionPool direct =
                new ConnectionPool(access.client().connectTimeout(CONNECT_MAX).executor(Runnable::run));
        return (to, requests, batch, nanosMax) -> {
            Address address = addresses.apply(to);
            if (address == null) {
                return Lists.transform(requests, HttpCalls::neverSent);
            }
            try {
                HttpRequest post = post(address, V1Api.BATCH, batch, nanosMax);
                return replies(address, requests, direct.send(post), null);
            } catch (IOException e) {
                return replies(address, requests, null, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return unknown(requests);
            }
        };
    }

    static List<KvReply> unknown(List<KvRequest> requests) {
        return Lists.transform(requests, request -> new KvReply.Unknown(request.id()));
    }

    private static List<KvReply> replies(
            Address address,
            List<KvRequest> requests,
            @Nullable HttpResponse<byte[]> response,
            @Nullable Throwable error) {
        if (response == null || response.statusCode() != 200) {
            return requests.stream()
                    .map(request -> reply(address, request, response, error))
                    .toList();
        }

        try {
            List<KvReply> replies = new ArrayList<>();
            for (Bytes form : Batch.split(Bytes.wrap(response.body()))) {
                replies.add(KvCodec.decodeReply(form));
            }
            return replies.size() == requests.size() ? replies : unknown(requests);
        } catch (CodecException e) {
            return unknown(requests);
        }
    }

    private HttpRequest post(Address address, KvRequest request, long nanosMax) {
        return post(address, V1Api.RPC, KvCodec.encode(request), nanosMax);
    }

    private HttpRequest post(Address address, String path, Bytes body, long nanosMax) {
        return access.request(address, path)
                .timeout(Duration.ofNanos(nanosMax))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()))
                .build();
    }

    /** @param response null if the request failed with {@code error} */
    private static KvReply reply(
            Address address, KvRequest request, @Nullable HttpResponse<byte[]> response, @Nullable Throwable error) {
        if (response != null && DENIALS.contains(response.statusCode())) {
            throw new DeniedException("the server at " + address + " returned " + response.statusCode() + ": "
                    + firstLine(response.body()));
        }
        Throwable cause = error instanceof CompletionException wrapped ? wrapped.getCause() : error;
        if (cause instanceof ConnectException
                || cause instanceof HttpConnectTimeoutException
                || cause instanceof SSLHandshakeException) {
            return neverSent(request);
        }
        try {
            return response != null && response.statusCode() == 200
                    ? KvCodec.decodeReply(Bytes.wrap(response.body()))
                    : new KvReply.Unknown(request.id());
        } catch (CodecException e) {
            return new KvReply.Unknown(request.id());
        }
    }

    private static String firstLine(byte[] body) {
        String text = new String(body, 0, Math.min(body.length, DENIAL_BYTES_MAX), UTF_8);
        return text.lines().findFirst().orElse("(empty body)");
    }

    private static KvReply neverSent(KvRequest request) {
        return new KvReply.Refused(request.id(), KvReply.Reason.STOPPED, null);
    }
}
