package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import java.lang.invoke.MethodHandles;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program's own loader receives the JVM's requests in the order of the class file, whatever the JVM has loaded before. */
class LinkOrderTest {
    private static final String PREFIX = "programs.LinkOrderTest$Plugin";

    /** Prints each request for a class of the plugin. */
    public static final class Loader extends ClassLoader {
        @SuppressWarnings("ReturnValueIgnored") // the test observes the requests that reflection causes
        public static void main(String[] arguments) throws Exception {
            Loader loader = new Loader();
            MethodHandles.Lookup lookup = (MethodHandles.Lookup)
                    loader.loadClass(PREFIX + "Host").getField("LOOKUP").get(null);
            switch (arguments[0]) {
                case "loader" -> Class.forName(PREFIX, true, loader);
                case "reflection" -> loader.loadClass(PREFIX + "Api").getDeclaredMethods();
                case "lookup" -> lookup.defineClass(ClassCases.file(PREFIX));
                default -> lookup.defineHiddenClass(ClassCases.file(PREFIX), true);
            }
        }

        @Override
        public Class<?> loadClass(String name) throws ClassNotFoundException {
            if (!name.startsWith(PREFIX)) {
                return super.loadClass(name);
            }
            if (name.startsWith(PREFIX + "$")) {
                System.out.println(name.substring(PREFIX.length() + 1));
            }
            byte[] file = ClassCases.file(name);
            return defineClass(name, file, 0, file.length);
        }
    }

    public static final class PluginHost {
        public static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

        private PluginHost() {}
    }

    /** The JVM already knows these method names, so it orders the methods differently from the class file. */
    static final class Plugin {
        static Base field;

        static class Base {}

        static final class Returned extends Base {}

        static final class Stored extends Base {}

        static final class Merged extends Base {}

        static final class Caught extends RuntimeException {
            private static final long serialVersionUID = 1;
        }

        static final class Parameter {}

        static final class Unneeded {}

        private Plugin() {}

        static Base toArray() {
            return new Returned();
        }

        static void run() {
            field = new Stored();
        }

        static Base size(boolean condition) {
            return condition ? new Merged() : field;
        }

        static Object get(Parameter parameter) {
            try {
                return new Unneeded();
            } catch (Caught e) {
                return parameter;
            }
        }
    }

    interface PluginApi {
        void toArray(Plugin.Parameter parameter);

        void run() throws Plugin.Caught;

        Plugin.Base size();

        void get(Plugin.Unneeded[] array);
    }

    @Test
    void reflection_requests_classes_in_the_order_of_the_class_file() {
        assertThat(requests("reflection")).containsExactly("Parameter", "Caught", "Base", "Unneeded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"loader", "lookup", "hidden"})
    void linking_requests_classes_in_the_order_of_the_class_file(String definition) {
        assertThat(requests(definition)).containsExactly("Base", "Returned", "Stored", "Merged", "Caught", "Parameter");
    }

    private static List<String> requests(String definition) {
        return ProgramRun.of(Loader.class, definition).output();
    }
}
