package dev.ariadne.scenarios.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Checks the options that tie a replica to its process. */
class ReplicaProcessTest {
    @SimTest(seeds = 1)
    void sigterm_closes_the_replica_and_a_failure_ends_the_process(Sim sim) {
        RecordingLogger log = new RecordingLogger();
        CompletableFuture<Void> fail = new CompletableFuture<>();
        Machine machine = sim.server("n1", () -> {
            var node = Replica.builder(new Tally(), Path.of("/data"), 1, List.of("n1:7000"))
                    .wire(Wire.PLAIN)
                    .logger(log)
                    .closeOnExit()
                    .exitOnStop()
                    .start();
            while (!fail.isDone()) {
                Thread.sleep(100);
            }
            var unused = node.submit(Bytes.utf8("throw"));
            Thread.sleep(60_000);
        });
        sim.await("the start", ofSeconds(5), () -> log.text().contains("started"));
        sim.runFor(ofMillis(100)); // the hook is added just after that line
        machine.stop();
        sim.await("the shutdown", ofSeconds(5), () -> machine.exitStatus().isPresent());
        assertThat(log.text()).contains("stopping: the node was closed");

        machine.start();
        sim.runFor(ofSeconds(1));
        fail.complete(null);
        sim.await("the exit", ofSeconds(5), () -> machine.exitStatus().isPresent());
        assertThat(machine.exitStatus()).hasValue(1);
        assertThat(log.text()).contains("ERROR node 1 has failed");
    }

    @SimTest(seeds = 1)
    void lost_directory_ends_the_process_with_status_1(Sim sim) {
        sim.accept(GenericCheck.FAILURE_WITHOUT_FAULT, "The server is meant to exit.");
        Machine machine = sim.server("n1", () -> {
            Replica.builder(new Tally(), Path.of("/data"), 1, List.of("n1:7000"))
                    .wire(Wire.PLAIN)
                    .logger(new RecordingLogger())
                    .exitOnStop()
                    .start();
            Files.move(Path.of("/data"), Path.of("/renamed"));
            Thread.sleep(60_000);
        });
        sim.await("the exit", ofSeconds(10), () -> machine.exitStatus().isPresent());
        assertThat(machine.exitStatus()).hasValue(1);
    }

    @SimTest(seeds = 3)
    void main_thread_that_ends_with_the_replica_does_not_replace_the_exit_status(Sim sim) {
        sim.accept(GenericCheck.FAILURE_WITHOUT_FAULT, "The server is meant to exit.");
        Machine machine = sim.server("n1", WaitingServer.class);
        sim.await("the exit", ofSeconds(10), () -> machine.exitStatus().isPresent());
        assertThat(machine.exitStatus()).hasValue(1);
    }

    /** A server that has no threads of its own, and loses its directory. */
    public static final class WaitingServer {
        public static void main(String[] args) throws IOException {
            var node = Replica.builder(new Tally(), Path.of("/data"), 1, List.of("n1:7000"))
                    .wire(Wire.PLAIN)
                    .logger(new RecordingLogger())
                    .exitOnStop()
                    .start();
            Files.move(Path.of("/data"), Path.of("/renamed"));
            node.stopped().exceptionally(failure -> null).join();
        }
    }
}
