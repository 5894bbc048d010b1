package programs;

import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;

/** Calls the APIs for virtual threads, scoped values and structured concurrency by reflection, because JDK 17 has none of them. */
public final class Loom {
    private static final String SCOPE = "java.util.concurrent.StructuredTaskScope";

    private Loom() {}

    /** Runs the main method of the given class on a virtual thread. */
    public static void main(String[] arguments) throws Exception {
        FutureTask<?> main = new FutureTask<>(() -> call(arguments[0], null, "main", String[].class, new String[0]));
        start(main);
        main.get();
    }

    static Thread start(Runnable task) throws Exception {
        return (Thread) call("java.lang.Thread", null, "startVirtualThread", Runnable.class, task);
    }

    static Object join(Thread thread, Duration time) throws Exception {
        return call("java.lang.Thread", thread, "join", Duration.class, time);
    }

    static ExecutorService executor() throws Exception {
        return (ExecutorService) call(Executors.class.getName(), null, "newVirtualThreadPerTaskExecutor");
    }

    static Object newScopedValue() throws Exception {
        return call("java.lang.ScopedValue", null, "newInstance");
    }

    static Object get(Object scopedValue) throws Exception {
        return call("java.lang.ScopedValue", scopedValue, "orElse", Object.class, "unbound");
    }

    static <T> T where(Object scopedValue, Object value, Callable<T> code) throws Exception {
        Class<?> type = Class.forName("java.lang.ScopedValue");
        Object carrier = type.getMethod("where", type, Object.class).invoke(null, scopedValue, value);
        FutureTask<T> task = new FutureTask<>(code);
        call("java.lang.ScopedValue$Carrier", carrier, "run", Runnable.class, task);
        return task.get();
    }

    /** A scope that cancels its subtasks when one of them fails. */
    @SuppressWarnings("try") // close() calls the JDK by reflection, so it can throw any exception
    static final class Scope implements AutoCloseable {
        private static final boolean IS_CLASS = Runtime.version().feature() < 25;

        private final Object scope = IS_CLASS
                ? Class.forName(SCOPE + "$ShutdownOnFailure").getConstructor().newInstance()
                : call(SCOPE, null, "open");

        Scope() throws Exception {}

        /** Returns a function that gets the subtask's result. */
        Callable<Object> fork(Callable<?> task) throws Exception {
            Object subtask = call(SCOPE, scope, "fork", Callable.class, task);
            return () -> call(SCOPE + "$Subtask", subtask, "get");
        }

        void join() throws Exception {
            call(SCOPE, scope, "join");
            if (IS_CLASS) {
                call(SCOPE + "$ShutdownOnFailure", scope, "throwIfFailed");
            }
        }

        @Override
        public void close() throws Exception {
            call(SCOPE, scope, "close");
        }
    }

    /** Runs a subtask in a scope that ignores failures. */
    static void forkAndIgnore(Callable<?> task) throws Exception {
        Object scope = Scope.IS_CLASS
                ? Class.forName(SCOPE).getConstructor().newInstance()
                : call(SCOPE, null, "open", Class.forName(SCOPE + "$Joiner"), ignoringJoiner());
        call(SCOPE, scope, "fork", Callable.class, task);
        call(SCOPE, scope, "join");
        call(SCOPE, scope, "close");
    }

    private static Object ignoringJoiner() throws Exception {
        Predicate<Object> never = subtask -> false;
        return call(SCOPE + "$Joiner", null, "allUntil", Predicate.class, never);
    }

    private static Object call(String type, Object receiver, String method) throws Exception {
        return unwrapped(() -> Class.forName(type).getMethod(method).invoke(receiver));
    }

    private static Object call(String type, Object receiver, String method, Class<?> parameter, Object argument)
            throws Exception {
        return unwrapped(() -> Class.forName(type).getMethod(method, parameter).invoke(receiver, argument));
    }

    private static Object unwrapped(Callable<Object> call) throws Exception {
        try {
            return call.call();
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
