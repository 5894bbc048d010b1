package statics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.MarkerFactory;
import searching.Launches;
import statics.Store.Code;
import statics.Store.Color;
import statics.Store.Link;
import statics.Store.Reply;
import statics.Store.Shard;
import statics.Store.Singleton;
import statics.Store.Status;

/** In each test, the test's own thread uses a class before the machines do. */
class FreshStaticsTest {
    private static final List<String> FORMATS = Store.FORMATS;

    @BeforeAll
    static void useHolder() {
        Store.Holder.ENTRIES.clear();
    }

    /** Checks that two concurrent processes and a restarted process each count from one to two. */
    private static void assertFresh(Sim sim, IntSupplier increment) {
        assertFresh(sim, () -> "", increment);
    }

    /** @param initialize runs in both concurrent processes before either counts */
    private static void assertFresh(Sim sim, Callable<?> initialize, IntSupplier increment) {
        List<String> seen = new ArrayList<>();
        List<Machine> clients = sim.clients(2, client -> {
            assertThat(initialize.call()).isNotNull();
            Thread.sleep(100);
            int first = increment.getAsInt();
            Thread.sleep(100);
            seen.add(first + "," + increment.getAsInt());
        });
        sim.run();
        sim.runFor(Duration.ofSeconds(1));
        clients.get(0).start();
        sim.runFor(Duration.ofSeconds(1));
        assertThat(seen).containsExactly("1,2", "1,2", "1,2");
    }

    private static int add(List<String> list) {
        list.add("entry");
        return list.size();
    }

    @SimTest(seeds = 1)
    void state_is_fresh_after_the_test_has_read_a_constant(Sim sim) {
        assertThat(FORMATS).hasSize(Store.version());
        assertFresh(sim, () -> ++Store.calls);
        assertThat(Store.calls).as("the value of the last process").isEqualTo(2);
    }

    @SimTest(seeds = 1)
    void singleton_is_fresh(Sim sim) {
        Store.INSTANCE.uses = 0;
        assertFresh(sim, () -> ++Store.INSTANCE.uses);
    }

    @SimTest(seeds = 1)
    void holder_is_fresh_after_before_all(Sim sim) {
        assertFresh(sim, () -> add(Store.Holder.ENTRIES));
    }

    @SimTest(seeds = 1)
    void field_of_an_interface_is_fresh(Sim sim) {
        Store.Tables.ROWS.add("of the test");
        assertFresh(sim, () -> add(Store.Tables.ROWS));
    }

    @SimTest(seeds = 1)
    void class_in_a_jar_is_fresh_and_the_test_keeps_its_own_copy(Sim sim) {
        var ofTest = MarkerFactory.getMarker("of the test");
        assertFresh(sim, () -> {
            boolean isKnown = MarkerFactory.getIMarkerFactory().exists("used");
            var unused = MarkerFactory.getMarker("used");
            return isKnown ? 2 : 1;
        });
        assertThat(MarkerFactory.getMarker("of the test")).isSameAs(ofTest);
    }

    @SimTest(seeds = 1)
    void enum_singleton_is_fresh_and_keeps_its_identity(Sim sim) {
        Singleton passed = Singleton.INSTANCE;
        assertFresh(sim, () -> passed == Singleton.valueOf("INSTANCE") ? add(passed.entries) : 0);
    }

    @SimTest(seeds = 1)
    void enum_that_a_machine_uses_first_is_fresh_and_keeps_its_identity(Sim sim) {
        List<Shard> shards = new ArrayList<>();
        assertFresh(sim, () -> {
            shards.add(Shard.RIGHT);
            return ++shards.get(0).count;
        });
        assertThat(shards).containsOnly(Shard.RIGHT).isSubsetOf(EnumSet.allOf(Shard.class));
    }

    @SimTest(seeds = 1)
    void initializer_reads_the_disk_of_its_machine(Sim sim) {
        assertThat(Store.HAD_FILE).isFalse();
        assertThat(sim.call(() -> {
                    Files.createFile(Path.of("/statics-marker"));
                    return Store.HAD_FILE;
                }))
                .isTrue();
    }

    @SimTest(seeds = 1)
    void constants_keep_their_identity(Sim sim) {
        Callable<List<Object>> constants = () ->
                List.of(Store.NOTHING, Status.OK, Status.GONE, Store.Tables.UNKNOWN, Link.END, Color.RED, Code.OK);
        List<Object> ofTest =
                List.of(Store.NOTHING, Status.OK, Status.GONE, Store.Tables.UNKNOWN, Link.END, Color.RED, Code.OK);
        assertThat(sim.call(constants)).isEqualTo(ofTest);
        assertThat(sim.call(() -> new Reply(Status.OK, Code.OK))).isEqualTo(new Reply(Status.OK, Code.OK));
        assertThat(sim.call(() -> List.of(Color.BY_NAME.get("blue"), Store.Codes.BY_NAME.get("OK"))))
                .isEqualTo(List.of(Color.BLUE, Code.OK));
        assertFresh(sim, () -> ++Status.created);
    }

    @SimTest(seeds = 1)
    void marker_that_a_process_has_changed_is_fresh(Sim sim) {
        assertThat(Link.isEnd(Link.END)).isTrue();
        sim.call(() -> Link.END.next = "changed");
        assertThat(sim.call(() -> Link.END.next)).isEqualTo("");
    }

    @SimTest(seeds = 1)
    void captured_objects_work_on_a_machine(Sim sim) throws Exception {
        Store store = new Store();
        ObjectMapper mapper = new ObjectMapper();
        JsonNode tree = mapper.readTree("{\"a\":[true,null,1]}");
        assertThat(sim.call(() -> store.value == Store.NOTHING)).isTrue();
        assertThat(sim.call(() -> mapper.readTree(mapper.writeValueAsString(mapper.convertValue(tree, Map.class)))))
                .isEqualTo(tree);
    }

