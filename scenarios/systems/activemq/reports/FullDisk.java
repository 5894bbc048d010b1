import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;

/**
 * Briefly fills the disk of a broker, and reads its queue after a graceful restart. The arguments are a folder on a small
 * scratch file system, and either checkpoint or transaction. The third argument "control" leaves the disk unfilled.
 */
public class FullDisk {
    private static final String URL = "tcp://127.0.0.1:61616";

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory(Path.of(arguments[0]), "broker");
        Path filler = folder.resolve("filler");
        boolean control = arguments.length > 2;

        BrokerService broker = start(folder);
        try (Connection connection = connect()) {
            Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
            // Use most of the space now, because the disk must later become full between two checkpoints.
            Files.write(filler, new byte[Math.toIntExact(folder.toFile().getUsableSpace() - 4_000_000)]);
            send(session, "old");
            awaitCheckpoint(folder);
            for (int i = 0; i < 300; i++) {
                send(session, "before");
            }
            if (control) {
                Files.delete(filler);
            } else {
                fill(filler);
            }
            if (arguments[1].equals("checkpoint")) {
                Thread.sleep(10_000); // KahaDB writes a checkpoint every five seconds.
                Files.deleteIfExists(filler);
            } else {
                Session transaction = connection.createSession(Session.SESSION_TRANSACTED);
                var producer = transaction.createProducer(session.createQueue("orders"));
                var other = session.createProducer(session.createQueue("orders"));
                var small = session.createTextMessage("other");
                // The large message keeps the journal's writer busy until the small message has arrived.
                producer.send(session.createTextMessage("committed" + " ".repeat(20_000_000)));
                try {
                    other.send(small);
                } catch (JMSException e) {
                    System.out.println("The send outside the transaction failed: " + e.getMessage());
                }
                Files.deleteIfExists(filler);
                transaction.commit();
                System.out.println("The commit succeeded");
            }
            send(session, "after");
        } finally {
            broker.stop();
        }

        broker = start(folder);
        try (Connection connection = connect()) {
            Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
            var consumer = session.createConsumer(session.createQueue("orders"));
            Map<String, Integer> received = new LinkedHashMap<>();
            for (var message = consumer.receive(5000); message != null; message = consumer.receive(5000)) {
                received.merge(message.getBody(String.class).strip(), 1, Integer::sum);
            }
            System.out.println("Received after the restart: " + received);
        } catch (JMSException e) {
            System.out.println("Cannot receive after the restart: " + e.getMessage());
        } finally {
            broker.stop();
        }
    }

    private static BrokerService start(Path folder) throws Exception {
        var broker = new BrokerService();
        broker.setUseJmx(false);
        broker.setDataDirectoryFile(folder.toFile());
        broker.addConnector(URL);
        broker.start();
        return broker;
    }

    private static Connection connect() throws JMSException {
        Connection connection = new ActiveMQConnectionFactory(URL).createConnection();
        connection.start();
        return connection;
    }

    /** Pads the message, so that it needs new blocks in the sparse journal file. */
    private static void send(Session session, String text) throws JMSException {
        session.createProducer(session.createQueue("orders")).send(session.createTextMessage(text + " ".repeat(8192)));
    }

    private static void awaitCheckpoint(Path folder) throws Exception {
        Path index = folder.resolve("localhost/KahaDB/db.data");
        var modified = Files.getLastModifiedTime(index);
        while (Files.getLastModifiedTime(index).equals(modified)) {
            Thread.sleep(20);
        }
    }

    private static void fill(Path filler) {
        try (var out = Files.newOutputStream(filler, StandardOpenOption.APPEND)) {
            while (true) {
                out.write(new byte[4096]);
            }
        } catch (IOException e) {
            System.out.println("Filled the disk: " + e.getMessage());
        }
    }
}
