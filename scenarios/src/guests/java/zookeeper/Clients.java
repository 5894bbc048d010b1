package zookeeper;

import dev.ariadne.sim.machine.Task;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Clients of an ensemble. Each has its own thread and session, and executes the calls that it is given. This class is
 * compiled when the scenario runs, against that run's ZooKeeper.
 *
 * <p>A call is a list of an operation and its arguments. A response is a list of OK or the error code, the session ID
 * and, where applicable, the value, the zxids that created and last modified the znode, and its version.
 */
public final class Clients implements Task {
    /** A write to this znode guarantees that the session's next read is at least as recent as that write. */
    private static final String BARRIER = "/barrier";

    private final List<String> servers;
    private final int timeoutMillis;
    private final List<UnaryOperator<List<Object>>> callers;

    /**
     * @param servers the connect string of each client
     * @param callers for each client, a function from a response to the next call
     */
    public Clients(List<String> servers, int timeoutMillis, List<UnaryOperator<List<Object>>> callers) {
        this.servers = servers;
        this.timeoutMillis = timeoutMillis;
        this.callers = callers;
    }

    @Override
    public void run() {
        for (int i = 0; i < callers.size(); i++) {
            Client client = new Client(servers.get(i), callers.get(i));
            new Thread(client, "client-" + i).start();
        }
    }

    /** One client. */
    private final class Client implements Runnable {
        private final String connect;
        private final UnaryOperator<List<Object>> caller;
        private ZooKeeper session;
        private long sessions;

        Client(String connect, UnaryOperator<List<Object>> caller) {
            this.connect = connect;
            this.caller = caller;
        }

        @Override
        public void run() {
            List<Object> answer = List.of();
            while (true) {
                answer = answer(caller.apply(answer));
            }
        }

        private List<Object> answer(List<Object> call) {
            List<Object> answer = new ArrayList<>(List.of("OK"));
            try {
                if (session == null && !call.get(0).equals("sleep")) {
                    session = new ZooKeeper(connect, timeoutMillis, event -> {});
                    sessions++;
                }
                answer.add(sessions);
                answer.addAll(perform((String) call.get(0), call));
                return answer;
            } catch (KeeperException e) {
                if (e.code() == KeeperException.Code.SESSIONEXPIRED) {
                    session = null;
                }
                return List.of(e.code().name(), sessions);
            } catch (Exception e) {
                throw new IllegalStateException("call " + call, e);
            }
        }

        private List<Object> perform(String what, List<Object> call) throws Exception {
            Stat stat = new Stat();
            switch (what) {
                case "sleep":
                    Thread.sleep((Long) call.get(1));
                    return List.of();
                case "create":
                    session.create(
                            (String) call.get(1),
                            bytes(call),
                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT,
                            stat);
                    return List.of(call.get(2), stat.getCzxid(), stat.getMzxid(), (long) stat.getVersion());
                case "set":
                    int version = ((Long) call.get(3)).intValue();
                    stat = session.setData((String) call.get(1), bytes(call), version);
                    return List.of(call.get(2), stat.getCzxid(), stat.getMzxid(), (long) stat.getVersion());
                case "delete":
                    session.delete((String) call.get(1), -1);
                    return List.of();
                case "read":
                    pass();
                    return get((String) call.get(1));
                case "look":
                    sync((String) call.get(1));
                    return get((String) call.get(1));
                case "tree":
                    pass();
                    return List.of(tree());
                default:
                    throw new IllegalArgumentException("no call " + call);
            }
        }

        private byte[] bytes(List<Object> call) {
            return ((String) call.get(2)).getBytes(StandardCharsets.UTF_8);
        }

        private List<Object> get(String path) throws Exception {
            Stat stat = new Stat();
            String value = new String(session.getData(path, false, stat), StandardCharsets.UTF_8);
            return List.of(value, stat.getCzxid(), stat.getMzxid(), (long) stat.getVersion());
        }

        /** Commits a write through a quorum, which a deposed leader cannot do. */
        private void pass() throws Exception {
            try {
                session.setData(BARRIER, new byte[0], -1);
            } catch (KeeperException.NoNodeException e) {
                try {
                    session.create(BARRIER, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                } catch (KeeperException.NodeExistsException another) {
                    session.setData(BARRIER, new byte[0], -1);
                }
            }
        }

        /**
         * Calls ZooKeeper's {@code sync}, which is often used before a consistent read. It contacts the leader, but
         * does not verify that this node is still the leader.
         */
        private void sync(String path) throws Exception {
            CountDownLatch answered = new CountDownLatch(1);
            int[] code = new int[1];
            session.sync(
                    path,
                    (result, of, context) -> {
                        code[0] = result;
                        answered.countDown();
                    },
                    null);
            answered.await();
            if (code[0] != 0) {
                throw KeeperException.create(KeeperException.Code.get(code[0]), path);
            }
        }

        private String tree() throws Exception {
            StringBuilder tree = new StringBuilder();
            List<String> names = new ArrayList<>(session.getChildren("/", false));
            names.sort(null);
            for (String name : names) {
                if (!name.equals("zookeeper") && !BARRIER.equals("/" + name)) {
                    tree.append(name).append(get("/" + name)).append(' ');
                }
            }
            return tree.toString();
        }
    }
}
