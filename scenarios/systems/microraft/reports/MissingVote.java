import io.microraft.RaftEndpoint;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.persistence.RaftStoreSerializer;
import io.microraft.store.sqlite.RaftSqliteStore;
import java.io.*;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.util.List;

class MissingVote {
    record Node(String getId) implements RaftEndpoint, Serializable {}

    public static void main(String[] args) throws Exception {
        var models = new DefaultRaftModelFactory();
        var serializers = (RaftStoreSerializer) Proxy.newProxyInstance(
                MissingVote.class.getClassLoader(),
                new Class<?>[] {RaftStoreSerializer.class},
                (proxy, method, arguments) -> new JavaSerializer());
        List<RaftEndpoint> members = List.of(new Node("a"), new Node("b"), new Node("c"));
        for (RaftEndpoint vote : new RaftEndpoint[] {members.get(1), null}) {
            File file = Files.createTempDirectory("raft").resolve("store.db").toFile();
            RaftSqliteStore store = RaftSqliteStore.create(file, models, serializers);
            store.persistAndFlushLocalEndpoint(models.createRaftEndpointPersistentStateBuilder()
                    .setLocalEndpoint(members.get(0))
                    .setVoting(true)
                    .build());
            store.persistAndFlushInitialGroupMembers(models.createRaftGroupMembersViewBuilder()
                    .setLogIndex(0)
                    .setMembers(members)
                    .setVotingMembers(members)
                    .build());
            store.persistAndFlushTerm(models.createRaftTermPersistentStateBuilder()
                    .setTerm(5)
                    .setVotedFor(vote)
                    .build());
            store.persistLogEntries(List.of(models.createLogEntryBuilder()
                    .setIndex(1)
                    .setTerm(5)
                    .setOperation("x")
                    .build()));
            store.flush();
            store.onRaftNodeTerminate();
            var restored = RaftSqliteStore.create(file, models, serializers).getRestoredRaftState(false);
            System.out.println("voted: " + (vote != null) + ", restored: " + restored.isPresent());
        }
    }

    static class JavaSerializer implements RaftStoreSerializer.Serializer<Object> {
        public byte[] serialize(Object value) {
            var bytes = new ByteArrayOutputStream();
            try (var out = new ObjectOutputStream(bytes)) {
                out.writeObject(value);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return bytes.toByteArray();
        }

        public Object deserialize(byte[] bytes) {
            try {
                return new ObjectInputStream(new ByteArrayInputStream(bytes)).readObject();
            } catch (IOException | ClassNotFoundException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
