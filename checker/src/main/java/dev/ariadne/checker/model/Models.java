package dev.ariadne.checker.model;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Symbol;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.RecordedValues;
import java.math.BigInteger;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The built-in models. Their names are those of the command line. */
public final class Models {
    /** The names that {@link #named} accepts. */
    public static final List<String> NAMES = List.of(
            "register",
            "cas-register",
            "multi-register",
            "mutex",
            "fifo-queue",
            "unordered-queue",
            "set",
            "counter",
            "key-value",
            "append-kv");

    private Models() {}

    /** Like {@link #named(String, Object, ModelOptions)}, with the model's default {@link #options}. */
    public static Model<?> named(String name, @Nullable Object initial) {
        return named(name, initial, options(name));
    }

    /**
     * Returns the model with the given name.
     *
     * @param initial the initial state as an EDN value, or null for the default: empty, zero or {@code free}
     * @throws IllegalArgumentException if the model does not exist or the initial state has the wrong type
     */
    public static Model<?> named(String name, @Nullable Object initial, ModelOptions options) {
        return switch (name) {
            case "register" -> new Register(new Cell(initial), false, options);
            case "cas-register" -> new Register(new Cell(initial), true, options);
            case "multi-register" -> MultiRegister.of(registers(initial), options);
            case "mutex" -> new Mutex(held(initial));
            case "fifo-queue" -> new FifoQueue(list(initial), options.withNilAsAbsent());
            case "unordered-queue" -> new UnorderedQueue(elements(name, initial), options.withNilAsAbsent());
            case "set" -> new ElementSet(elements(name, initial), options);
            case "counter" -> new Counter(integer(initial), options);
            case "key-value" -> new KeyValue(new Cell(initial), options.withNilAsAbsent());
            case "append-kv" -> new AppendString(string(initial), options.withNilAsAbsent());
            default -> throw new IllegalArgumentException(noModel(name));
        };
    }

    private static String noModel(String name) {
        return "no model '" + name + "'; there are " + String.join(", ", NAMES);
    }

    /** Returns an example of an initial state in command-line syntax. */
    private static String example(String name) {
        return switch (name) {
            case "multi-register" -> "{:x 1 :y 2}";
            case "append-kv" -> "\"abc\"";
            default -> "[1 2]";
        };
    }

    /**
     * Returns the named model for objects whose initial states are unknown and may differ by key.
     *
     * @throws IllegalArgumentException if the model does not exist or requires an explicit initial state
     */
    public static Model<?> ofUnknownFirst(String name, ModelOptions options) {
        return switch (name) {
            case "register", "cas-register", "key-value" ->
                anyFirst(
                        (CellModel) named(name, null, options),
                        options,
                        (its, operations) -> InitialStates.cells(
                                (CellModel) named(name, null, its),
                                value -> (CellModel) named(name, value, its),
                                operations));
            case "counter" ->
                anyFirst(
                        new Counter(BigInteger.ZERO, options),
                        options,
                        (its, operations) -> InitialStates.counters(new Counter(BigInteger.ZERO, its), operations));
            case "mutex" ->
                anyFirst(new Mutex(false), options, (its, operations) -> List.of(new Mutex(false), new Mutex(true)));
            case "set" ->
                anyFirst(
                        new ElementSet(List.of(), options),
                        options,
                        (its, operations) ->
                                List.of(InitialStates.set(new ElementSet(List.of(), its), its, operations)));
            case "multi-register", "fifo-queue", "unordered-queue", "append-kv" ->
                throw new IllegalArgumentException("the initial state of a " + name
                        + " must be specified, as in --initial '"
                        + example(name) + "'; --initial unknown is for register, cas-register, key-value, counter,"
                        + " mutex and set");
            default -> throw new IllegalArgumentException(noModel(name));
        };
    }

    private static <S> AnyFirst<S> anyFirst(
            Model<S> empty,
            ModelOptions options,
            BiFunction<ModelOptions, List<Operation>, List<Model<S>>> candidates) {
        Model<S> stricter = empty.withNilAsAbsent();
        return new AnyFirst<>(
                empty,
                operations -> candidates.apply(options, operations),
                stricter == null ? null : anyFirst(stricter, options.withNilAsAbsent(), candidates));
    }

