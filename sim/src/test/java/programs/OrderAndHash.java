package programs;

/** Prints the iteration order of the system properties, and a class's hash that the JVM has already assigned. */
public final class OrderAndHash {
    private OrderAndHash() {}

    public static void main(String[] arguments) {
        System.out.println(System.getProperties().stringPropertyNames() + " " + OrderAndHash.class.hashCode());
    }
}
