package programs;

import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Prints the iteration order of the system properties, and the hashes of classes to which the JVM has already assigned one. */
public final class OrderAndHash {
    private OrderAndHash() {}

    public static void main(String[] arguments) {
        System.out.println(System.getProperties().stringPropertyNames() + " " + OrderAndHash.class.hashCode());
        System.out.println(UUID.class.hashCode() + " " + Objects.hash(String.class, List.of(int.class)));
    }
}
