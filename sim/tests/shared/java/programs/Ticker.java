package programs;

/** Prints the value of a thread local every millisecond. */
public final class Ticker {
    private Ticker() {}

    public static void main(String[] arguments) throws InterruptedException {
        ThreadLocal<String> text = new ThreadLocal<>();
        text.set("tick");
        while (true) {
            System.out.println(text.get());
            Thread.sleep(1);
        }
    }
}
