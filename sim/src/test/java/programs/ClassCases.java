package programs;

import static programs.Cases.tell;

import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectStreamClass;
import java.io.RandomAccessFile;
import java.io.Serializable;
import java.io.StringReader;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import javax.example.Counter;
import javax.xml.parsers.DocumentBuilderFactory;
import org.xml.sax.InputSource;

/** Prints what a program can observe of class loading, initialization and reflection. The output must be the same on a real JVM. */
public final class ClassCases {
    private static final List<String> EVENTS = new ArrayList<>();

    private ClassCases() {}

    private static String event(String name) {
        EVENTS.add(name);
        return name;
    }

    static final class ByName {
        static final String VALUE = event("name");
    }

    static final class ByField {
        static String value = event("field");
    }

    static final class ByHandle {
        static String value = event("handle");
    }

    static final class ByVarHandle {
        static String value = event("var handle");
    }

    static final class ByLookup {
        static final String VALUE = event("lookup");
    }

    static final class ByNew {
        static final String VALUE = event("new");

        ByNew(String argument) {}
    }

    @SuppressWarnings("serial") // the default serialVersionUID is what is compared
    static final class Stored implements Serializable {
        static final Object LOCK = new Object();

        synchronized void touch() {}
    }

    interface Sized {
        long length() throws IOException;
    }

    static final class SizedFile extends RandomAccessFile implements Sized {
        SizedFile() throws IOException {
            super(Files.createTempFile("sized", "").toFile(), "rw");
        }
    }

    static final class PaddedFile extends RandomAccessFile {
        PaddedFile() throws IOException {
            super(Files.createTempFile("padded", "").toFile(), "rw");
        }

        @Override
        public long length() throws IOException {
            return super.length() + 100;
        }
    }

    public static final class Clock implements LongSupplier {
        @Override
        public long getAsLong() {
            return System.currentTimeMillis();
        }
    }

    /** Its initializer waits, so a second thread finds the class while it is being initialized. */
    public static final class Slow {
        static final String VALUE = slowly();

        private Slow() {}

        private static String slowly() {
            try {
                Thread.sleep(50);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return "ready";
        }
    }

    public static final class Race implements Callable<String> {
        @Override
        public String call() throws Exception {
            FutureTask<String> other = new FutureTask<>(() -> Slow.VALUE);
            new Thread(other).start();
            return Slow.VALUE + " " + other.get();
        }
    }

    /** Delegates only {@code java.*}, as module systems do. */
    private static final class Isolated extends ClassLoader {
        @Override
        public synchronized Class<?> loadClass(String name) throws ClassNotFoundException {
            Class<?> known = name.startsWith("java.") ? Class.forName(name) : findLoadedClass(name);
            if (known != null) {
                return known;
            }
            if (!name.startsWith("programs.")) {
                throw new ClassNotFoundException(name);
            }
            byte[] file = file(name);
            return defineClass(name, file, 0, file.length);
        }
    }

    static byte[] file(String className) {
        try (InputStream in = ClassCases.class.getResourceAsStream("/" + className.replace('.', '/') + ".class")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isNow(Object millis) {
        return Math.abs((Long) millis - System.currentTimeMillis()) < 3_600_000;
    }

    private static Object create(Class<?> type) throws ReflectiveOperationException {
        return type.getConstructor().newInstance();
    }

    public static void main(String[] arguments) throws Throwable {
        initialization();
        indirectCalls();
        loaders();
        wrongArguments();
        tell("fields", () -> Arrays.toString(Stored.class.getDeclaredFields()));
        tell("methods", () -> Arrays.toString(Stored.class.getDeclaredMethods()));
        tell("serial version", () -> ObjectStreamClass.lookup(Stored.class).getSerialVersionUID());
        tell("library in javax", Counter::next);
        tell(
                "xml",
                () -> DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(new InputSource(new StringReader("<root/>")))
                        .getDocumentElement()
                        .getTagName());
        tell(
                "proxy",
                () -> ((IntSupplier) Proxy.newProxyInstance(
                                ClassCases.class.getClassLoader(),
                                new Class<?>[] {IntSupplier.class},
                                (proxy, method, given) -> method.getName().length()))
                        .getAsInt());
        try {
            System.out.println(new ConcurrentHashMap<>().get(null));
        } catch (NullPointerException e) {
            System.out.println("null key: rejected");
        }
    }

    private static void initialization() throws Throwable {
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        ClassLoader loader = ClassCases.class.getClassLoader();
        Class.forName(ByName.class.getName(), false, loader);
        event("loaded");
        Class.forName(ByName.class.getName(), true, loader);
        ByField.class.getDeclaredField("value").set(null, "written");
        System.out.println(ByField.value);
        System.out.println((String)
                lookup.findStaticGetter(ByHandle.class, "value", String.class).invokeExact());
        System.out.println((String) lookup.findStaticVarHandle(ByVarHandle.class, "value", String.class)
                .get());
        lookup.ensureInitialized(ByLookup.class);
        tell("created", () -> new ByNew(event("argument")).getClass());
        System.out.println(EVENTS);
    }

    private static void indirectCalls() throws Throwable {
        tell(
                "clock by reflection",
                () -> isNow(System.class.getMethod("currentTimeMillis").invoke(null)));
        System.out.println("clock by handle: "
                + isNow(MethodHandles.publicLookup()
                        .findStatic(System.class, "currentTimeMillis", MethodType.methodType(long.class))
                        .invoke()));
        try (SizedFile sized = new SizedFile();
                RandomAccessFile padded = new PaddedFile()) {
            sized.write(new byte[3]);
            padded.write(new byte[3]);
            tell("length through an interface", () -> ((Sized) sized).length());
            tell("overridden length", () -> padded.length());
        }
    }

    private static void wrongArguments() {
        tell(
                "wrong type",
                () -> thrownBy(
                        () -> String.class.getMethod("concat", String.class).invoke("", 1)));
        tell(
                "null for a number",
                () -> thrownBy(() -> String.class.getMethod("repeat", int.class).invoke("", (Object) null)));
        tell(
                "wrong type for a constructor",
                () -> thrownBy(
                        () -> ByNew.class.getDeclaredConstructor(String.class).newInstance(1)));
        tell(
                "exception of the method",
                () -> thrownBy(
                        () -> String.class.getMethod("concat", String.class).invoke("", (Object) null)));
    }

    private static String thrownBy(Callable<?> call) {
        try {
            return "returned " + call.call();
        } catch (Exception e) {
            return e.getClass().getName();
        }
    }

    private static void loaders() {
        tell("system loader", () -> ClassLoader.getSystemClassLoader() == ClassCases.class.getClassLoader());
        tell("its parent", () -> ClassLoader.getSystemClassLoader().getParent().getName());
        tell(
                "own loader",
                () -> isNow(((LongSupplier) create(new Isolated().loadClass(Clock.class.getName()))).getAsLong()));
        tell("racing initializer", () -> ((Callable<?>) create(new Isolated().loadClass(Race.class.getName()))).call());
        tell(
                "hidden class",
                () -> isNow(((LongSupplier) create(MethodHandles.lookup()
                                .defineHiddenClass(file(Clock.class.getName()), true)
                                .lookupClass()))
                        .getAsLong()));
    }
}
