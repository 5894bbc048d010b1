package programs;

/** Prints the elapsed milliseconds on both clocks once a second. */
public final class Clocks {
    private Clocks() {}

    public static void main(String[] arguments) throws InterruptedException {
        long wall = System.currentTimeMillis();
        long monotonic = System.nanoTime();
        while (true) {
            Thread.sleep(1_000);
            System.out.println((System.currentTimeMillis() - wall) + " " + (System.nanoTime() - monotonic) / 1_000_000);
        }
    }
}
