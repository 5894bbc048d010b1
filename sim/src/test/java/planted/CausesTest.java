package planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Cause.Kind;
import dev.ariadne.sim.engine.cause.Conclusion;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the explanations of programs that have the same kinds of bugs as {@link SixBugs}, but are built differently. */
class CausesTest {
    /** Returns the text of the confirmed cause, after checking its kind and that it names the marked source lines. */
    private static String explain(Class<?> bugs, String method, Kind kind, String... marks) {
        Cause cause = TracedRun.investigate(bugs, method).cause().orElseThrow();
        assertThat(cause.kind()).isEqualTo(kind);
        return naming(cause.lines(), bugs, marks);
    }

    /** Returns the hypothesis of a lost response. The test scripts its network faults, so no intervention can replace them. */
    private static String lostResponse(String method, String mark) {
        List<Cause> causes = TracedRun.of(NetworkBugs.class, method, 1).causes();
        assertThat(causes).extracting(Cause::kind).startsWith(Kind.LOST_RESPONSE);
        return naming(causes.get(0).lines(), NetworkBugs.class, mark);
    }

    /** Returns the evidence for a failure that has no cause. */
    private static String evidence(Class<?> bugs, String method, String... marks) {
        Conclusion conclusion = TracedRun.investigate(bugs, method);
        assertThat(conclusion.cause()).isEmpty();
        return naming(
                Stream.concat(
                                conclusion.experiments().stream(),
                                conclusion.evidence().stream().flatMap(section -> section.text().stream()))
                        .toList(),
                bugs,
                marks);
    }

    private static String naming(List<String> lines, Class<?> bugs, String... marks) {
        String text = String.join("\n", lines);
        for (String mark : marks) {
            assertThat(text).containsPattern(SourceLines.of(bugs, mark) + "\\b");
        }
        return text;
    }

    private static void assertUnexplained(Class<?> bugs, String method, String failure) {
        TracedRun run = TracedRun.of(bugs, method, 1);
        assertThat(run.sim().violation()).asString().contains(failure);
        assertThat(run.causes()).isEmpty();
    }

    @Test
    void unsynced_write_to_a_channel_names_the_thread_and_the_last_sync() {
        assertThat(explain(FileBugs.class, "channel_on_an_executor", Kind.UNSYNCED_DATA, "channel", "last sync"))
                .contains("discarded 6 bytes of data.db", "thread \"pool-1-thread-1\"", "\"row-2\"");
    }

    @Test
    void asynchronous_write_is_attributed_to_the_line_that_queued_it() {
        explain(FileBugs.class, "asynchronous_channel", Kind.UNSYNCED_DATA, "asynchronous");
    }

    @Test
    void buffered_write_is_attributed_to_its_flush() {
        assertThat(explain(FileBugs.class, "flushed_writer", Kind.UNSYNCED_DATA, "flush"))
                .contains("the file was never synced");
    }

    @Test
    void write_through_a_library_is_attributed_to_the_users_call() {
        assertThat(explain(FileBugs.class, "write_by_a_library_and_power_loss_after_a_kill", Kind.UNSYNCED_DATA))
                .contains("Power loss on db at 1.000 s", "(in a library at CharSink.java:")
                .contains("last written at " + SourceLines.of(FileBugs.class, "library") + ",");
    }

    @Test
    void store_to_a_mapped_file_is_attributed_to_the_mapping() {
        assertThat(explain(FileBugs.class, "mapped_file", Kind.UNSYNCED_DATA, "map"))
                .contains("discarded 5 bytes of data.db", "memory mapping");
    }

    @Test
    void data_in_a_buffer_is_lost_at_a_kill_or_an_exit() {
        assertThat(explain(FileBugs.class, "unflushed_writers", Kind.UNFLUSHED_BUFFER, "buffer"))
                .contains("was killed", "6 bytes for data.db");
        assertThat(explain(FileBugs.class, "unflushed_file_writer_at_exit", Kind.UNFLUSHED_BUFFER, "file writer"))
                .contains("exited", "never flushed");
    }

