package programs;

/** Does nothing, and never exits. */
public final class Idle {
    private Idle() {}

    public static void main(String[] arguments) throws InterruptedException {
        Thread.sleep(Long.MAX_VALUE);
    }
}