    /** Returns a model's default options. For stores and queues, a nil response means "not found". */
    public static ModelOptions options(String name) {
        return switch (name) {
            case "key-value", "append-kv", "fifo-queue", "unordered-queue" -> ModelOptions.STORE;
            default -> new ModelOptions(ModelOptions.FailedCas.IGNORE, ModelOptions.NilRead.UNSTATED);
        };
    }

    /** Returns whether a model has compare-and-set, so that {@link ModelOptions#failedCas} applies. */
    public static boolean swaps(String name) {
        return name.equals("cas-register") || name.equals("key-value");
    }

    /** Returns whether a nil response is ambiguous in a model, so that {@link ModelOptions#nilRead} applies. */
    public static boolean readsNil(String name) {
        return !name.equals("mutex") && !name.equals("unordered-queue");
    }

    /**
     * Returns an initially empty register with read, write and compare-and-set. If operations have keys, each key is a separate
     * register. A read that returns null has found the register empty.
     */
    public static Model<?> register() {
        return register(null);
    }

    /** Like {@link #register()}, with an initial value for every key. */
    public static Model<?> register(@Nullable Object initial) {
        return new Register(new Cell(RecordedValues.copyOf(initial)), true, ModelOptions.STORE);
    }

    /** Returns the model {@code cas-register}. Unlike {@link #register()}, it gives no meaning to a read that returns null. */
    public static Model<?> casRegister(@Nullable Object initial) {
        return named("cas-register", initial);
    }

    /** Returns an initially empty key-value store. Each operation must have a key. */
    public static Model<?> keyValue() {
        return named("key-value", null);
    }

    /**
     * Like {@link #keyValue}, but treats all keys as one object. Use it to check range reads online, where it is not
     * yet known which keys a later range will span.
     */
    public static Model<?> joinedKeyValue() {
        return new JoinedKeys(new KeyValue(Cell.NOTHING, ModelOptions.STORE));
    }

    private static String string(@Nullable Object initial) {
        if (initial == null || initial instanceof String) {
            return initial == null ? "" : (String) initial;
        }
        throw wrong("the initial state of append-kv must be a string", initial);
    }

    private static BigInteger integer(@Nullable Object initial) {
        if (initial == null) {
            return BigInteger.ZERO;
        }
        if (initial instanceof Long || initial instanceof BigInteger) {
            return new BigInteger(initial.toString());
        }
        throw wrong("the initial state of counter must be an integer", initial);
    }

    private static List<?> list(@Nullable Object initial) {
        if (initial instanceof List<?> list && list.stream().noneMatch(Objects::isNull)) {
            return list;
        }
        if (initial == null) {
            return List.of();
        }
        throw wrong("the initial state of fifo-queue must be a list of elements", initial);
    }

    private static Collection<?> elements(String name, @Nullable Object initial) {
        if (initial instanceof Collection<?> elements && elements.stream().noneMatch(Objects::isNull)) {
            return elements;
        }
        if (initial == null) {
            return List.of();
        }
        throw wrong("the initial state of " + name + " must be a set or a list of elements", initial);
    }

    private static boolean held(@Nullable Object initial) {
        if (initial == null || initial.equals(new Symbol("free"))) {
            return false;
        }
        if (initial.equals(new Symbol("held"))) {
            return true;
        }
        throw wrong("the initial state of mutex must be free or held", initial);
    }

    private static Map<Object, Object> registers(@Nullable Object initial) {
        if (initial == null) {
            return new LinkedHashMap<>();
        }
        if (!(initial instanceof Map<?, ?> map)) {
            throw wrong("the initial state of multi-register must be a map of registers", initial);
        }
        Map<Object, Object> registers = new LinkedHashMap<>();
        map.forEach((register, value) -> {
            if (register == null || value == null) {
                throw new IllegalArgumentException(
                        "the initial state of multi-register must not contain nil: " + EdnWriter.excerpt(initial));
            }
            registers.put(register, value);
        });
        return registers;
    }

    private static IllegalArgumentException wrong(String expected, Object initial) {
        return new IllegalArgumentException(expected + ", not " + EdnWriter.excerpt(initial));
    }
}
