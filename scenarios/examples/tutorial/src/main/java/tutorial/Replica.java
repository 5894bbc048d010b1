package tutorial;

import dev.ariadne.host.Booted;
import dev.ariadne.host.Disk;
import dev.ariadne.host.DiskFile;
import dev.ariadne.host.Host;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * Stores the newest value that it has received on its disk, and responds with that value. A replica must keep its directory, because it would
 * otherwise forget a value that it has acknowledged.
 */
final class Replica implements Booted {
    private record Letter(int peer, Message message) {}

    private final Host host;
    private final DiskFile file;
    private final Consumer<Letter> worker;
    private Message newest;

    Replica(Host host) throws IOException {
        this.host = host;
        Disk disk = host.disk();
        file = disk.list().contains("register") ? disk.open("register") : disk.create("register");
        ByteBuffer saved = ByteBuffer.allocate(Message.BYTES);
        while (saved.hasRemaining() && saved.position() < file.size()) {
            file.read(saved.position(), saved);
        }
        newest = Message.of(saved.array());
        // A killed process can leave data and a name that are not durable yet.
        save();
        disk.syncDirectory();
        worker = host.startActor(
                "worker", this::respond, (Letter out) -> host.send(out.peer, out.message.bytes(), "response"));
    }

    @Override
    public void receive(int from, byte[] bytes) {
        worker.accept(new Letter(from, Message.of(bytes)));
    }

    private void respond(List<Letter> requests, Consumer<Letter> responses) {
        for (Letter in : requests) {
            if (Message.OLDEST_FIRST.compare(in.message, newest) > 0) {
                newest = in.message;
                try {
                    save();
                } catch (IOException e) {
                    throw host.halt("cannot save: " + e.getMessage());
                }
            }
            responses.accept(new Letter(in.peer, new Message(in.message.request(), newest.version(), newest.value())));
        }
    }

    private void save() throws IOException {
        for (ByteBuffer rest = ByteBuffer.wrap(newest.bytes()); rest.hasRemaining(); ) {
            file.write(rest.position(), rest);
        }
        file.sync();
    }
}