    @Test
    void file_left_empty_by_a_rename_explains_the_death_that_follows() {
        assertThat(explain(FileBugs.class, "rename_before_sync", Kind.UNSYNCED_RENAME, "early rename", "parse"))
                .contains("left epoch empty", "NumberFormatException");
    }

    @Test
    void lost_directory_entries_name_the_call_that_changed_them() {
        assertThat(explain(FileBugs.class, "creation_without_directory_sync", Kind.UNSYNCED_CREATION, "create"))
                .contains("creation of _SUCCESS");
        explain(FileBugs.class, "deletion_without_directory_sync", Kind.UNSYNCED_DELETION, "delete");
    }

    @Test
    void data_outranks_a_log_that_the_logger_reopens() {
        assertThat(explain(FileBugs.class, "data_and_a_log_are_lost_together", Kind.UNSYNCED_DATA, "beside a log"))
                .contains("bytes of data.db", "other files that lost data: shop.log");
    }

    @Test
    void lost_log_files_and_temporary_files_are_not_causes() {
        assertUnexplained(FileBugs.class, "unrelated_failure_after_harmless_losses", "row-3");
    }

    @Test
    void retry_over_http_names_the_call_of_the_client_and_the_handler() {
        assertThat(lostResponse("http_retry", "http request"))
                // The handler's line depends on when the JDK flushes the headers.
                .contains("shop responded \"200 order 1\" at NetworkBugs.java:")
                .contains("\"POST /orders one book\"", "partitioned", "retried the same request", "order 2");
    }

    @Test
    void retry_of_a_datagram_is_recognized() {
        assertThat(lostResponse("datagram_retry", "datagram")).contains("order 1", "order 2");
    }

    @Test
    void retry_is_not_a_cause_unless_an_experiment_confirms_it() {
        TracedRun run = TracedRun.of(NetworkBugs.class, "unrelated_failure_after_harmless_retries", 1);

        assertThat(run.causes()).extracting(Cause::kind).contains(Kind.LOST_RESPONSE);
        assertThat(TracedRun.investigate(NetworkBugs.class, "unrelated_failure_after_harmless_retries")
                        .cause())
                .isEmpty();
    }

    @Test
    void timeouts_name_their_calls() {
        assertThat(evidence(NetworkBugs.class, "http_timeout_during_a_pause", "http request"))
                .contains("TimeoutException", "Stack:");
        assertThat(evidence(NetworkBugs.class, "future_timeout_during_a_partition", "future"))
                .contains("TimeoutException");
    }

    @Test
    void client_without_a_timeout_names_its_unanswered_request() {
        assertThat(evidence(NetworkBugs.class, "no_timeout_after_a_power_loss", "channel request"))
                .contains("without a timeout since", "its last use of a connection");
    }

    @Test
    void deadlock_of_explicit_locks_names_where_each_was_taken() {
        String[] marks = {"cache held", "cache wanted", "index held", "index wanted"};
        assertThat(evidence(ThreadBugs.class, "locks_on_an_executor", marks))
                .contains("ReentrantLock", "ReentrantReadWriteLock");
    }

    @Test
    void deadlock_in_a_library_names_the_calls_that_took_its_monitors() {
        evidence(ThreadBugs.class, "monitors_of_a_library", "first held", "second held", "queue wanted");
    }

    @Test
    void deadlocks_without_a_cycle_of_locks_are_explained() {
        assertThat(evidence(ThreadBugs.class, "lock_of_an_ended_thread", "leaked", "blocked"))
                .contains("did not release");
        evidence(ThreadBugs.class, "task_waits_for_its_own_executor", "nested");
    }

    @Test
    void exit_names_its_call_and_the_logged_exception() {
        assertThat(evidence(ThreadBugs.class, "exit_after_a_logged_error", "exit"))
                .contains("status 3", "NoSuchFileException: license.key");
    }

    @Test
    void death_of_a_background_thread_names_its_exception() {
        assertThat(evidence(ThreadBugs.class, "background_thread_dies", "thread"))
                .contains("ArrayIndexOutOfBoundsException");
    }
}
