import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.SQLException;
import java.time.Duration;

/** Requests two connections from a pool whose database does not respond for 8 s. Needs PostgreSQL's driver. */
public class AcquisitionSpins {
    public static void main(String[] arguments) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
            String url = "jdbc:postgresql://127.0.0.1:" + silent.getLocalPort() + "/app?user=app&sslmode=disable&socketTimeout=8";
            var pool = AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                    .connectionPoolConfiguration(settings -> settings.maxSize(1)
                            .acquisitionTimeout(Duration.ofSeconds(1))
                            .connectionFactoryConfiguration(factory -> factory.jdbcUrl(url))));
            new Thread(() -> acquire(pool, "first")).start();
            Thread.sleep(500);
            acquire(pool, "second");
        }
        System.exit(0);
    }

    private static void acquire(AgroalDataSource pool, String caller) {
        var threads = ManagementFactory.getThreadMXBean();
        long start = System.nanoTime();
        long cpuStart = threads.getCurrentThreadCpuTime();
        try {
            pool.getConnection().close();
        } catch (SQLException e) {
            System.out.printf(
                    "The %s caller failed after %d ms, and used %d ms of CPU time.%n",
                    caller, (System.nanoTime() - start) / 1_000_000, (threads.getCurrentThreadCpuTime() - cpuStart) / 1_000_000);
        }
    }
}
