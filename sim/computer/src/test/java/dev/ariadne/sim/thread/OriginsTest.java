package dev.ariadne.sim.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.world.Origin;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OriginsTest {
    private static final StackTraceElement[] STACK = Stream.of(
                    "org.slf4j.helpers.NOPLogger",
                    "org.postgresql.core.PGStream",
                    "shop.shaded.com.zaxxer.hikari.pool.ProxyConnection",
                    "org.hibernate.internal.SessionImpl",
                    "shop.Payments$$Proxy",
                    "shop.Payments",
                    "shop.Api",
                    "shop.Filter",
                    "shop.Main")
            .map(type -> new StackTraceElement(type, "run", "File.java", type.endsWith("$$Proxy") ? -1 : 1))
            .toArray(StackTraceElement[]::new);

    private static List<String> callers(String userPrefix) {
        return new Origins(type -> type.startsWith(userPrefix))
                .callers(STACK).stream().map(StackTraceElement::getClassName).toList();
    }

    @Test
    void callers_are_in_the_service_however_it_is_packaged() {
        List<String> service = List.of("shop.Payments", "shop.Api", "shop.Filter", "shop.Main");
        assertThat(callers("")).as("one jar with all libraries").isEqualTo(service);
        assertThat(callers("launcher.")).isEqualTo(service);
    }

    @Test
    void statement_without_a_frame_of_the_user_belongs_to_the_caller_of_the_driver() {
        List<StackTraceElement> service = List.of(STACK).subList(5, 9);
        Origin inDriver = new Origin("worker", List.of(STACK[1]), false, null, service);

        assertThat(Origins.isInJdbcCall(inDriver)).isTrue();
        assertThat(Origins.ofCaller(inDriver)).isEqualTo(new Origin("worker", service, false, STACK[1], service));
        assertThat(Origins.isInJdbcCall(new Origin("event loop", List.of(STACK[0]), false, null, service)))
                .isFalse();
    }
}
