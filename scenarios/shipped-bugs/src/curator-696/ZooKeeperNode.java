package support;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.server.ZooKeeperServerMain;

/** A standalone ZooKeeper server on port 2181. */
public final class ZooKeeperNode {
    public static void main(String[] arguments) throws IOException {
        System.setProperty("zookeeper.admin.enableServer", "false");
        System.setProperty("zookeeper.jmx.log4j.disable", "true");
        System.setProperty("zookeeper.preAllocSize", "64");
        // A crash can leave a new transaction log without a header, which an operator would delete.
        for (File file :
                Files.createDirectories(Path.of("/data/version-2")).toFile().listFiles()) {
            if (file.getName().startsWith("log.")
                    && (file.length() < 16 || Files.readAllBytes(file.toPath())[0] != 'Z')) {
                Files.delete(file.toPath());
            }
        }
        ZooKeeperServerMain.main(new String[] {"2181", "/data", "1000"});
    }
}
