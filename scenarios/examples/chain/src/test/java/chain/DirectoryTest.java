package chain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ariadne.host.DiskFile;
import dev.ariadne.host.Host;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.histories.HistoryWorkload;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.process.SimProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32;

/** Starts members in directories that are empty, or that an earlier version has written. */
class DirectoryTest {
    @SimTest(seeds = 1)
    void each_member_in_turn_recovers_from_an_empty_directory(Sim sim) {
        ScriptedChain chain = new ScriptedChain(sim, Server::boot);
        chain.swap("k", "v0");
        int writes = 0;
        for (int id : List.of(4, 3, 2)) { // the tail, the middle and the head
            EmptyDirectory.restartIn(sim, id);
            sim.runFor(ofSeconds(2));
            assertEquals("v" + writes, chain.swap("k", null));
            assertEquals("v" + writes, chain.swap("k", "v" + ++writes));
        }
    }

    @SimTest(seeds = 1)
    void members_stop_instead_of_following_a_master_without_its_directory(Sim sim) {
        ScriptedChain chain = new ScriptedChain(sim, Server::boot);
        chain.swap("k", "v");
        EmptyDirectory.restartIn(sim, Master.ID);
        sim.supervisor().crash(2, Crash.POWER_FAILURE);
        sim.supervisor().start(2);
        sim.runFor(ofSeconds(2));
        assertEquals(SimProcess.State.DOWN, sim.supervisor().process(2).state());
    }

    @SimTest(seeds = 30)
    void lost_directories_never_cause_a_wrong_result(Sim sim) {
        sim.accept(GenericCheck.RECOVERY, "a chain that has lost its last copy must stay unavailable");
        List.of(1, 2, 3, 4).forEach(id -> sim.start(id, Server::boot));
        HistoryWorkload.of(sim, new SwapModel(), ChainTest::generate)
                .hostClients(List.of(5, 6, 7), Client::new, ChainTest::perform)
                .run(Faults.usual()
                        .plusOnProcess("new-member", id -> EmptyDirectory.restartIn(sim, 2 + id % 3))
                        .during(ofSeconds(5)));
    }

    /** The client's third boot made the last write. The master's log is empty, because the configuration has never changed. */
    @SimTest(seeds = 1)
    void logs_without_pieces_and_session_counts_open(Sim sim) {
        ScriptedChain chain = new ScriptedChain(sim, host -> {
            List<String> records = List.of("S 0 16 a=1 b=2 5/16/16/-", "17 5 " + ((2L << 32) + 9) + " b 3");
            writeLog(host, host.id() == Master.ID ? List.of() : records);
            return Server.boot(host);
        });
        assertEquals("1", chain.swap("a", "4"));
        assertEquals("3", chain.swap("b", null));
        assertEquals("4", chain.swap("a", null));
    }

    private static void writeLog(Host host, List<String> records) throws IOException {
        try (DiskFile file = host.disk().create("log")) {
            for (String record : records) {
                byte[] bytes = record.getBytes(UTF_8);
                CRC32 crc = new CRC32();
                crc.update(bytes);
                ByteBuffer frame = ByteBuffer.allocate(8 + bytes.length);
                frame.putInt(bytes.length)
                        .putInt((int) crc.getValue())
                        .put(bytes)
                        .flip();
                while (frame.hasRemaining()) {
                    file.write(file.size(), frame);
                }
            }
        }
    }
}
