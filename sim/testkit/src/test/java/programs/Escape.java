package programs;

import java.io.IOException;
import java.lang.management.ManagementFactory;

/** Attempts one kind of simulation escape, and prints the outcome. */
public final class Escape {
    private Escape() {}

    public static void main(String[] arguments) throws IOException {
        switch (arguments[0]) {
            case "process" -> System.out.println(new ProcessBuilder("true").start());
            case "runtime" -> System.out.println(Runtime.getRuntime().exec(new String[] {"true"}));
            case "inherited" -> System.out.println(System.inheritedChannel());
            case "library" -> System.loadLibrary("anything");
            case "identity" ->
                System.out.println(ProcessHandle.current().pid() + " "
                        + ManagementFactory.getRuntimeMXBean().getName());
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }
}
