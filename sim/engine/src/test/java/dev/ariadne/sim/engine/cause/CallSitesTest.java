package dev.ariadne.sim.engine.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.CallSites.Call;
import dev.ariadne.sim.world.Origin;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallSitesTest {
    /** @param frames each has the form {@code Class.method.line}, and the innermost comes first */
    private static Call call(String text, String... frames) {
        List<StackTraceElement> stack = Stream.of(frames)
                .map(frame -> frame.split("\\.", -1))
                .map(part -> new StackTraceElement(part[0], part[1], part[0] + ".java", Integer.parseInt(part[2])))
                .toList();
        return new Call(text, new Origin("main", stack, false));
    }

    private static List<String> describe(Call... transaction) {
        List<Call> calls = List.of(transaction);
        CallSites sites = new CallSites(calls);
        return calls.stream().map(call -> sites.describe(call, calls)).toList();
    }

    @Test
    void helpers_whose_callers_choose_the_statement_are_omitted() {
        assertThat(describe(
                        call("BEGIN", "Proxy.invoke.1", "Store.load.2", "Orders.cancel.3"),
                        call("select a from orders", "Proxy.invoke.1", "Store.load.2", "Orders.cancel.3"),
                        call("BEGIN", "Proxy.invoke.1", "Store.load.2", "Orders.cancel.4"),
                        call("select a from voucher", "Proxy.invoke.1", "Store.load.2", "Orders.cancel.4")))
                .containsOnly("Orders.java:3 in cancel", "Orders.java:4 in cancel");
    }

    @Test
    void line_that_sends_one_statement_for_all_of_its_callers_is_kept() {
        assertThat(describe(
                        call("select a from orders where id = 'x'", "Orders.find.1", "Api.get.2"),
                        call("select a from orders where id = 7", "Orders.find.1", "Api.put.3")))
                .first()
                .isEqualTo("Orders.java:1 in find (called from Api.java:2 in get)");
    }

    @Test
    void method_with_both_the_check_and_the_write_is_shown_at_any_depth() {
        assertThat(describe(
                        call(
                                "select 1",
                                "Dao.get.1",
                                "Cache.get.2",
                                "Realm.get.3",
                                "Util.find.4",
                                "Api.add.5",
                                "Filter.run.9"),
                        call("insert", "Dao.put.6", "Api.add.7", "Filter.run.9"),
                        call("COMMIT", "Filter.run.10")))
                .first()
                .isEqualTo(
                        "Dao.java:1 in get (called from Cache.java:2 in get, Realm.java:3 in get, Api.java:5 in add)");
    }

    @Test
    void write_that_an_orm_delays_is_attributed_to_the_commit() {
        assertThat(describe(
                        call("select a from orders", "Orders.cancel.3", "Api.delete.1"),
                        call("update orders", "Api.delete.1"),
                        call("COMMIT", "Api.delete.1")))
                .containsExactly(
                        "Orders.java:3 in cancel (called from Api.java:1 in delete)",
                        "Api.java:1 in delete, in the call that commits",
                        "Api.java:1 in delete");
    }
}
