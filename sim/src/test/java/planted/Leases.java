package planted;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Grants a lease to one worker at a time, and stores the reports that the holder writes. Unless it is corrected, it accepts a report from a
 * worker whose lease has passed to another.
 */
public final class Leases {
    private static final long LEASE_NANOS = 400_000_000;

    private final boolean isCorrected;
    private int lease;
    private long expiry = System.nanoTime();

    private Leases(boolean isCorrected) {
        this.isCorrected = isCorrected;
    }

    public static void main(String[] arguments) throws IOException {
        Lines.serve(new Leases(Boolean.parseBoolean(arguments[0]))::handle);
    }

    private synchronized String handle(String request) throws IOException {
        if (request.equals("acquire")) {
            if (System.nanoTime() < expiry) {
                return "0";
            }
            expiry = System.nanoTime() + LEASE_NANOS;
            return Integer.toString(++lease);
        }
        String number = request.substring(request.lastIndexOf(' ') + 1);
        if (isCorrected && Integer.parseInt(number) < lease) {
            return "expired";
        }
        Files.writeString(Path.of("reports.txt"), number + "\n", CREATE, APPEND);
        return "stored";
    }

    /** Writes reports while it assumes that it holds the lease. */
    public static final class Worker {
        private Worker() {}

        public static void main(String[] arguments) throws InterruptedException {
            while (true) {
                try {
                    work();
                } catch (IOException e) {
                    System.out.println("will try again: " + e);
                }
                Thread.sleep(150);
            }
        }

        private static void work() throws IOException, InterruptedException {
            long safeUntil = System.nanoTime() + LEASE_NANOS / 2;
            String lease = Lines.call("leases", "acquire");
            while (!lease.equals("0") && System.nanoTime() < safeUntil) { // cause: check
                Thread.sleep(100); // prepares the report
                Lines.call("leases", "report under lease " + lease); // cause: act
            }
        }
    }
}
