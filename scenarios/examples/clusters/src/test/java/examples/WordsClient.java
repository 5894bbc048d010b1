package examples;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.util.TimeDuration;

/** A client of {@link RatisNode}. A call that does not succeed within twenty attempts throws. */
final class WordsClient implements AutoCloseable {
    private final RaftClient raft;

    WordsClient(String addresses) {
        raft = RaftClient.newBuilder()
                .setRaftGroup(RatisNode.group(addresses))
                .setProperties(new RaftProperties())
                .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(
                        20, TimeDuration.valueOf(200, TimeUnit.MILLISECONDS)))
                .build();
    }

    String add(String word) throws IOException {
        return content(raft.io().send(Message.valueOf(word)));
    }

    List<String> all() throws IOException {
        String words = content(raft.io().sendReadOnly(Message.EMPTY));
        return words.isEmpty() ? List.of() : List.of(words.split(" "));
    }

    /** Returns the word that was added last, or null if there is none. */
    String last() throws IOException {
        List<String> words = all();
        return words.isEmpty() ? null : words.get(words.size() - 1);
    }

    private static String content(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) {
            throw new IOException("The request failed", reply.getException());
        }
        return reply.getMessage().getContent().toStringUtf8();
    }

    @Override
    public void close() throws IOException {
        raft.close();
    }
}
