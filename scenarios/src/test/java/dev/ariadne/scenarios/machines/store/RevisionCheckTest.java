package dev.ariadne.scenarios.machines.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RevisionCheckTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final Bytes OLD = Bytes.utf8("old");
    private static final Bytes NEW = Bytes.utf8("new");

    private final List<String> violations = new ArrayList<>();
    private final RevisionCheck check = new RevisionCheck(violations::add);

    @BeforeEach
    void writeTwice() {
        check.check(new KvOperation.Put(KEY, OLD), new Result.Written(5), check.newest());
        check.check(new KvOperation.Put(KEY, NEW), new Result.Written(8), check.newest());
    }

    @Test
    void write_must_follow_every_revision_that_was_known_at_its_start() {
        check.check(new KvOperation.Put(KEY, Bytes.utf8("concurrent")), new Result.Written(6), 5);
        assertThat(violations).isEmpty();
        check.check(new KvOperation.Put(KEY, Bytes.utf8("later")), new Result.Written(7), check.newest());
        assertThat(violations).singleElement().asString().startsWith("a write got revision 7");
    }

    @Test
    void revision_and_value_identify_each_other() {
        check.check(new KvOperation.Get(KEY), new Result.Value(OLD, 8), 0);
        assertThat(violations)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("two changes have the same revision"),
                        second -> assertThat(second).startsWith("one write has two revisions"));
    }

    @Test
    void page_may_be_stale_but_must_match_its_own_revision() {
        KvOperation range = new KvOperation.Stale(new KvOperation.Range(KEY, null, 2));
        List<Result.Pair> pairs = List.of(new Result.Pair(KEY, OLD, 5));
        check.check(range, new Result.Page(pairs, false, 7), 8);
        assertThat(violations).isEmpty();
        check.check(range, new Result.Page(pairs, false, 8), 8);
        assertThat(violations).singleElement().asString().startsWith("a read at revision 8");
    }

    @Test
    void page_may_lack_a_key_only_if_a_client_has_tried_to_delete_it() {
        KvOperation range = new KvOperation.Range(KEY, null, 2);
        check.check(range, new Result.Page(List.of(), false, 8), 8);
        assertThat(violations).singleElement().asString().startsWith("a read at revision 8");

        check.start(new KvOperation.Delete(KEY));
        check.check(range, new Result.Page(List.of(), false, 9), 8);
        assertThat(violations).hasSize(1);
    }

    @Test
    void failed_condition_must_report_a_current_revision() {
        KvOperation update = new KvOperation.IfRevision(3, new KvOperation.Put(KEY, Bytes.utf8("third")));
        check.check(update, new Result.RevisionDiffers(5), 5);
        assertThat(violations).isEmpty();

        check.check(update, new Result.RevisionDiffers(5), 8);
        assertThat(violations).singleElement().asString().startsWith("a read at revision 8");
    }

    @Test
    void late_acknowledgement_contradicts_an_earlier_watch() {
        check.check(new KvOperation.Watch(KEY, 8, 2, 0), new Result.Changes(List.of(), 10), 8);
        check.check(new KvOperation.Put(KEY, Bytes.utf8("late")), new Result.Written(9), 8);
        assertThat(violations).isEmpty();

        check.checkAgain();
        assertThat(violations).singleElement().asString().contains("but the changes are");
    }

    @Test
    void watch_must_not_skip_a_change() {
        Result.Changes onlyNew = new Result.Changes(List.of(new Result.Change(KEY, NEW, 8)), 9);
        check.check(new KvOperation.Watch(KEY, 5, 2, 0), onlyNew, 8);
        assertThat(violations).isEmpty();
        check.check(new KvOperation.Watch(KEY, 4, 2, 0), onlyNew, 8);
        assertThat(violations).singleElement().asString().contains("but the changes are");
    }

    @Test
    void watch_reveals_a_rejected_write_that_a_later_write_has_replaced() {
        Bytes rejected = Bytes.utf8("rejected");
        check.rejected(new KvOperation.Put(KEY, rejected), 5);
        check.checkRejectedWrites();
        assertThat(violations).isEmpty();

        KvOperation.Watch watch = check.watchesForRejectedWrites().get(0);
        check.check(
                watch,
                new Result.Changes(List.of(new Result.Change(KEY, rejected, 6), new Result.Change(KEY, NEW, 8)), 8),
                8);
        check.checkRejectedWrites();

        assertThat(violations).singleElement().asString().startsWith("the store rejected a write, but applied it");
    }
}
