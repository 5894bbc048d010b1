package dev.ariadne.sim.hook;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;

/** Methods and constructors in the order of their signatures. The JVM lists them by where their names happen to lie in its memory. */
public final class ReflectionHooks {
    private ReflectionHooks() {}

    public static Method[] sorted(Method[] all) {
        return sort(all);
    }

    public static Constructor<?>[] sorted(Constructor<?>[] all) {
        return sort(all);
    }

    private static <T extends Executable> T[] sort(T[] all) {
        if (Guest.isHere()) {
            Arrays.sort(all, new BySignature());
        }
        return all;
    }

    /** No lambda, whose linking would be a part of the first run alone. */
    private static final class BySignature implements Comparator<Executable> {
        @Override
        public int compare(Executable left, Executable right) {
            int byName = left.getName().compareTo(right.getName());
            return byName != 0 ? byName : types(left).compareTo(types(right));
        }

        private static String types(Executable member) {
            StringBuilder text = new StringBuilder();
            for (Class<?> parameter : member.getParameterTypes()) {
                text.append(parameter.getName()).append(',');
            }
            text.append(' ').append(member.getDeclaringClass().getName());
            if (member instanceof Method method) {
                text.append(' ').append(method.getReturnType().getName());
            }
            return text.toString();
        }
    }
}
