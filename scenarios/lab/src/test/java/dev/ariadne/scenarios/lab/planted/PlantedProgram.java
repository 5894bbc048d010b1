package dev.ariadne.scenarios.lab.planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/**
 * Runs this program with a planted bug in the same JVM. Only the patched files are compiled, and all classes are
 * reloaded.
 */
final class PlantedProgram implements AutoCloseable {
    private static final Pattern CHANGED = Pattern.compile("(?m)^\\+\\+\\+ (?:b/)?(\\S+)");

    private final Path root = Checkout.ofThisProgram().root();
    private final URLClassLoader classes;

    PlantedProgram(String bug) throws Exception {
        Git.assumeInstalled();
        Path patch = root.resolve("scenarios/bugs/" + bug + ".patch");
        Path copy = Path.of("scenarios/target/explained", bug);
        List<String> files = new ArrayList<>();
        Matcher changed = CHANGED.matcher(Files.readString(patch));
        while (changed.find()) {
            Path file = root.resolve(copy).resolve(changed.group(1));
            Files.createDirectories(file.getParent());
            Files.write(file, Files.readAllBytes(root.resolve(changed.group(1))));
            files.add(file.toString());
        }
        Process git = new ProcessBuilder("git", "apply", "--directory=" + copy, patch.toString())
                .directory(root.toFile())
                .inheritIO()
                .start();
        assertThat(git.waitFor()).as("git apply").isZero();
        Path compiled = Files.createDirectories(root.resolve(copy).resolve("classes"));
        List<String> options = new ArrayList<>(List.of("-proc:none", "-nowarn", "-d", compiled.toString()));
        options.addAll(List.of("-cp", System.getProperty("java.class.path")));
        options.addAll(files);
        int result = ToolProvider.getSystemJavaCompiler().run(null, null, null, options.toArray(new String[0]));
        assertThat(result).as("the compiler").isZero();
        classes = new Planted(compiled);
    }

    /** Runs a command and returns its output. */
    String run(String... arguments) throws Exception {
        StringWriter said = new StringWriter();
        Object line = call(classes.loadClass(Main.class.getName()), null, "commandLine", (Object) arguments);
        call(line.getClass(), line, "setOut", new PrintWriter(said, true));
        call(line.getClass(), line, "execute", (Object) arguments);
        return said.toString();
    }

    private static Object call(Class<?> type, Object object, String name, Object... arguments) throws Exception {
        for (var method : type.getDeclaredMethods()) {
            if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
                method.setAccessible(true);
                return method.invoke(object, arguments);
            }
        }
        throw new AssertionError(name);
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }

    /** Prefers the patched classes, and loads its own copy of all other classes of this program. */
    private static final class Planted extends URLClassLoader {
        Planted(Path compiled) throws IOException {
            super(urls(compiled), PlantedProgram.class.getClassLoader());
        }

        private static URL[] urls(Path compiled) throws IOException {
            List<URL> urls = new ArrayList<>(List.of(compiled.toUri().toURL()));
            for (String entry : System.getProperty("java.class.path").split(":", -1)) {
                urls.add(Path.of(entry).toUri().toURL());
            }
            return urls.toArray(new URL[0]);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("dev.ariadne.")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }
    }
}
