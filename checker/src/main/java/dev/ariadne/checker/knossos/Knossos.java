package dev.ariadne.checker.knossos;

import clojure.java.api.Clojure;
import clojure.lang.IFn;
import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.search.Engine;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.ObjectVerdict;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The Java entry point to the searches written in Clojure. The first call takes about a second, while Clojure starts.
 */
public final class Knossos {
    private static final String FACADE = "dev.ariadne.checker.knossos.facade";

    private Knossos() {}

    /**
     * Returns just-in-time linearization, which makes one pass over the history with the set of all configurations
     * (Lowe 2016).
     */
    public static Engine linear() {
        return new ClojureEngine(facade("linear"));
    }

    /** Returns the depth-first search that memoizes configurations (Wing and Gong 1993; Lowe 2016). */
    public static Engine wgl() {
        return new ClojureEngine(facade("wgl"));
    }

    /**
     * Returns an engine that runs both searches on two threads. It uses the verdict of the search that needs fewer
     * steps.
     */
    public static Engine competition() {
        return new ClojureEngine(facade("competition"));
    }

    /**
     * Returns Knossos' analysis of one object's operations, as an immutable map that {@code EdnWriter} can print. Its
     * keys are {@code :valid?}, {@code :analyzer}, {@code :op}, {@code :previous-ok}, {@code :last-op},
     * {@code :configs}, {@code :final-paths}, {@code :cause}, {@code :warning} and {@code :outcomes}; see the namespace
     * {@code dev.ariadne.checker.knossos.analysis}. Configurations and final paths are computed lazily.
     *
     * @param model the name of a Knossos model: noop, register, cas-register, multi-register, mutex, set, fifo-queue or
     *     unordered-queue
     * @param initial the initial state as an EDN value, or null for the model's default
     * @param operations the operations in order of invocation
     * @param steps the number of model steps after which the result is {@code :unknown}
     * @throws IllegalArgumentException if the model does not exist or does not support one of the operations
     */
    @SuppressWarnings("unchecked") // the Clojure function returns this type
    public static Map<Keyword, @Nullable Object> analysis(
            String model, @Nullable Object initial, List<Operation> operations, long steps) {
        return (Map<Keyword, @Nullable Object>) facade("analysis").invoke(model, initial, operations, steps);
    }

    /** Clojure loads its code through the context class loader, which on a simulated machine has another copy of Clojure. */
    private static IFn facade(String function) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(Knossos.class.getClassLoader());
        try {
            Clojure.var("clojure.core", "require").invoke(Clojure.read(FACADE));
            return Clojure.var(FACADE, function);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private record ClojureEngine(IFn function) implements Engine {
        @Override
        public <S> ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
            return (ObjectVerdict) function.invoke(model, operations, limits);
        }
    }
}
