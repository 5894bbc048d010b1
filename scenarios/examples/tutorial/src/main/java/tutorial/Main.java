package tutorial;

import dev.ariadne.host.runtime.HostRuntime;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Runs a replica or one operation in production. The arguments are {@code replica ID}, {@code write VALUE} or {@code read}. */
public final class Main {
    private static final String ADDRESSES = "1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103";

    private Main() {}

    public static void main(String[] arguments) throws Exception {
        if (arguments[0].equals("replica")) {
            int id = Integer.parseInt(arguments[1]);
            HostRuntime.start(id, Path.of("data" + id), ADDRESSES, Replica::new).await();
            return;
        }
        try (HostRuntime<Client> runtime = HostRuntime.start(11, Path.of("data11"), ADDRESSES, Client::new)) {
            long value = runtime.call(client ->
                            arguments[0].equals("write") ? client.write(Long.parseLong(arguments[1])) : client.read())
                    .get(1, TimeUnit.MINUTES);
            System.out.println(arguments[0] + ": " + value);
        }
    }
}
