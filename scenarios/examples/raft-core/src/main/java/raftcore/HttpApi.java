package raftcore;

import static dev.ariadne.raft.membership.ConfChange.Kind.ADD_VOTER;
import static dev.ariadne.raft.membership.ConfChange.Kind.REMOVE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/** Serves {@code PUT} and {@code GET} for keys, and {@code POST} and {@code DELETE} for the IDs of members. */
public record HttpApi(RaftLoop raft, KeyValueMap map) {
    private static final int VALUE_BYTES_MAX = 1 << 16;

    public static void main(String[] args) {
        try {
            if (args.length < 4) {
                throw new IllegalArgumentException(
                        "usage: ID DIRECTORY PEER_ADDRESS HTTP_ADDRESS [FOUNDER_ADDRESS...]");
            }
            AddressBook founders = AddressBook.EMPTY;
            for (int i = 4; i < args.length; i++) {
                founders = founders.with(NodeId.of(i - 3), contact(args[i]));
            }
            KeyValueMap map = new KeyValueMap();
            RaftLoop raft = new RaftLoop(nodeId(args[0]), Path.of(args[1]), Address.parse(args[2]), founders, map);
            HttpServer server = HttpServer.create(Address.parse(args[3]).resolve(), 0);
            server.createContext("/", new HttpApi(raft, map)::handle);
            server.setExecutor(Executors.newCachedThreadPool());
            server.start();
            raft.run();
        } catch (Throwable e) {
            System.err.println("the node stops: " + e);
            System.exit(1);
        }
    }

    private void handle(HttpExchange call) throws IOException {
        String path = call.getRequestURI().getRawPath().substring(1);
        byte[] body = call.getRequestBody().readNBytes(VALUE_BYTES_MAX + 1);
        try {
            if (isFromBrowser(call.getRequestHeaders())) {
                respond(call, 403, "requests from browsers are rejected; use a client such as curl");
            } else if (body.length > VALUE_BYTES_MAX) {
                respond(call, 413, "the body exceeds " + VALUE_BYTES_MAX + " bytes");
            } else if (call.getRequestMethod().equals("GET")) {
                raft.catchUp().join();
                Optional<byte[]> value = map.get(path);
                respond(call, value.isPresent() ? 200 : 404, value.orElse(new byte[0]));
            } else {
                write(call.getRequestMethod(), path, body);
                respond(call, 204, new byte[0]);
            }
        } catch (IllegalArgumentException e) {
            respond(call, 400, e.getMessage());
        } catch (CompletionException e) {
            boolean hadNoEffect = e.getCause() instanceof RejectedExecutionException;
            respond(call, hadNoEffect ? 503 : 504, hadNoEffect ? e.getCause().getMessage() : "timed out");
        }
    }

    /**
     * Any web page can make a browser send requests to this server. A browser that omits {@code Sec-Fetch-Site} still
     * sends {@code Accept-Language}. Node.js sends that header too, but together with {@code Sec-Fetch-Mode}.
     */
    private static boolean isFromBrowser(Headers headers) {
        return headers.containsKey("Origin")
                || headers.containsKey("Sec-Fetch-Site")
                || (headers.containsKey("Accept-Language") && !headers.containsKey("Sec-Fetch-Mode"));
    }

    private void write(String method, String path, byte[] body) {
        var done = switch (method) {
            case "PUT" -> raft.propose(KeyValueMap.put(path, body));
            case "POST" ->
                raft.propose(
                        new ConfChange.Single(ADD_VOTER, nodeId(path)),
                        AddressBook.of(nodeId(path), contact(new String(body, UTF_8))));
            case "DELETE" -> raft.propose(new ConfChange.Single(REMOVE, nodeId(path)), AddressBook.EMPTY);
            default -> throw new IllegalArgumentException("use GET, PUT, POST or DELETE, not " + method);
        };
        done.join();
    }

    private static NodeId nodeId(String text) {
        if (!text.matches("\\d{1,18}")) {
            throw new IllegalArgumentException("'" + text + "' is not a node ID; to write a key, use PUT");
        }
        return NodeId.of(Long.parseLong(text));
    }

    private static Contact contact(String address) {
        return new Contact(Address.parse(address.strip()).toString(), 0);
    }

    private static void respond(HttpExchange call, int status, String line) throws IOException {
        respond(call, status, (line + "\n").getBytes(UTF_8));
    }

    private static void respond(HttpExchange call, int status, byte[] body) throws IOException {
        try (call) {
            call.getResponseHeaders().set("Cross-Origin-Resource-Policy", "same-origin");
            call.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            call.getResponseBody().write(body);
        }
    }
}
