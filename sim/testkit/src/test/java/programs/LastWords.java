package programs;

import java.io.IOException;
import java.net.Socket;

/** Writes something and exits at once. */
@SuppressWarnings("AddressSelection") // a machine has one address
public final class LastWords {
    private LastWords() {}

    public static void main(String[] arguments) throws IOException {
        Socket socket = new Socket(arguments[0], Integer.parseInt(arguments[1]));
        socket.getOutputStream().write(new byte[60_000]);
        System.exit(0);
    }
}
