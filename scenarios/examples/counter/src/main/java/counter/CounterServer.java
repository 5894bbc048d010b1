package counter;

import static counter.Counter.INCREMENT;
import static java.lang.Integer.parseInt;

import com.sun.net.httpserver.HttpServer;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.replica.Replica;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;

/** Increments the counter on POST, and reads it on GET. Arguments: directory, ID, members, HTTP address. */
public class CounterServer {
    public static void main(String[] args) throws IOException {
        var builder = Replica.builder(new Counter(), Path.of(args[0]), parseInt(args[1]), List.of(args[2].split(",")));
        var node = builder.wire(Wire.PLAIN)
                .snapshotEvery(20)
                .closeOnExit()
                .exitOnStop()
                .start();
        var http = HttpServer.create(Address.parse(args[3]).resolve(), 0);
        http.createContext("/", call -> {
            if (call.getRequestHeaders().containsKey("Origin")) { // sent by a web page
                call.sendResponseHeaders(403, -1);
                return;
            }
            var result = call.getRequestMethod().equals("POST") ? node.execute(INCREMENT) : node.read(Counter::value);
            Object body = result.handle((value, e) -> e == null ? value : e).join();
            call.sendResponseHeaders(body instanceof Long ? 200 : 503, 0);
            new PrintStream(call.getResponseBody()).append(body + "\n").close();
        });
        http.setExecutor(Executors.newCachedThreadPool());
        http.start();
    }
}
