package dev.ariadne.scenarios.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.host.Booted;
import dev.ariadne.host.Disk;
import dev.ariadne.host.DiskFile;
import dev.ariadne.host.Host;
import dev.ariadne.host.Timer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;

/**
 * The rules of {@link Host} and {@link Disk}, which the simulated host and the real one must both follow. The network is healthy and keeps the
 * order of each link, so a later message proves that an earlier one was dropped.
 */
abstract class HostContractSuite {
    static final int MEBIBYTE = 1 << 20;
    static final long MILLI = 1_000_000;
    static final int CLIENT = Processes.LAST_SERVER + 1;
    static final int OTHER_CLIENT = CLIENT + 1;

    private final List<Object> events = new CopyOnWriteArrayList<>();

    interface Scenario {
        void run(Processes processes) throws Exception;
    }

    abstract void run(Scenario scenario) throws Exception;

    /** A program that records its messages, as their sender and either their text or their length. */
    static final class Peer implements Booted {
        final List<String> received = new CopyOnWriteArrayList<>();
        private final Processes processes;
        private final int id;
        private final AtomicReference<Host> host = new AtomicReference<>();

        Peer(Processes processes, int id) throws Exception {
            this.processes = processes;
            this.id = id;
            processes.start(id, booting -> {
                host.set(booting);
                return this;
            });
        }

        @Override
        public void receive(int from, byte[] message) {
            received.add(from + ":" + (message.length < MEBIBYTE ? new String(message, UTF_8) : message.length));
        }

        void onLoop(Consumer<Host> action) throws Exception {
            processes.onLoop(id, () -> action.accept(host.get()));
        }

        void send(int to, String text) throws Exception {
            onLoop(host -> host.send(to, text.getBytes(UTF_8), "text"));
        }

        void await(String message) throws Exception {
            processes.await(() -> received.contains(message));
        }
    }

    /** Runs assertions during a boot, and fails unless they have all run. */
    private static void boot(Processes processes, ThrowingConsumer<Host> assertions) throws Exception {
        AtomicReference<Throwable> outcome = new AtomicReference<>(new AssertionError("the boot has not run"));
        processes.start(1, host -> {
            outcome.set(catchThrowable(() -> assertions.acceptThrows(host)));
            return (from, message) -> {};
        });
        if (outcome.get() != null) {
            throw new AssertionError(outcome.get());
        }
    }

    private void withDisk(ThrowingConsumer<Disk> assertions) throws Exception {
        run(processes -> boot(processes, host -> assertions.acceptThrows(host.disk())));
    }

