package dev.ariadne.sim.engine.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.SeedFailure;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FindingIdTest {
    private static final String SOURCE = """
            public class Subject implements java.util.function.IntConsumer {
                // MEMBERS
                public void accept(int bug) {
                    // STATEMENTS
                    Runnable checks = () -> {
                        if (bug == 1) throw new AssertionError();
                        if (bug == 2) throw new AssertionError();
                    };
                    checks.run();
                }
            }
            """;

    private static FindingId idOf(ThrowingCallable code) {
        Throwable thrown = catchThrowable(code);
        return FindingId.of(
                new SeedFailure(1, "", new Violation(thrown.getClass().getSimpleName(), 0, ""), thrown));
    }

    /** Checks that the first two values show the same bug, and that the third shows another one. */
    private static <T> void assertSeparates(Consumer<T> check, T one, T same, T other) {
        List<FindingId> ids = Stream.of(one, same, other)
                .map(value -> idOf(() -> check.accept(value)))
                .toList();
        assertThat(ids.get(0)).isEqualTo(ids.get(1)).isNotEqualTo(ids.get(2));
    }

    @Test
    void values_do_not_matter_but_the_kind_of_difference_does() {
        assertSeparates(count -> assertThat(count).as("rows of order-" + count).isEqualTo(10), 3, 9, 11);
        assertSeparates(
                locale -> assertThat(locale).as("cookie '%s'", locale).isEqualTo(Locale.UK),
                Locale.JAPAN,
                Locale.FRENCH,
                null);
        assertSeparates(status -> assertThat(status).isEqualTo(200), 404, 404, 500);
        assertSeparates(value -> assertThat(value).isEqualTo("app-1"), "app-2", "app-37", null);
        assertSeparates(state -> assertEquals("paid", state), "open", "open", "refunded");
        assertSeparates(
                names -> assertThat(names).containsExactlyInAnyOrder("ann", "bob", "eve"),
                List.of("ann"),
                List.of("bob", "eve"),
                List.of("ann", "bob", "eve", "eve"));
        assertSeparates(
                problems -> assertThat(problems).isEmpty(),
                List.of("lost app-1"),
                List.of("lost app-7", "lost app-8"),
                List.of("duplicated app-1"));
    }

    @Test
    void lost_data_differs_from_duplicated_or_stale_data() {
        record Compared(Object expected, Object actual) {}
        assertSeparates(
                events -> assertEquals(events.expected(), events.actual()),
                new Compared(List.of("event-0", "event-2"), List.of("event-0")),
                new Compared(List.of("event-0", "event-12"), List.of("event-0")),
                new Compared(List.of("event-0", "event-2"), List.of("event-0", "event-2", "event-2")));
        assertSeparates(
                pairs -> assertThat(pairs.actual()).isEqualTo(pairs.expected()),
                new Compared(Map.of("key-0", 1, "key-2", 2), Map.of("key-0", 1)),
                new Compared(Map.of("key-0", 1, "key-12", 2), Map.of("key-0", 1)),
                new Compared(Map.of("key-0", 1, "key-2", 2), Map.of("key-0", 1, "key-2", 1)));
    }

    @Test
    void wrong_field_of_a_record_separates_bugs() {
        record Order(long id, int quantity, int cents) {}
        assertSeparates(
                order -> assertThat(order).isEqualTo(new Order(order.id(), 2, 500)),
                new Order(2, 1, 500),
                new Order(12, 1, 500),
                new Order(2, 2, 250));
    }

    @Test
    void root_cause_separates_failures_with_one_message() {
        assertSeparates(
                cause -> {
                    throw new AssertionError("no response", cause);
                },
                new IllegalStateException("closed 1 session"),
                new IllegalStateException("closed 23 sessions"),
                new ArithmeticException());
    }

    /** Users keep the IDs in their repositories, so this test also fixes their values. */
    @Test
    void id_survives_moved_lines_and_renumbered_lambdas(@TempDir Path folder) throws Exception {
        List<String> before = idsIn(SOURCE, folder);
        String edited = SOURCE.replace("// MEMBERS", "Runnable other = () -> {};\n\n")
                .replace("// STATEMENTS", "Runnable first = () -> System.gc();\n");

        assertThat(idsIn(edited, folder)).isEqualTo(before).containsExactly("61922d-4f40", "6e8cbd-4f40");
    }

    private static List<String> idsIn(String source, Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("Subject.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", folder.toString(), file.toString()))
                .isZero();
        ClassLoader outer = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            Thread.currentThread().setContextClassLoader(loader);
            IntConsumer subject = loader.loadClass("Subject")
                    .asSubclass(IntConsumer.class)
                    .getConstructor()
                    .newInstance();
            return Stream.of(1, 2)
                    .map(bug -> idOf(() -> subject.accept(bug)).toString())
                    .toList();
        } finally {
            Thread.currentThread().setContextClassLoader(outer);
        }
    }
}
