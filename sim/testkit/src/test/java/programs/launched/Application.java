package programs.launched;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;

/** Prints the observable properties of its loader. {@link Launcher} loads it from a jar that is not on the class path. */
public final class Application implements Callable<String> {
    public interface Service {
        List<String> NAMES = new ArrayList<>();

        String name();
    }

    public static final class Provider implements Service {
        @Override
        public String name() {
            return "provider";
        }
    }

    private static int calls;

    static {
        System.out.println("initialized");
    }

    private static int count() {
        return ++calls;
    }

    @Override
    public String call() throws Exception {
        ClassLoader loader = Application.class.getClassLoader();
        System.out.println("call " + count());
        System.out.println("assertions " + Application.class.desiredAssertionStatus());
        System.out.println("version " + Application.class.getPackage().getImplementationVersion());
        System.out.println("from "
                + Application.class.getProtectionDomain().getCodeSource().getLocation());
        System.out.println("resource " + new String(read("/greeting"), StandardCharsets.UTF_8));
        ServiceLoader.load(Service.class).forEach(service -> Service.NAMES.add(service.name()));
        Object proxy = Proxy.newProxyInstance(loader, new Class<?>[] {Service.class}, (self, method, given) -> "proxy");
        Service.NAMES.add(((Service) proxy).name());
        System.out.println(Service.NAMES);
        try {
            Class.forName("programs.launched.Application$$Generated");
        } catch (ClassNotFoundException e) {
            Class<?> generated = MethodHandles.lookup().defineClass(read("/generated.bin"));
            System.out.println(e + ", then " + generated.getField("calls").getInt(null));
            generated.getField("calls").setInt(null, 1);
        }
        return "";
    }

    private static byte[] read(String resource) throws IOException {
        try (InputStream in = Application.class.getResourceAsStream(resource)) {
            return in.readAllBytes();
        }
    }
}
