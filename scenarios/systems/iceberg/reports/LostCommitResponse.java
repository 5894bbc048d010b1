import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.hadoop.conf.Configuration;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.jdbc.JdbcCatalog;
import org.apache.iceberg.types.Types;

/** Loses the response to one commit of a JdbcCatalog. It needs an empty PostgreSQL on localhost:5432 that trusts the user postgres. */
public class LostCommitResponse {
    private static final AtomicBoolean loseResponse = new AtomicBoolean();

    public static void main(String[] arguments) throws IOException {
        JdbcCatalog catalog = new JdbcCatalog();
        catalog.setConf(new Configuration());
        String uri = "jdbc:postgresql://localhost:" + startProxy() + "/postgres?user=postgres&sslmode=disable";
        String warehouse = Files.createTempDirectory("warehouse").toString();
        catalog.initialize("test", Map.of("uri", uri, "warehouse", warehouse));
        for (boolean fault : List.of(false, true)) {
            run(catalog, "append", fault, table -> table.newAppend().appendFile(file("b")).commit());
            run(catalog, "overwrite", fault, LostCommitResponse::overwrite);
        }
        System.exit(0);
    }

    private static void overwrite(Table table) {
        table.newOverwrite()
                .deleteFile(file("a"))
                .addFile(file("b"))
                .validateFromSnapshot(table.currentSnapshot().snapshotId())
                .validateNoConflictingData()
                .commit();
    }

    private static void run(JdbcCatalog catalog, String change, boolean fault, Consumer<Table> commit) {
        TableIdentifier name = TableIdentifier.of(fault ? "fault" : "control", change);
        Table table = catalog.createTable(name, new Schema(Types.NestedField.required(1, "id", Types.LongType.get())));
        table.newAppend().appendFile(file("a")).commit();
        loseResponse.set(fault);
        try {
            commit.accept(table);
        } catch (RuntimeException e) {
            System.out.println(name + ": the commit throws " + e);
        }
        try (var tasks = catalog.loadTable(name).newScan().planFiles()) {
            List<String> files = new ArrayList<>();
            tasks.forEach(task -> files.add(task.file().location()));
            System.out.println(name + ": a scan finds " + files);
        } catch (IOException | RuntimeException e) {
            System.out.println(name + ": a scan throws " + e);
        }
    }

    private static DataFile file(String name) {
        return DataFiles.builder(PartitionSpec.unpartitioned()).withPath(name + ".parquet").withFileSizeInBytes(10).withRecordCount(1).build();
    }

    private static int startProxy() throws IOException {
        ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        new Thread(() -> accept(listener)).start();
        return listener.getLocalPort();
    }

    private static void accept(ServerSocket listener) {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), 5432);
                new Thread(() -> forward(client, server)).start();
                new Thread(() -> forward(server, client)).start();
            }
        } catch (IOException e) {
            e.printStackTrace();
        }
    }

    private static void forward(Socket from, Socket to) {
        byte[] buffer = new byte[65536];
        try (from; to) {
            for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
                String text = new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
                if (text.contains("UPDATE 1\0") && loseResponse.getAndSet(false)) {
                    return;
                }
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException expected) {
            // The thread for the other direction has closed the sockets.
        }
    }
}
