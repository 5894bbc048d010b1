package dev.ariadne.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.JdkStatics.Use;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.agent.rewrite.InitializerCopy;
import dev.ariadne.sim.agent.rewrite.StaticSlots;
import dev.ariadne.sim.agent.rules.Rules;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Audits the mutable static state of the running JDK against the declarations of per-process fields. */
@Tag("live")
class StaticStateAuditTest {
    private static final Rules RULES = Agent.rules();
    private static final StaticSlots SLOTS = StaticSlots.of(RULES);
    private static final JdkStatics JDK = JdkStatics.scan();

    @Test
    void every_mutable_static_field_is_per_process_or_has_a_reason_to_be_shared() throws IOException {
        List<String> shared;
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("shared-statics.txt"))) {
            shared = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        }
        Set<String> unclassified = new TreeSet<>();
        for (String field : JDK.mutable()) {
            String type = JDK.descriptor(field);
            if (!isPerProcess(field)
                    && shared.stream().noneMatch(line -> field.startsWith(line) || type.startsWith(line))) {
                unclassified.add(field);
            }
        }
        assertThat(unclassified)
                .as("declare these in StateRules or list them in shared-statics.txt")
                .isEmpty();
    }

    @Test
    void every_use_of_a_per_process_field_is_rewritten() {
        Set<String> missed = new TreeSet<>();
        for (Use use : JDK.uses()) {
            String declared = JDK.resolve(use);
            if (declared != null && isPerProcess(declared)) {
                boolean isFound = SLOTS.slot(use.type(), use.field(), JDK.descriptor(declared)) != StaticSlots.SHARED;
                if (!isFound || !RULES.concerns(use.user())) {
                    missed.add(use.user() + " uses " + declared);
                }
            }
        }
        assertThat(missed).isEmpty();
    }

    @Test
    void no_per_process_field_is_accessed_through_a_handle() {
        Set<String> bypassed = new TreeSet<>(JDK.accessedThroughHandles());
        bypassed.removeIf(field -> !isPerProcess(field));
        bypassed.remove(
                "jdk/internal/event/EventHelper.securityLogger"); // a rule replaces the method that uses the handle
        assertThat(bypassed).isEmpty();
    }

    @Test
    void the_initializer_of_every_per_process_field_can_be_copied() throws ClassNotFoundException {
        Set<String> types = new TreeSet<>();
        JDK.fields().stream().filter(StaticStateAuditTest::isPerProcess).forEach(field -> types.add(owner(field)));
        assertThat(types).contains("java/sql/DriverManager");
        for (String type : types) {
            Set<String> names = new HashSet<>();
            for (String field : JDK.fields().subSet(type + ".", type + "/")) {
                if (isPerProcess(field)) {
                    names.add(field.substring(type.length() + 1));
                }
            }
            Class<?> host = Class.forName(type.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
            assertThat(InitializerCopy.define(host, names, SLOTS::file, RULES)).isNotNull();
        }
    }

    private static boolean isPerProcess(String field) {
        String type = owner(field);
        return SLOTS.slot(type, field.substring(type.length() + 1), JDK.descriptor(field)) != StaticSlots.SHARED;
    }

    private static String owner(String field) {
        return field.substring(0, field.indexOf('.'));
    }
}
