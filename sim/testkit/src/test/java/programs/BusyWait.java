package programs;

import java.time.Duration;

/** Spins on the clock twice, and prints by how many nanoseconds each wait was too long. Then it prints the number of readings. */
public final class BusyWait {
    private static long readings;

    private BusyWait() {}

    public static void main(String[] arguments) throws InterruptedException {
        spin(Duration.ofSeconds(1));
        Thread.sleep(1);
        spin(Duration.ofMillis(5));
        System.out.println(readings);
    }

    private static void spin(Duration duration) {
        long end = System.nanoTime() + duration.toNanos();
        long now = System.nanoTime();
        while (now < end) {
            now = System.nanoTime();
            readings++;
        }
        System.out.println(now - end);
    }
}
