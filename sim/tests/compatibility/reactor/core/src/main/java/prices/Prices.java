package prices;

import java.util.ServiceLoader;

public class Prices {
    public int total(int price, int count) {
        return price * count;
    }

    /** On the module path, this call fails unless the module declares that it uses the service. */
    public static long countPlugins() {
        return ServiceLoader.load(Runnable.class).stream().count();
    }
}
