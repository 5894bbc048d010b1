package delivery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import scala.concurrent.Future;

/** A journal for one persistence ID that keeps each event in a file. It syncs each event before it reports success. */
public final class FileJournal extends AsyncWriteJournal {
    private final Serialization serialization =
            SerializationExtension.get(context().system());

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
        List<Optional<Exception>> results = new ArrayList<>();
        for (AtomicWrite write : writes) {
            if (write.size() != 1) {
                throw new UnsupportedOperationException("This journal cannot write several events atomically");
            }
            PersistentRepr event = write.payload().head();
            try {
                Path temporary = Files.write(
                        Path.of("event.tmp"), serialization.serialize(event).get());
                sync(temporary);
                Files.move(temporary, file(event.sequenceNr()), StandardCopyOption.ATOMIC_MOVE);
                sync(Path.of("."));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            results.add(Optional.empty());
        }
        return Futures.successful(results);
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
            String id, long from, long to, long max, Consumer<PersistentRepr> replay) {
        for (long number = from; number <= to && number - from < max; number++) {
            try {
                byte[] bytes = Files.readAllBytes(file(number));
                replay.accept(
                        serialization.deserialize(bytes, PersistentRepr.class).get());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Futures.successful(null);
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
        long highest = 0;
        while (Files.exists(file(highest + 1))) {
            highest++;
        }
        return Futures.successful(highest);
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String id, long to) {
        return Futures.failed(new UnsupportedOperationException("This journal does not delete events"));
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    private static Path file(long number) {
        return Path.of("event-" + number);
    }
}
