package dev.ariadne.sim.thread;

import static org.assertj.core.api.Assertions.assertThat;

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
}
