package dev.ariadne.scenarios.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.host.AsyncKvClient;
import dev.ariadne.kvstore.host.BatchingCalls;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.machines.store.Marshalling;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.sim.machine.Task;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The program on the clients' machine. Each of its threads executes the requests of one {@link ClientMachine.Caller}, with the JDK's HTTP client
 * or with a Java client of the store. The machine has its own copy of the store's classes, so requests and responses consist of JDK types.
 */
public final class ClientProgram implements Task {
    static final String HTTP = "http";
    static final String BLOCKING = "blocking";
    static final String ASYNC = "async";
    static final String BATCHING = "batching";

    private static final int CONNECT_MILLIS = 1_000;

    private final List<UnaryOperator<List<Object>>> callers;
    private final Map<List<Object>, Function<Operation, Outcome>> clients = new LinkedHashMap<>();

    /** @param callers each function takes the previous response, and blocks until it can return the next request */
    public ClientProgram(List<UnaryOperator<List<Object>>> callers) {
        this.callers = callers;
    }

    @Override
    public void run() {
        for (int i = 0; i < callers.size(); i++) {
            UnaryOperator<List<Object>> caller = callers.get(i);
            new Thread(() -> serve(caller), "client-" + i).start();
        }
    }

    private void serve(UnaryOperator<List<Object>> caller) {
        List<Object> response = List.of();
        while (true) {
            List<Object> request = caller.apply(response);
            response = request.get(0).equals(HTTP)
                    ? http((String) request.get(1), (String) request.get(2), (byte[]) request.get(3), (Integer)
                            request.get(4))
                    : List.of(execute(
                            client((String) request.get(0), (Map<?, ?>) request.get(1)), (byte[]) request.get(2)));
        }
    }

    /** Returns the components of a {@link Response}. */
    private static List<Object> http(String method, String url, byte[] body, int timeoutMillis) {
        int failure = Response.NOT_SENT;
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection();
            connection.setRequestMethod(method);
            connection.setConnectTimeout(CONNECT_MILLIS);
            connection.setReadTimeout(timeoutMillis);
            connection.setDoOutput(!method.equals("GET"));
            // Without streaming, the JDK would repeat an update after a connection reset.
            if (connection.getDoOutput() && body.length % 2 == 0) {
                connection.setFixedLengthStreamingMode(body.length);
            } else if (connection.getDoOutput()) {
                connection.setChunkedStreamingMode(16 << 10);
            }
            connection.connect();
            failure = Response.NONE;
            if (connection.getDoOutput()) {
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(body);
                }
            }
            return receive(connection);
        } catch (IOException e) {
            return List.of(failure, 0L, String.valueOf(e.getMessage()).getBytes(UTF_8));
        }
    }

    private static List<Object> receive(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] body = in == null ? new byte[0] : in.readAllBytes();
            if (body.length < connection.getContentLength()) {
                throw new EOFException("the connection ended within the response");
            }
            return List.of(status, connection.getHeaderFieldLong("Revision", 0), body);
        }
    }

    /** Returns the Java client of a kind for the given hosts of the members. Threads share the asynchronous clients. */
    private synchronized Function<Operation, Outcome> client(String kind, Map<?, ?> hosts) {
        List<Object> key =
                List.of(kind.equals(BLOCKING) ? Thread.currentThread().getName() : kind, hosts);
        return clients.computeIfAbsent(key, absent -> {
            Map<NodeId, Address> servers = new TreeMap<>();
            hosts.forEach((id, host) ->
                    servers.put(NodeId.of((Integer) id), new Address((String) host, NodeServers.CLIENT_PORT)));
            ClientConfig config = BlockingKvClient.patient(List.copyOf(servers.keySet()));
            HttpCalls calls = HttpCalls.to(servers);
            if (kind.equals(BLOCKING)) {
                return new BlockingKvClient(config, calls)::execute;
            }
            AsyncKvClient client = new AsyncKvClient(config, kind.equals(BATCHING) ? new BatchingCalls(calls) : calls);
            return operation -> client.execute(operation).join();
        });
    }

    private static byte[] execute(Function<Operation, Outcome> client, byte[] request) {
        return Marshalling.encode(client.apply(Marshalling.operation(request)));
    }
}
