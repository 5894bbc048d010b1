package programs;

import java.lang.reflect.InvocationTargetException;

/** Prints stack traces from a static initializer, from a reflective call and from its main method. */
public final class Traces {
    private Traces() {}

    private static final class Early {
        static final StackTraceElement[] TRACE = new Throwable().getStackTrace();
    }

    public static void fail() {
        throw new IllegalStateException("on purpose");
    }

    public static void main(String[] arguments) throws Exception {
        for (StackTraceElement element : Early.TRACE) {
            System.out.println(element);
        }
        for (int count = 0; count < 20; count++) { // after fifteen calls the JDK makes code for them
            try {
                Traces.class.getMethod("fail").invoke(null);
            } catch (InvocationTargetException e) {
                System.out.println(e.getCause().getStackTrace().length);
            }
        }
        fail();
    }
}
