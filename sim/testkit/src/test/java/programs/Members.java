package programs;

import java.lang.reflect.Executable;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Prints the order in which reflection lists methods and constructors, on which some libraries depend. */
public final class Members {
    private Members() {}

    /** Its members have names that the JVM first encountered at different times. */
    public static final class Listed {
        public Listed(String text) {}

        public Listed() {}

        public Listed(int number) {}

        public void zebra() {}

        public void run(long time) {}

        public void aardvark() {}

        public void run() {}

        public void close() {}
    }

    public static void main(String[] arguments) {
        print(Listed.class.getDeclaredMethods());
        print(Listed.class.getMethods());
        print(Listed.class.getDeclaredConstructors());
        print(Listed.class.getConstructors());
    }

    private static void print(Executable[] members) {
        System.out.println(Arrays.stream(members)
                .filter(member -> member.getDeclaringClass() == Listed.class && !member.isSynthetic())
                .map(member -> member.getName().replace(Listed.class.getName(), "new")
                        + Arrays.toString(member.getParameterTypes()))
                .collect(Collectors.joining(" ")));
    }
}
