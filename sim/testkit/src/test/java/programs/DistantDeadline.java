package programs;

import java.util.concurrent.locks.LockSupport;

/** Sleeps while another thread is parked with the longest timeout that can be computed from the clock. */
public final class DistantDeadline {
    private DistantDeadline() {}

    public static void main(String[] arguments) throws InterruptedException {
        long timeout = Long.MAX_VALUE - System.nanoTime();
        Thread parked = new Thread(() -> {
            LockSupport.parkNanos(timeout);
            System.out.println("woke up too early");
        });
        Thread.sleep(1);
        parked.start();
        Thread.sleep(100);
        System.out.println("slept");
    }
}
