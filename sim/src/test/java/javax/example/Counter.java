package javax.example;

/** Stands for a library whose package name looks like one of the JDK. */
public final class Counter {
    private static int count;

    private Counter() {}

    public static int next() {
        return ++count;
    }
}
