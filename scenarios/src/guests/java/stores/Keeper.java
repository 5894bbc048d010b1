package stores;

import java.util.Arrays;
import java.util.Random;

/**
 * Writes numbered texts to a store in sequence, and reports each one that the store has acknowledged. At start-up it
 * first checks all texts that were acknowledged to earlier processes. It is compiled on demand against the run's store.
 */
public final class Keeper {
    /** An open store. */
    public interface Store {
        /** Returns once the text is durable, according to the store's guarantee in this configuration. */
        void put(long number, byte[] text) throws Exception;

        /** Returns the text with the given number, or null. */
        byte[] get(long number) throws Exception;
    }

    private Keeper() {}

    /** Arguments: the class of the store. */
    public static void main(String[] arguments) {
        try {
            long promised = Long.getLong("promised");
            Store store = (Store)
                    Class.forName("stores." + arguments[0]).getConstructor().newInstance();
            long next = firstLost(store, promised);
            System.out.println("open");
            Random pauses = new Random(next);
            for (long number = next; ; number++) {
                store.put(number, text(number));
                System.out.println("kept " + number);
                Thread.sleep(pauses.nextInt(10));
            }
        } catch (Throwable e) {
            System.out.println("failed " + cause(e));
        }
    }

    /** Reports the missing texts. Returns the first missing number, or the next unused number if all are present. */
    private static long firstLost(Store store, long promised) throws Exception {
        long first = promised + 1;
        long lost = 0;
        for (long number = 1; number <= promised; number++) {
            byte[] found = store.get(number);
            if (found == null) {
                first = Math.min(first, number);
                lost++;
            } else if (!Arrays.equals(found, text(number))) {
                System.out.println("damaged " + number);
            }
        }
        if (lost > 0) {
            System.out.println("lost " + lost + " from " + first);
        }
        return first;
    }

    /** Describes the root cause, and the store's method in which it occurred. */
    private static String cause(Throwable failure) {
        Throwable first = failure;
        while (first.getCause() != null) {
            first = first.getCause();
        }
        String place = Arrays.stream(first.getStackTrace())
                .filter(frame -> !frame.getClassName().startsWith("java."))
                .map(frame -> " in " + frame.getClassName() + "." + frame.getMethodName())
                .findFirst()
                .orElse("");
        return first.getClass().getName() + place + ", " + first.getMessage();
    }

    /** Returns a text whose integrity can be verified. Its size ranges from a few bytes to a few sectors. */
    private static byte[] text(long number) {
        Random random = new Random(number);
        byte[] text = new byte[1 + random.nextInt(1 << (4 + random.nextInt(8)))];
        random.nextBytes(text);
        return text;
    }
}
