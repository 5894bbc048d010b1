package programs;

import dev.ariadne.sim.machine.Contention;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Meets a real thread twice, and each time prints the values that such a meeting could change. */
public final class Contender {
    public static final int LINES = 8;

    private Contender() {}

    public static void main(String[] arguments) throws InterruptedException {
        for (int round = 0; round < 2; round++) { // the thread's random state exists only in the second round
            Contention.cause();
            System.out.println("Random: " + new Random().nextLong());
            System.out.println(
                    "ThreadLocalRandom: " + ThreadLocalRandom.current().nextLong());
            System.out.println("comparisons in a skip list: " + comparisons());
            LockSupport.parkNanos(1_000_000);
            System.out.println("clock after parking: " + System.nanoTime());
        }
    }

    private static int comparisons() {
        int[] count = {0};
        Set<Integer> set = new ConcurrentSkipListSet<>((one, other) -> {
            count[0]++;
            return one.compareTo(other);
        });
        IntStream.range(0, 1_000).forEach(set::add);
        return count[0];
    }
}
