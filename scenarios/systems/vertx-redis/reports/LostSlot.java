import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Counts the usable slots of a pool of three connections, after a stub of the server has reset one connection during a certain command. */
public class LostSlot {
    public static void main(String[] arguments) throws Exception {
        Vertx vertx = Vertx.vertx();
        for (String fatalCommand : List.of("ECHO", "HELLO", "SETINFO")) {
            ServerSocket server = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
            AtomicBoolean hasReset = new AtomicBoolean();
            for (int i = 0; i < 10; i++) {
                new Thread(() -> serve(server, fatalCommand, hasReset)).start();
            }
            var options = new RedisOptions().setConnectionString("redis://127.0.0.1:" + server.getLocalPort());
            Redis redis = Redis.createClient(vertx, options.setMaxPoolSize(3));
            for (int i = 0; i < 3; i++) {
                redis.send(Request.cmd(Command.ECHO, "OK"));
            }
            Thread.sleep(5000);
            var leases = Stream.generate(redis::connect).limit(3).toList();
            Thread.sleep(2000);
            System.out.println("Reset at " + fatalCommand + ": " + leases.stream().filter(Future::succeeded).count() + " usable slots");
        }
        System.exit(0);
    }

    private static void serve(ServerSocket server, String fatalCommand, AtomicBoolean hasReset) {
        byte[] buffer = new byte[1000];
        try (Socket socket = server.accept()) {
            for (int length; (length = socket.getInputStream().read(buffer)) > 0; ) {
                String request = new String(buffer, 0, length, UTF_8).toUpperCase();
                if (request.contains(fatalCommand) && !hasReset.getAndSet(true)) {
                    Thread.sleep(500);
                    socket.setSoLinger(true, 0);
                    return;
                }
                String response = request.contains("HELLO") ? "%1\r\n+proto\r\n:3\r\n" : "+OK\r\n";
                int commands = (int) request.chars().filter(each -> each == '*').count();
                socket.getOutputStream().write(response.repeat(commands).getBytes(UTF_8));
            }
        } catch (IOException | InterruptedException e) {
            e.printStackTrace();
        }
    }
}
