package programs.launched;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Loads {@link Application} from the jar {@code lib/application.jar} next to its own jar, with several loaders. */
public final class Launcher {
    /** Both jars contain this class. */
    public static final class Common {
        private Common() {}
    }

    private Launcher() {}

    /** The optional arguments name a kind of loader, and a class whose method {@code report} receives the application's class. */
    public static void main(String[] arguments) throws Exception {
        URL own = Launcher.class.getProtectionDomain().getCodeSource().getLocation();
        Path jar = Path.of(own.toURI()).resolveSibling("lib/application.jar");
        String kind = arguments[0];
        if (kind.equals("copied")) {
            jar = Files.write(Path.of("/copy.jar"), Files.readAllBytes(jar));
        }
        URL[] urls = {jar.toUri().toURL()};
        ClassLoader system = Launcher.class.getClassLoader();
        URLClassLoader first = switch (kind) {
            case "factory" -> URLClassLoader.newInstance(urls, system);
            case "subclass" -> new URLClassLoader(urls, system) {};
            default -> new URLClassLoader(urls, system);
        };
        URLClassLoader second = new URLClassLoader(urls, system);
        URLClassLoader child = new URLClassLoader("child", urls, first);
        URLClassLoader isolated = new URLClassLoader(urls, null);
        for (URLClassLoader loader : new URLClassLoader[] {first, second, child, isolated}) {
            Class<?> application = loader.loadClass("programs.launched.Application");
            System.out.println("defined by the loader: " + (application.getClassLoader() == loader));
            System.out.println("common class: " + (loader.loadClass(Common.class.getName()) == Common.class));
            System.out.println(loader.getName() + " has " + loader.getURLs().length + " URL");
            Thread.currentThread().setContextClassLoader(loader);
            ((Callable<?>) application.getConstructor().newInstance()).call();
        }
        if (arguments.length > 1) {
            Class.forName(arguments[1])
                    .getMethod("report", Class.class, int.class)
                    .invoke(null, first.loadClass("programs.launched.Application"), first.hashCode());
        }
    }
}
