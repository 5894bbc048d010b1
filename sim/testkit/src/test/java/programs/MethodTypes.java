package programs;

import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;

/** Links calls with many new method types, which all fall into one bin of the JVM's table of method types. */
public final class MethodTypes {
    private static final Class<?>[] CLASSES = {
        boolean.class, byte.class, short.class, char.class, int.class, long.class, float.class, double.class
    };
    private static final int PARAMETERS = 7;
    private static final int BINS = 1 << 12; // assumes that the table is no larger

    private MethodTypes() {}

    public static void main(String[] arguments) {
        int[] hashes = new int[CLASSES.length];
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = MethodType.methodType(CLASSES[i]).hashCode() - 31;
        }
        List<MethodType> all = new ArrayList<>();
        for (int n = 0; n < 1 << (3 * PARAMETERS); n++) {
            int hash = 31 + hashes[0];
            for (int i = 0; i < PARAMETERS; i++) {
                hash = 31 * hash + hashes[n >> (3 * i) & 7];
            }
            if (((hash ^ hash >>> 16) & (BINS - 1)) == 0) {
                all.add(type(n));
                for (MethodType known : all) {
                    if (!known.equals(MethodType.methodType(known.returnType(), known.parameterArray()))) {
                        throw new IllegalStateException("another type: " + known);
                    }
                }
            }
        }
        if (all.size() < 100) {
            throw new IllegalStateException("only " + all.size());
        }
    }

    private static MethodType type(int number) {
        Class<?>[] parameters = new Class<?>[PARAMETERS];
        for (int i = 0; i < PARAMETERS; i++) {
            parameters[i] = CLASSES[number >> (3 * i) & 7];
        }
        return MethodType.methodType(CLASSES[0], parameters);
    }
}