    private static void write(DiskFile file, long position, String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(UTF_8));
        assertThat(file.write(position, bytes)).isEqualTo(text.length());
        assertThat(bytes.remaining()).isZero();
    }

    private static String read(DiskFile file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(100);
        int count = file.read(0, bytes);
        assertThat(bytes.position()).isEqualTo(count);
        assertThat(file.size()).isEqualTo(count);
        return new String(bytes.array(), 0, count, UTF_8);
    }

    private static List<ThrowingCallable> callsOf(DiskFile file) {
        return List.of(
                file::size,
                file::sync,
                () -> file.read(0, ByteBuffer.allocate(0)),
                () -> file.write(0, ByteBuffer.allocate(0)),
                () -> file.truncate(0));
    }

    // Incarnations.

    @Test
    void incarnations_count_the_boots_on_a_disk_but_random_numbers_never_repeat() throws Exception {
        List<Long> numbers = new CopyOnWriteArrayList<>();
        run(processes -> {
            for (int start = 1; start <= 4; start++) {
                boot(processes, host -> {
                    events.add(host.incarnation() + " " + host.disk().list());
                    host.disk().create("f" + host.incarnation()).close();
                    numbers.add(host.draws("session").nextLong());
                });
                processes.stop(1);
                if (start == 2) {
                    processes.wipe(1);
                }
            }
        });
        assertThat(events).containsExactly("1 []", "2 [f1]", "1 []", "2 [f1]");
        assertThat(numbers).doesNotHaveDuplicates();
    }

    @Test
    void a_label_determines_its_random_numbers_and_a_healthy_host_takes_no_rare_path() throws Exception {
        run(processes -> boot(processes, host -> {
            assertThat(host.id()).isEqualTo(1);
            assertThat(host.draws("Aa").nextLong())
                    .isEqualTo(host.draws("Aa").nextLong())
                    .isNotEqualTo(host.draws("BB").nextLong()); // both labels have the same hash code
            assertThat(host.buggify("point")).isFalse();
        }));
    }

    @Test
    void timers_jobs_and_messages_wait_for_the_end_of_the_boot() throws Exception {
        run(processes -> {
            processes.start(1, host -> {
                host.after(0, () -> events.add("timer"));
                host.startActor("actor", (jobs, results) -> events.add("job"), result -> {})
                        .accept("job");
                host.send(1, new byte[0], "empty");
                host.disk().syncDirectory();
                events.add("boot");
                return (from, message) -> events.add("message");
            });
            processes.await(() -> events.size() == 4);
        });
        assertThat(events).startsWith("boot").containsOnly("boot", "timer", "job", "message");
    }

    @Test
    void a_failed_boot_sends_nothing() throws Exception {
        run(processes -> {
            Peer receiver = new Peer(processes, 2);
            processes.start(1, host -> {
                host.send(2, new byte[0], "early");
                return null;
            });
            assertThat(processes.awaitFailure(1)).contains("null");
            new Peer(processes, 1).send(2, "later");
            receiver.await("1:later");
            assertThat(receiver.received).containsExactly("1:later");
        });
    }

    @Test
    void a_halt_stops_the_process_even_if_the_program_catches_it() throws Exception {
        run(processes -> {
            Peer receiver = new Peer(processes, 2);
            processes.start(1, host -> {
                host.after(0, () -> {
                    events.add(catchThrowable(() -> host.halt("corrupt log")) instanceof Error);
                    host.send(2, new byte[0], "late");
                    host.after(0, () -> events.add("timer"));
                });
                return (from, message) -> {};
            });
            assertThat(processes.awaitFailure(1)).contains("corrupt log");
            new Peer(processes, 1).send(2, "later");
            receiver.await("1:later");
            assertThat(receiver.received).containsExactly("1:later");
        });
        assertThat(events).containsExactly(true);
    }

    @Test
    void an_exception_in_a_handler_or_an_actor_stops_the_process() throws Exception {
        run(processes -> {
            processes.start(1, host -> {
                host.send(1, new byte[0], "empty");
                return (from, message) -> Integer.parseInt("handler");
            });
            assertThat(processes.awaitFailure(1)).contains("NumberFormatException", "handler");
            processes.start(2, host -> {
                host.startActor("actor", (jobs, results) -> Integer.parseInt("batch"), result -> {})
                        .accept("job");
                return (from, message) -> {};
            });
            assertThat(processes.awaitFailure(2)).contains("NumberFormatException", "batch");
        });
    }

    // Timers and arguments.

    @Test
    void timers_fire_in_order_and_never_early() throws Exception {
        run(processes -> {
            new Peer(processes, 1).onLoop(host -> {
                long start = host.now();
                Timer endless = host.after(Long.MAX_VALUE, () -> events.add("endless"));
                Timer cancelled = host.after(0, () -> events.add("cancelled"));
                Timer first = host.after(MILLI, () -> events.add(0));
                IntStream.range(1, 4).forEach(index -> host.after(MILLI, () -> events.add(index)));
                cancelled.cancel();
                assertThat(List.of(endless, first)).allMatch(Timer::isPending);
                assertThat(cancelled.isPending()).isFalse();
                host.after(20 * MILLI, () -> {
                    first.cancel();
                    events.addAll(List.of(host.now() - start >= 20 * MILLI, !first.isPending(), endless.isPending()));
                });
            });
            processes.await(() -> events.size() >= 7);
        });
        assertThat(events).containsExactly(0, 1, 2, 3, true, true, true);
    }

    @Test
    void an_invalid_argument_is_rejected_by_its_call() throws Exception {
        run(processes -> boot(processes, host -> {
            Consumer<String> actor = host.startActor("actor", (jobs, results) -> {}, result -> {});
            assertThatIllegalArgumentException().isThrownBy(() -> host.after(-1, () -> {}));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> host.startActor("actor", (jobs, results) -> {}, result -> {}));
            List.<ThrowingCallable>of(
                            () -> actor.accept(null),
                            () -> host.after(0, null),
                            () -> host.send(1, null, "label"),
                            () -> host.send(1, new byte[0], null),
                            () -> host.draws(null),
                            () -> host.startActor(null, (jobs, results) -> {}, result -> {}),
                            () -> host.startActor("other", null, result -> {}),
                            () -> host.startActor("other", (jobs, results) -> {}, null),
                            () -> host.disk().create(null))
                    .forEach(call -> assertThatNullPointerException().isThrownBy(call));
        }));
    }

    // Actors.

    @Test
    void an_actor_gets_its_jobs_as_a_batch_and_returns_its_results_in_order() throws Exception {
        run(processes -> {
            new Peer(processes, 1).onLoop(host -> {
                Consumer<String> actor = host.<String, Object>startActor(
                        "actor",
                        (jobs, results) -> {
                            results.accept(List.copyOf(jobs));
                            results.accept(null);
                            results.accept(catchThrowable(jobs::clear).getClass());
                        },
                        events::add);
                List.of("a", "b").forEach(actor);
            });
            processes.await(() -> events.size() == 3);
        });
        assertThat(events).containsExactly(List.of("a", "b"), null, UnsupportedOperationException.class);
    }

    @Test
    void an_actor_must_not_use_the_event_loop() throws Exception {
        run(processes -> {
            new Peer(processes, 1).onLoop(host -> {
                Timer timer = host.after(Long.MAX_VALUE, () -> {});
                Consumer<String> other = host.startActor("other", (jobs, results) -> {}, result -> {});
                List<ThrowingCallable> calls = List.of(
                        timer::cancel,
                        () -> other.accept("job"),
                        () -> host.after(0, () -> {}),
                        () -> host.send(1, new byte[0], "empty"),
                        () -> host.startActor("third", (jobs, results) -> {}, result -> {}));
                calls.forEach(host.<ThrowingCallable, Object>startActor(
                        "actor",
                        (jobs, results) -> jobs.forEach(call -> results.accept(catchThrowable(call))),
                        events::add));
            });
            processes.await(() -> events.size() == 5);
        });
        assertThat(events).hasOnlyElementsOfType(IllegalStateException.class).doesNotContainNull();
    }

    @Test
    void messages_wait_while_the_backlog_of_the_actors_is_full_but_timers_do_not() throws Exception {
        checkActorBacklog(false);
    }

    @Test
    void a_job_that_one_actor_passes_to_another_still_counts_its_message() throws Exception {
        checkActorBacklog(true);
    }

    private void checkActorBacklog(boolean passesFastActor) throws Exception {
        AtomicInteger received = new AtomicInteger();
        run(processes -> {
            Peer sender = new Peer(processes, 2);
            AtomicReference<Host> receiver = new AtomicReference<>();
            processes.start(1, host -> {
                receiver.set(host);
                Consumer<byte[]> slow = host.startActor(
                        "slow",
                        (jobs, results) -> {
                            results.accept("busy");
                            processes.holdActor(1);
                        },
                        events::add);
                Consumer<byte[]> store = slow.andThen(message -> received.incrementAndGet());
                Consumer<byte[]> fast = host.startActor("fast", (jobs, results) -> jobs.forEach(results), store);
                slow.accept(new byte[0]);
                return (from, message) -> (passesFastActor ? fast : store).accept(message);
            });
            processes.await(() -> events.contains("busy"));
            for (int count = 1; count <= 18; count++) {
                int expected = Math.min(count, 16);
                sender.onLoop(host -> host.send(1, new byte[MEBIBYTE], "data"));
                processes.await(() -> received.get() >= expected);
            }
            processes.onLoop(1, () -> receiver.get().after(100 * MILLI, () -> events.add("timer")));
            processes.await(() -> events.contains("timer"));
            assertThat(received).hasValue(16);
            processes.releaseActor(1);
            processes.await(() -> received.get() == 18);
        });
    }

    // Messages.

    @Test
    void the_largest_message_arrives_and_a_larger_one_is_rejected() throws Exception {
        run(processes -> {
            Peer receiver = new Peer(processes, 2);
            new Peer(processes, 1).onLoop(host -> {
                byte[] oversized = new byte[Host.MESSAGE_BYTES_MAX + 1];
                for (int to : List.of(1, 2, 99)) {
                    assertThatIllegalArgumentException()
                            .isThrownBy(() -> host.send(to, oversized, "snapshot"))
                            .withMessageContaining("snapshot has 16777217");
                }
                host.send(2, new byte[Host.MESSAGE_BYTES_MAX], "snapshot");
            });
            receiver.await("1:16777216");
        });
    }

    @Test
    void a_message_is_copied_and_one_to_an_unknown_process_is_dropped() throws Exception {
        run(processes -> {
            Peer receiver = new Peer(processes, 2);
            Peer sender = new Peer(processes, 1);
            sender.onLoop(host -> {
                byte[] message = "sent".getBytes(UTF_8);
                List.of(-1, 99, Integer.MAX_VALUE, 1, 2).forEach(to -> host.send(to, message, "text"));
                Arrays.fill(message, (byte) 'x');
                host.send(2, new byte[0], "empty");
            });
            receiver.await("1:");
            sender.await("1:sent");
            assertThat(receiver.received).containsExactly("1:sent", "1:");
        });
    }

    @Test
    void a_burst_beyond_the_backlog_is_dropped_even_on_the_way_to_its_sender() throws Exception {
        run(processes -> {
            List<Peer> peers = List.of(new Peer(processes, 1), new Peer(processes, 2));
            for (Peer receiver : peers) {
                peers.get(0)
                        .onLoop(host -> IntStream.range(0, 20)
                                .forEach(index -> host.send(receiver.id, new byte[MEBIBYTE], "data")));
                processes.await(() -> receiver.received.size() >= 16);
                peers.get(0).send(receiver.id, "end");
                receiver.await("1:end");
                assertThat(receiver.received).hasSize(17);
            }
        });
    }

    @Test
    void clients_share_a_backlog_that_only_small_messages_may_exceed() throws Exception {
        run(processes -> {
            Peer server = new Peer(processes, 1);
            List<Peer> clients = new CopyOnWriteArrayList<>();
            for (int id = CLIENT; id < CLIENT + 3; id++) {
                clients.add(new Peer(processes, id));
                clients.get(id - CLIENT).send(1, "hello");
                server.await(id + ":hello");
            }
            server.onLoop(host -> clients.forEach(client -> {
                host.send(client.id, new byte[15 * MEBIBYTE], "data");
                host.send(client.id, new byte[0], "empty");
            }));
            for (Peer client : clients) {
                client.await("1:");
            }
            assertThat(clients).map(client -> client.received.size()).containsExactly(2, 2, 1);
        });
    }

    @Test
    void a_server_reaches_only_the_incarnation_of_a_client_that_has_sent_it_a_message() throws Exception {
        run(processes -> {
            Peer server = new Peer(processes, 1);
            Peer other = new Peer(processes, 2);
            for (String incarnation : List.of("first", "second")) {
                Peer client = new Peer(processes, CLIENT);
                client.send(2, incarnation);
                other.await(CLIENT + ":" + incarnation);
                server.send(CLIENT, "unrequested");
                client.send(1, incarnation);
                server.await(CLIENT + ":" + incarnation);
                server.send(CLIENT, "response");
                client.await("1:response");
                assertThat(client.received).containsExactly("1:response");
                processes.stop(CLIENT);
            }
        });
    }

    @Test
    void a_restarted_server_reaches_its_earlier_client() throws Exception {
        run(processes -> {
            Peer server = new Peer(processes, 1);
            Peer client = new Peer(processes, CLIENT);
            client.send(1, "subscribe");
            server.await(CLIENT + ":subscribe");
            processes.stop(1);
            boot(processes, HostContractSuite::repeatNews);
            client.await("1:news");
        });
    }

    @Test
    void a_restarted_server_can_respond_as_soon_as_its_client_has_sent_again() throws Exception {
        run(processes -> {
            Peer server = new Peer(processes, 1);
            Peer client = new Peer(processes, CLIENT);
            client.send(1, "subscribe");
            server.await(CLIENT + ":subscribe");
            processes.stop(1);
            Peer successor = new Peer(processes, 1);
            client.onLoop(HostContractSuite::repeatRequest);
            successor.await(CLIENT + ":request");
            successor.send(CLIENT, "response");
            client.await("1:response");
        });
    }

    private static void repeatRequest(Host host) {
        host.send(1, "request".getBytes(UTF_8), "request");
        host.after(10 * MILLI, () -> repeatRequest(host));
    }

    private static void repeatNews(Host host) {
        host.send(CLIENT, "news".getBytes(UTF_8), "news");
        host.after(10 * MILLI, () -> repeatNews(host));
    }

    @Test
    void a_client_reaches_itself_but_no_other_client() throws Exception {
        run(processes -> {
            Peer one = new Peer(processes, CLIENT);
            Peer other = new Peer(processes, OTHER_CLIENT);
            one.send(OTHER_CLIENT, "hello");
            other.send(CLIENT, "hello");
            one.onLoop(host -> host.after(50 * MILLI, () -> host.send(CLIENT, new byte[0], "empty")));
            one.await(CLIENT + ":");
            assertThat(one.received).hasSize(1);
            assertThat(other.received).isEmpty();
        });
    }

    // The disk.

    @Test
    void every_call_rejects_a_name_that_some_file_system_would_reject_or_confuse() throws Exception {
        withDisk(disk -> {
            List<String> valid = List.of("-", "0_a-B.tmp", "Log.1", "a..b", "console", "log.2", "x".repeat(255));
            for (String name : valid) {
                disk.create(name).close();
            }
            List<String> invalid = List.of(
                    "",
                    ".",
                    "..",
                    ".lock",
                    "a.",
                    "a/b",
                    "a\\b",
                    "log:1",
                    "a b",
                    "a\n",
                    "\u00e9",
                    "NUL",
                    "aux.log",
                    "com1",
                    "log.1",
                    "LOG.2",
                    "y".repeat(256));
            for (String name : invalid) {
                List.<ThrowingCallable>of(
                                () -> disk.create(name),
                                () -> disk.open(name),
                                () -> disk.delete(name),
                                () -> disk.rename(name, "other"),
                                () -> disk.rename("console", name))
                        .forEach(call ->
                                assertThatIllegalArgumentException().as(name).isThrownBy(call));
            }
            assertThat(disk.list()).isEqualTo(valid);
            disk.delete("Log.1");
            disk.create("log.1").close();
        });
    }

    @Test
    void a_missing_or_existing_file_has_its_own_exception() throws Exception {
        withDisk(disk -> {
            disk.create("a").close();
            assertThatThrownBy(() -> disk.create("a")).isInstanceOf(FileAlreadyExistsException.class);
            List.<ThrowingCallable>of(
                            () -> disk.open("b"),
                            () -> disk.delete("b"),
                            () -> disk.rename("b", "a"),
                            () -> disk.rename("b", "b"))
                    .forEach(call -> assertThatThrownBy(call).isInstanceOf(NoSuchFileException.class));
            assertThat(disk.list()).containsExactly("a");
        });
    }

    @Test
    void open_files_share_their_contents_and_outlive_their_names() throws Exception {
        withDisk(disk -> {
            DiskFile moved = disk.create("a");
            DiskFile replaced = disk.create("b");
            write(replaced, 0, "old");
            disk.rename("a", "b");
            disk.rename("b", "b");
            disk.syncDirectory();
            write(moved, 0, "new");
            assertThat(disk.list()).containsExactly("b");
            assertThat(read(disk.open("b"))).isEqualTo("new");
            disk.delete("b");
            write(moved, 3, "er");
            moved.sync();
            assertThat(List.of(read(moved), read(replaced))).containsExactly("newer", "old");
            assertThat(disk.list()).isEmpty();
        });
    }

    @Test
    void gaps_read_as_zeros_and_only_bytes_or_a_truncation_extend_a_file() throws Exception {
        withDisk(disk -> {
            DiskFile file = disk.create("a");
            write(file, 2, "abc");
            write(file, 50, "");
            assertThat(read(file)).isEqualTo("\0\0abc");
            file.truncate(3);
            file.truncate(5);
            assertThat(read(file)).isEqualTo("\0\0a\0\0");
            assertThat(file.read(5, ByteBuffer.allocate(1))).isZero();
            assertThat(file.read(50, ByteBuffer.allocate(1))).isZero();
            assertThat(file.read(0, ByteBuffer.allocate(0))).isZero();
        });
    }

    @Test
    void a_negative_position_and_a_closed_file_are_rejected() throws Exception {
        withDisk(disk -> {
            DiskFile file = disk.create("a");
            assertThatIllegalArgumentException().isThrownBy(() -> file.read(-1, ByteBuffer.allocate(1)));
            assertThatIllegalArgumentException().isThrownBy(() -> file.write(-1, ByteBuffer.allocate(1)));
            assertThatIllegalArgumentException().isThrownBy(() -> file.truncate(-1));
            file.close();
            file.close();
            callsOf(file).forEach(call -> assertThatIOException().isThrownBy(call));
        });
    }

    @Test
    void the_loop_may_close_files_while_an_actor_creates_others() throws Exception {
        run(processes -> {
            List<DiskFile> files = new CopyOnWriteArrayList<>();
            boot(processes, host -> {
                host.disk().create("shared").close();
                for (int count = 0; count < 500; count++) {
                    files.add(host.disk().open("shared"));
                }
                IntStream.range(0, files.size())
                        .boxed()
                        .forEach(host.<Integer, DiskFile>startActor(
                                "creator",
                                (jobs, results) -> jobs.forEach(index -> {
                                    results.accept(files.get(index));
                                    events.add(catchThrowable(() ->
                                            host.disk().create("f" + index).close()));
                                }),
                                file -> events.add(catchThrowable(file::close))));
            });
            processes.await(() -> events.size() == 2 * files.size());
        });
        assertThat(events).containsOnlyNulls();
    }

    @Test
    void after_the_boot_only_an_actor_may_use_the_disk() throws Exception {
        run(processes -> {
            AtomicReference<Host> host = new AtomicReference<>();
            AtomicReference<DiskFile> file = new AtomicReference<>();
            boot(processes, booting -> {
                host.set(booting);
                file.set(booting.disk().create("a"));
            });
            Disk disk = host.get().disk();
            List<ThrowingCallable> calls = new CopyOnWriteArrayList<>(callsOf(file.get()));
            calls.addAll(List.of(
                    disk::list,
                    disk::syncDirectory,
                    () -> disk.create("b"),
                    () -> disk.open("b"),
                    () -> disk.rename("b", "c"),
                    () -> disk.delete("c")));
            processes.onLoop(1, () -> {
                calls.forEach(call -> assertThatIllegalStateException().isThrownBy(call));
                calls.forEach(host.get()
                        .<ThrowingCallable, Object>startActor(
                                "actor",
                                (jobs, results) -> jobs.forEach(call -> results.accept(catchThrowable(call))),
                                events::add));
            });
            processes.await(() -> events.size() == calls.size());
            processes.onLoop(
                    1, () -> assertThat(catchThrowable(file.get()::close)).isNull());
        });
        assertThat(events).containsOnlyNulls();
    }
}
