package dev.ariadne.sim.nemesis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads plans as editors, shells and other operating systems save them. */
class PlanInputTest {
    private static final String CLEAN = """
            ariadne-plan 1
            scenario storm
            seed 7
            knob city Zürich
            fault 10 crash node=1 kind=POWER_FAILURE down=50
            op 5 get
            end
            """;

    static List<Named<byte[]>> variants() {
        String windows = "\uFEFF" + CLEAN.replace("\n", "\r\n");
        return List.of(
                utf8("CRLF", CLEAN.replace("\n", "\r\n")),
                utf8("CR", CLEAN.replace("\n", "\r")),
                utf8("byte order mark", windows),
                utf8("trailing spaces", CLEAN.replace("\n", " \t\n")),
                utf8("indentation", CLEAN.indent(4)),
                utf8("aligned columns", CLEAN.replace(" ", " \t ")),
                utf8("no final line ending", CLEAN.strip()),
                utf8("comments around the plan", "\n# Found by seed 7.\n" + CLEAN + " \n# Fixed.\n"),
                named("UTF-16LE", windows.getBytes(UTF_16LE)),
                named("UTF-16BE", windows.getBytes(UTF_16BE)));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void variant_gives_the_same_plan(byte[] variant) throws IOException {
        assertThat(PlanText.write(read(variant))).isEqualTo(CLEAN);
    }

    @Test
    void spaces_inside_an_operation_are_kept() throws IOException {
        Plan plan = PlanText.read(CLEAN.replace("get", "put k a  b "));
        assertThat(plan.operations().get(0).operation()).isEqualTo("put k a  b");
    }

    @Test
    void other_encoding_is_rejected_with_its_line() {
        assertThatThrownBy(() -> read(CLEAN.getBytes(ISO_8859_1)))
                .isInstanceOf(PlanFormatException.class)
                .hasMessage("plan line 4: the text is not valid UTF-8; save the plan as UTF-8");
    }

    @Test
    void empty_file_is_rejected() {
        assertThatThrownBy(() -> read(new byte[0]))
                .hasMessage("plan line 1: expected 'ariadne-plan 1', but the plan is empty");
    }

    @Test
    void binary_file_gets_a_short_printable_message() {
        assertThatThrownBy(() -> read(new byte[100_000]))
                .hasMessageMatching("plan line 1: expected 'ariadne-plan 1', found '\\?{1,600}\\.\\.\\.");
    }

    @Test
    void plan_over_the_limit_is_rejected_without_reading_all_of_it() throws IOException {
        long heap = 128 << 20;
        assertThat(PlanDecoder.decode(new ByteArrayInputStream(new byte[4 << 20]), heap))
                .hasSize(4 << 20);
        InputStream tooLarge = new ByteArrayInputStream(new byte[5 << 20]);
        assertThatThrownBy(() -> PlanDecoder.decode(tooLarge, heap))
                .isInstanceOf(PlanFormatException.class)
                .hasMessage(
                        "the plan is larger than 4 MiB, the limit for a heap of 128 MiB; shorten it, or raise -Xmx");
        assertThat(tooLarge.available()).isPositive();
    }

    private static Named<byte[]> utf8(String name, String text) {
        return named(name, text.getBytes(UTF_8));
    }

    private static Plan read(byte[] bytes) throws IOException {
        return PlanText.read(new ByteArrayInputStream(bytes));
    }
}
