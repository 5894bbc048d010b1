import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.world.Trace;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.concurrent.CyclicBarrier;

/** Prints the live heap at a moment when two parallel seeds have each created a table of 23 MB. */
public final class PostgresHeap {
    private static final CyclicBarrier BOTH_HAVE_TABLES = new CyclicBarrier(2, PostgresHeap::printHeap);

    private PostgresHeap() {}

    public static void main(String[] arguments) throws InterruptedException {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> exit(failure.toString()));
        Thread other = new Thread(() -> run(2));
        other.start();
        run(1);
        other.join();
        System.exit(0);
    }

    private static void run(long seed) {
        Sim run = Sim.play(PostgresHeap::createTable, seed, Budget.USUAL, new Trace());
        if (run.violation() != null) {
            exit(run.violation().detail());
        }
    }

    private static void createTable(Sim sim) throws Exception {
        Postgres.on(sim, "db").execute("create table big as select i, repeat('x', 200) from generate_series(1, 100000) i");
        BOTH_HAVE_TABLES.await();
    }

    private static void printHeap() {
        System.gc();
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        System.out.printf(
                "Two parallel seeds with a table of 23 MB use %d of %d MB of heap.%n", heap.getUsed() >> 20, heap.getMax() >> 20);
    }

    /** Ends the JVM, because the other seed would wait at the barrier permanently. */
    private static void exit(String failure) {
        System.out.println(failure);
        System.exit(1);
    }
}