    @SimTest(seeds = 1)
    void test_reads_its_own_copy_while_a_process_initializes_the_class(Sim sim) {
        List<String> seen = new ArrayList<>(List.of(Store.Slow.SECOND));
        Machine machine = sim.client("user", () -> seen.add(Store.Slow.SECOND));
        sim.run();
        machine.start();
        while (seen.size() < 3) {
            sim.runFor(Duration.ofNanos(300_000));
            assertThat(Store.Slow.SECOND).isEqualTo("secondfirst");
        }
        assertThat(seen).containsOnly("secondfirst");
    }

    @SimTest(seeds = 1)
    void helper_of_the_test_collects_results(Sim sim) {
        Results.count = 0;
        sim.clients(3, client -> Results.count++);
        sim.run();
        assertThat(Results.count).isEqualTo(3);
    }

    @SimTest(seeds = 1)
    void helper_that_only_names_files_collects_results(Sim sim) {
        Names.SEEN.clear();
        sim.clients(3, client -> Names.add(Path.of("a")));
        sim.run();
        assertThat(Names.SEEN).hasSize(3);
    }

    @SimTest(seeds = 1)
    void reading_a_helper_fails_if_the_last_copy_hides_a_change(Sim sim) {
        Ledger.VIOLATIONS.clear();
        sim.call(() -> {
            Ledger.check(Path.of("/missing"));
            return "";
        });
        assertThat(Ledger.VIOLATIONS).hasSize(1);
        sim.client("later", () -> Ledger.check(Path.of("/")));
        sim.run();
        assertThatThrownBy(() -> Ledger.VIOLATIONS.size())
                .hasMessageContainingAll("statics.Ledger.VIOLATIONS", "a field of the test class");
        assertThatThrownBy(Ledger::violations).hasMessageContaining("statics.Ledger.VIOLATIONS");
    }

    @SimTest(seeds = 1)
    void store_that_uses_files_through_another_class_is_fresh(Sim sim) {
        assertThat(Rows.FORMATS).hasSize(1);
        assertFresh(sim, Rows::put);
        assertThat(sim.call(Rows::put)).isEqualTo(1);
        assertThat(Rows.FORMATS).as("a constant hides no change").hasSize(1);
    }

    @SimTest(seeds = 1)
    void collection_in_an_enum_is_fresh_and_an_immutable_value_keeps_its_identity(Sim sim) {
        Status status = Store.Table.USERS.status;
        assertFresh(sim, () -> Store.Table.USERS.status == status ? add(Store.Table.USERS.rows) : 0);
    }

    @SimTest(seeds = 1)
    void enum_that_refers_to_itself_is_fresh(Sim sim) {
        assertFresh(sim, () -> {
            Store.Flusher.INSTANCE.task.run();
            return Store.Flusher.INSTANCE.flushes;
        });
    }

    @SimTest(seeds = 1)
    void mutable_objects_in_a_table_are_fresh(Sim sim) {
        assertThat(Store.Db.USERS).isNotSameAs(Store.Db.ORDERS);
        assertFresh(sim, () -> add(Store.Db.USERS.rows));
    }

    @SimTest(seeds = 1)
    void concurrent_processes_do_not_share_a_mutable_marker(Sim sim) {
        Store.Cache ofTest = Store.Cache.DEFAULT;
        assertThat(sim.call(ofTest::isDefault)).isTrue();
        assertThat(sim.call(ofTest::isDefault)).isTrue();
        assertFresh(sim, () -> Store.Cache.DEFAULT, () -> add(Store.Cache.DEFAULT.rows));
    }

    @SimTest(seeds = 1)
    void object_that_a_nested_class_changes_is_fresh(Sim sim) {
        assertThat(Store.Counter.TOTAL).isNotNull();
        assertFresh(sim, () -> Store.Counter.TOTAL, Store.Counter.Updater::increment);
    }

    @SimTest(seeds = 1)
    void constant_with_an_array_keeps_its_identity_unless_it_is_a_buffer(Sim sim) {
        Map<Store.Key, String> names = Map.of(Store.Key.ID, "x");
        assertFresh(sim, () -> names.get(Store.Key.ID), () -> ++Store.Key.BUFFER.bytes[0]);
    }

    @SimTest(seeds = 1)
    void test_keeps_a_setup_that_no_machine_sees(Sim sim) {
        Store.Config.HANDLERS.put("a", "b");
        Store.Config.UNCHANGED.clear();
        assertThat(sim.call(() -> Store.Config.HANDLERS.toString())).isEqualTo("{}");
        assertThat(Store.Config.HANDLERS).containsEntry("a", "b");
    }

    @Test
    void summary_names_only_the_fields_whose_changes_are_missed() throws IOException {
        Launches launches = new Launches(FreshStaticsTest.class);
        assertThat(summary(launches, "test_keeps_a_setup_that_no_machine_sees"))
                .contains("the test's value of statics.Store$Config.HANDLERS")
                .doesNotContain("UNCHANGED");
        assertThat(summary(launches, "state_is_fresh_after_the_test_has_read_a_constant"))
                .contains("its own copy of statics.Store.calls")
                .doesNotContain("FORMATS");
        assertThat(summary(launches, "mutable_objects_in_a_table_are_fresh")).contains("Db.USERS may be mutable");
    }

    private static String summary(Launches launches, String method) throws IOException {
        assertThat(launches.failures(method)).isEmpty();
        return launches.summary(method);
    }
}

final class Results {
    static int count;

    private Results() {}
}
