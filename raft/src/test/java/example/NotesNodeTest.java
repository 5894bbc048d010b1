package example;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@code docs/raft.md} shows the code of these examples, and that the code works. */
class NotesNodeTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```java\n(.*?)```\n");

    @Test
    void page_shows_the_example_code() throws IOException {
        Path top = Path.of(System.getProperty("ariadne.top", ".."));
        String code = unspaced(Files.readString(top.resolve("raft/src/test/java/example/NotesNode.java")))
                + unspaced(Files.readString(top.resolve("raft/src/test/java/example/CoreTest.java")));
        List<String> shown = BLOCK.matcher(Files.readString(top.resolve("docs/raft.md")))
                .results()
                .map(block -> unspaced(block.group(1)))
                .toList();
        assertThat(shown)
                .hasSizeGreaterThan(1)
                .allSatisfy(block -> assertThat(code).contains(block));
    }

    @Test
    @Tag("live")
    @Timeout(60)
    void three_nodes_agree_on_the_added_notes(@TempDir Path directory) throws Exception {
        AddressBook members = AddressBook.EMPTY;
        for (int id = 1; id <= 3; id++) {
            members = members.with(NodeId.of(id), new Contact("127.0.0.1:" + freePort(), 0));
        }
        RaftNodeConfig quick = RaftNodeConfig.DEFAULT.withTickNanos(20_000_000);
        List<NotesNode> nodes = new ArrayList<>();
        try {
            for (NodeId id : members.contacts().keySet()) {
                nodes.add(new NotesNode(id, members, directory.resolve("node-" + id), quick));
            }
            retry(nodes, node -> node.add("hello"));
            for (NotesNode node : nodes) {
                List<String> notes = retry(List.of(node), NotesNode::list);
                assertThat(notes).contains("hello");
            }
            String address = "127.0.0.1:" + freePort();
            retry(nodes, node -> node.addLearner(address, 7));
        } finally {
            for (NotesNode node : nodes) {
                node.close();
            }
        }
    }

    /** Returns the first successful result from any of the nodes, and retries while there is no leader. */
    private static <T> T retry(List<NotesNode> nodes, Function<NotesNode, CompletableFuture<T>> question)
            throws InterruptedException {
        while (true) {
            for (NotesNode node : nodes) {
                try {
                    return question.apply(node).get(1, SECONDS);
                } catch (ExecutionException | TimeoutException notNow) {
                    Thread.sleep(10);
                }
            }
        }
    }

    private static String unspaced(String code) {
        return code.replaceAll("\\s", "");
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
