package existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import existing.library.Notes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Ordinary tests of {@link Notes}, which {@link InjectedFaultsTest} runs with injected faults. */
final class NotesExamples {
    private static final Path FILE = Path.of("/tmp/note");

    private NotesExamples() {}

    static class Buggy {
        @Test
        void ignores() {
            Notes.saveAndIgnoreErrors(FILE);
            assertThat(FILE).hasContent("note");
        }

        @Test
        void ignores_again() {
            Notes.saveAndIgnoreErrors(FILE);
            assertThat(FILE).isNotEmptyFile();
        }

        @Test
        void replaces() {
            Notes.saveAndReplaceError(FILE);
        }

        @Test
        void loses_thread() throws InterruptedException {
            Notes.saveInBackground(FILE).join();
        }

        @Test
        void hangs() throws InterruptedException {
            Notes.saveAndSignalOnlySuccess(FILE);
        }

        @Test
        void polls() throws InterruptedException {
            Notes.saveAndPollForSuccess(FILE);
        }

        @Test
        void retries() throws IOException {
            try (ServerSocket server = new ServerSocket(0)) {
                new Thread(() -> countRequests(server)).start();
                assertThat(Notes.publishWithRetry(server.getLocalPort())).isEqualTo(1);
            }
        }

        private static void countRequests(ServerSocket server) {
            for (int count = 0; !server.isClosed(); ) {
                try (Socket client = server.accept()) {
                    count += client.getInputStream().read();
                    client.getOutputStream().write(count);
                } catch (IOException e) {
                    System.err.println("The server has lost a connection.");
                }
            }
        }
    }

    /** A fault makes each of these tests fail, although the main code reports the error correctly. */
    static class Correct {
        @Test
        void receives_the_error() {
            Notes.save(FILE);
        }

        @Test
        void catches_the_error() {
            try {
                Notes.save(FILE);
            } catch (UncheckedIOException e) {
                fail("The note was not saved.");
            }
        }

        @Test
        void waits_for_its_own_thread() throws InterruptedException {
            CountDownLatch saved = new CountDownLatch(1);
            new Thread(() -> {
                        Notes.save(FILE);
                        saved.countDown();
                    })
                    .start();
            saved.await();
        }
    }

    static class WithoutSteps {
        @Test
        void writes_its_own_file() throws IOException {
            assertThat(Files.writeString(FILE, "fixture")).exists();
        }

        @Test
        void is_broken() {
            Notes.save(FILE);
            assertThat(FILE).isEmptyFile();
        }
    }
}
