package dev.ariadne.sim.stack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReceivingHalfTest {
    private final ReceivingHalf input = new ReceivingHalf(StackSettings.USUAL.withSizes(10, 10, 10));

    ReceivingHalfTest() {
        input.open(packet(Packet.SYN, 99, ""));
    }

    private static Packet packet(int kind, long position, String data) {
        return new Packet(kind, 1, 1, position, 0, 0, 0, 0, data.getBytes(UTF_8), null);
    }

    private boolean take(long position, String data) {
        return input.take(packet(0, position, data));
    }

    private String read() {
        byte[] bytes = new byte[100];
        return new String(bytes, 0, input.read(bytes, 0, bytes.length), UTF_8);
    }

    @Test
    void overlapping_segments_are_reassembled_in_order() {
        assertThat(take(103, "def")).isFalse();
        assertThat(take(105, "fgh")).isFalse();
        assertThat(take(103, "d")).isFalse();
        assertThat(take(100, "abcd")).isTrue();
        assertThat(take(102, "cdef")).isFalse();
        assertThat(read()).isEqualTo("abcdefgh");
    }

    @Test
    void a_segment_beyond_the_receive_window_is_dropped() {
        assertThat(take(105, "fghijk")).isFalse();
        assertThat(take(100, "abcde")).isTrue();
        assertThat(read()).isEqualTo("abcde");
        assertThat(take(105, "fghijk")).isTrue();
    }

    @Test
    void a_fin_takes_effect_only_after_all_earlier_data_has_arrived() {
        input.take(packet(Packet.FIN, 103, "d"));
        assertThat(input.isOver()).isFalse();
        take(100, "abc");
        assertThat(input.isOver()).isTrue();
        assertThat(input.next()).isEqualTo(105);
        assertThat(input.take(packet(Packet.FIN, 103, "d"))).isFalse();
    }
}
