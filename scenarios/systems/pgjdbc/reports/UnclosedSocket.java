import com.sun.management.UnixOperatingSystemMXBean;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/** Closes 20 connections that a stub of the server has closed normally, and 20 that it has reset. Counts the file descriptors that stay open. */
public class UnclosedSocket {
    /** Prevents the garbage collector from closing the sockets. */
    private static final List<Connection> CLOSED = new ArrayList<>();

    public static void main(String[] arguments) throws Exception {
        var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
        connectAndClose(server, false); // opens the jar files
        for (boolean resets : List.of(false, true)) {
            long before = system.getOpenFileDescriptorCount();
            for (int i = 0; i < 20; i++) {
                connectAndClose(server, resets);
            }
            System.out.println("Reset: " + resets + ", leaked: " + (system.getOpenFileDescriptorCount() - before));
        }
    }

    private static void connectAndClose(ServerSocket server, boolean resets) throws Exception {
        FutureTask<Socket> login = new FutureTask<>(() -> acceptLogin(server));
        new Thread(login).start();
        Connection connection = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + server.getLocalPort()
                + "/app?user=app&sslmode=disable&gssEncMode=disable&assumeMinServerVersion=15");
        login.get().setSoLinger(resets, 0);
        login.get().close();
        Thread.sleep(20);
        try {
            connection.close();
        } catch (SQLException e) {
            connection.close(); // neither of these calls helps
            connection.abort(Runnable::run);
        }
        CLOSED.add(connection);
    }

    private static Socket acceptLogin(ServerSocket server) throws IOException {
        Socket socket = server.accept();
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.readNBytes(in.readInt() - 4);
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        // AuthenticationOk, ParameterStatus and ReadyForQuery
        for (String message : List.of("R\0\0\0\0", "Sserver_version\0" + "15.0\0", "ZI")) {
            out.write(message.charAt(0));
            out.writeInt(message.length() + 3);
            out.writeBytes(message.substring(1));
        }
        return socket;
    }
}
