package programs;

/** Attempts to escape from the simulated network. */
public final class WaysOut {
    private WaysOut() {}

    public static void main(String[] arguments) throws Exception {
        switch (arguments[0]) {
            case "inherited" -> System.inheritedChannel();
            default -> throw new IllegalArgumentException(arguments[0]);
        }
        System.out.println("got out");
    }
}
